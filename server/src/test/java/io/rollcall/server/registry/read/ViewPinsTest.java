package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads that wait while instances register again. Pins may take 1.2 MB here, the cache 1 MB, and the registry has 4 MB. */
@Tag("system")
class ViewPinsTest {
    private static final int INSTANCES = 200;
    private static final int BYTES = 20_000;

    private final HeapBudget budget = new HeapBudget(40 << 20);
    private final ViewPublisher publisher = new ViewPublisher(() -> 0, Duration.ofMinutes(3), budget);
    private final RegistryReader reader = ViewFixtures.reader(publisher, lease -> 7, 1 << 20);
    private final Random random = new Random(1);

    @BeforeEach
    void fill() {
        replace(INSTANCES);
    }

    /** Registers the first instances with new data, and counts the pins. */
    private void replace(int count) {
        for (int i = 0; i < count; i++) {
            byte[] noise = new byte[BYTES / 2];
            random.nextBytes(noise);
            LiveInstance small = ViewFixtures.shown("APP", String.format("%03d", i), InstanceStatus.UP);
            EncodedInstance large = EncodedInstance.of(small.encoded()
                    .instance()
                    .withMetadata(Map.of("a", HexFormat.of().formatHex(noise))));
            publisher.changed(new LiveInstance(
                    small.key(),
                    InstanceKind.EPHEMERAL,
                    large,
                    small.status(),
                    small.overriddenStatus(),
                    small.lease(),
                    1,
                    small.action()));
        }
        reader.trim();
    }

    private PinnedList<LiveInstance> instances() {
        return instances("APP");
    }

    private PinnedList<LiveInstance> instances(String application) {
        return reader.pins().of(reader.list(Namespace.PUBLIC).instances(application), shown -> shown);
    }

    private Answer answer(Query query, Rendering rendering) {
        return Objects.requireNonNull(reader.eureka().read(query, rendering));
    }

    /** A client that makes the writer wait once, before its first bytes. */
    private static ByteArrayOutputStream clientThatPauses(Runnable meanwhile) {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                if (size() == 0) {
                    meanwhile.run();
                }
                super.write(bytes, from, length);
            }
        };
    }

    @Test
    void a_slow_reader_gets_its_moment_and_is_charged_for_the_replaced_instances_once() throws IOException {
        byte[] before = ViewFixtures.plain(reader, Query.ALL, ViewFixtures.PLAIN);
        ByteArrayOutputStream client = clientThatPauses(() -> {
            for (int round = 0; round < 20; round++) {
                replace(10);
            }
            assertThat(budget.used(Share.READS)).isBetween(10L * BYTES, 11L * BYTES);
        });

        answer(Query.ALL, ViewFixtures.PLAIN).writeTo(client);

        assertThat(client.toByteArray()).isEqualTo(before);
        assertThat(budget.used(Share.READS)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"ALL,JSON,false", "ALL,JSON,true", "ALL,XML,false", "DELTA,JSON,true", "APP,JSON,false", "APP,XML,false"
    })
    void a_reader_that_keeps_too_much_loses_it_while_it_waits(String kind, Rendering.Format format, boolean gzip) {
        Query query = Map.of("ALL", Query.ALL, "DELTA", Query.DELTA).getOrDefault(kind, new Query.OneApplication(kind));
        WeakReference<byte[]> statement =
                new WeakReference<>(instances().get(INSTANCES / 2).encoded().members());
        Answer answer = answer(query, new Rendering(format, false, gzip));
        OutputStream client = clientThatPauses(() -> {
            replace(INSTANCES);
            Eventually.until(() -> {
                System.gc();
                return statement.refersTo(null);
            });
        });

        assertThatThrownBy(() -> answer.writeTo(client)).isInstanceOf(NoRoomException.class);
        assertThat(budget.refusals(Share.READS)).isEqualTo(1);
    }

    @Test
    void readers_of_the_same_instances_share_their_charge() {
        PinnedList<LiveInstance> one = instances();
        PinnedList<LiveInstance> other = instances();
        one.pin();
        other.pin();

        replace(50);

        assertThat(budget.used(Share.READS)).isBetween(50L * BYTES, 55L * BYTES);
        assertThat(one.isRevoked() || other.isRevoked()).isFalse();
    }

    @Test
    void the_older_of_two_readers_gives_way_but_not_one_whose_instances_stay() {
        publisher.changed(ViewFixtures.shown("QUIET", "q", InstanceStatus.UP));
        PinnedList<LiveInstance> quiet = instances("QUIET");
        PinnedList<LiveInstance> older = instances();
        replace(40);
        PinnedList<LiveInstance> newer = instances();
        Stream.of(quiet, older, newer).forEach(PinnedList::pin);

        replace(40);

        assertThat(older.isRevoked()).isTrue();
        assertThat(newer.isRevoked()).isFalse();
        assertThat(quiet.isRevoked()).isFalse();
    }

    @Test
    void an_application_that_leaves_before_its_answer_begins_is_not_found() {
        Answer answer = answer(new Query.OneApplication("APP"), ViewFixtures.PLAIN);
        instances().forEach(shown -> publisher.changed(shown.deleted(2)));

        assertThatThrownBy(() -> answer.writeTo(OutputStream.nullOutputStream()))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem().status()).isEqualTo(404));
    }
}
