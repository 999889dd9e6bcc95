package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.bytes;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.reader;
import static io.rollcall.server.registry.view.ViewFixtures.run;
import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.GzipRecompressor;
import io.rollcall.server.registry.format.WholeDocuments;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the recompression of the full list while nothing changes, and its end when something changes. */
@Tag("system")
class IdleRecompressorTest {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = reader(publisher);
    private final ManualLoop loop = new ManualLoop();
    private final IdleRecompressor quiet = new IdleRecompressor(reader.eureka(), loop);

    private void fill() {
        ViewFixtures.fill(publisher, 4, 600);
        loop.every(Duration.ofSeconds(1), quiet::check);
    }

    private void change() {
        publisher.changed(shown("APP1", "00001", InstanceStatus.DOWN, ActionType.MODIFIED, 5));
    }

    private Answer full() {
        return Objects.requireNonNull(reader.eureka().read(Query.ALL, GZIP));
    }

    @Test
    void a_quiet_registry_sends_the_same_list_in_fewer_bytes() {
        fill();
        Answer first = full();
        loop.advance(IdleRecompressor.QUIET);
        assertThat(full()).isSameAs(first);

        loop.advance(Duration.ofSeconds(2));

        Answer recompressed = full();
        assertThat(bytes(recompressed).length).isLessThan(bytes(first).length * 95 / 100);
        assertThat(Gzip.unpack(bytes(recompressed))).isEqualTo(Gzip.unpack(bytes(first)));
        assertThat(reader.eureka().ready(Query.ALL, GZIP)).isSameAs(recompressed);
        loop.advance(Duration.ofMinutes(1));
        assertThat(full()).as("recompressed only once").isSameAs(recompressed);
        assertThat(reader.eureka().renderings()).isEqualTo(1);
    }

    @Test
    void a_list_that_is_first_read_in_a_quiet_period_is_recompressed_too() {
        fill();
        loop.advance(Duration.ofMinutes(1));
        Answer first = full();
        loop.advance(CHECK_INTERVAL.minusNanos(1));
        assertThat(full()).as("before the next check").isSameAs(first);
        loop.advance(Duration.ofNanos(1));
        assertThat(bytes(full()).length).isLessThan(bytes(first).length);
    }

    @Test
    void the_next_read_after_a_change_includes_it() {
        fill();
        full();
        loop.advance(Duration.ofSeconds(10));
        byte[] before = bytes(full());

        change();

        assertThat(new String(plain(reader, Query.ALL, GZIP), UTF_8)).contains("DOWN");
        assertThat(bytes(full()).length).as("not recompressed yet").isGreaterThan(before.length);
        loop.advance(IdleRecompressor.QUIET);
        assertThat(bytes(full()).length).isGreaterThan(before.length);
        loop.advance(Duration.ofSeconds(2));
        assertThat(bytes(full()).length).isLessThan(before.length + 100);
    }

    @Test
    void regular_changes_prevent_recompression() {
        fill();
        for (int i = 0; i < 20; i++) {
            change();
            Answer first = full();
            loop.advance(IdleRecompressor.QUIET);
            assertThat(full()).isSameAs(first);
        }
    }

    @Test
    void a_change_stops_recompression_and_its_result_never_replaces_a_newer_list() {
        fill();
        Answer first = full();
        int[] calls = {0};
        reader.eureka().recompress(() -> ++calls[0] < 3);
        assertThat(calls[0]).isEqualTo(4);
        assertThat(full()).isSameAs(first);

        Answer[] newer = new Answer[1];
        reader.eureka().recompress(() -> {
            if (newer[0] == null) {
                // Reads are not blocked while the old list is being compressed.
                change();
                newer[0] = full();
            }
            return true;
        });
        assertThat(full()).isSameAs(newer[0]);
    }

    @Test
    void a_list_that_is_too_large_for_the_cache_is_not_recompressed() {
        RegistryReader small = reader(publisher, lease -> 7, 40_000);
        fill();
        Answer first = Objects.requireNonNull(small.eureka().read(Query.ALL, GZIP));
        assertThat(bytes(first).length).isGreaterThan(40_000 / 8);
        small.eureka().recompress(() -> {
            throw new AssertionError("recompression has started");
        });
        assertThat(small.eureka().ready(Query.ALL, GZIP)).isSameAs(first);
    }

    @Test
    void an_answer_that_cannot_shrink_is_kept() {
        byte[] noise = new byte[5_000];
        seeded(1).nextBytes(noise);
        byte[] member = WholeDocuments.gzip(List.of(Deflated.stored(noise)));
        byte[] recompressed = Objects.requireNonNull(GzipRecompressor.recompress(member, () -> true));
        assertThat(Gzip.unpack(recompressed)).isEqualTo(noise);
        assertThat(GzipRecompressor.recompress(recompressed, () -> true)).isNull();
        byte[] empty = WholeDocuments.gzip(List.of());
        byte[] again = GzipRecompressor.recompress(empty, () -> true);
        assertThat(Gzip.unpack(again == null ? empty : again)).isEmpty();
    }

    /** A reference to the old view would double the memory of a registry that changes completely. */
    @Test
    void a_replaced_view_can_be_garbage_collected() {
        fill();
        loop.advance(CHECK_INTERVAL);
        WeakReference<Object> shown = new WeakReference<>(reader.eureka().applications());
        change();
        publisher.expireChanges();
        Eventually.asserted(() -> {
            System.gc();
            assertThat(shown.get()).isNull();
        });
    }

    @Test
    void nothing_is_recompressed_after_close() {
        fill();
        Answer first = full();
        quiet.close();
        loop.advance(Duration.ofMinutes(1));
        assertThat(full()).isSameAs(first);
    }

    @Test
    void gzip_reads_a_recompressed_list(@TempDir Path directory) throws IOException {
        fill();
        byte[] plain = plain(reader, Query.ALL, GZIP);
        loop.advance(Duration.ofSeconds(1));
        loop.advance(IdleRecompressor.QUIET.plusSeconds(1));
        Path file = Files.write(directory.resolve("answer.gz"), bytes(full()));
        assertThat(run("gzip", "-t", file.toString())).isEmpty();
        assertThat(run("gzip", "-dc", file.toString())).isEqualTo(new String(plain, UTF_8));
    }
}
