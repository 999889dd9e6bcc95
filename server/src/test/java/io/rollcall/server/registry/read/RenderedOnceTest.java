package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.PLAIN;
import static io.rollcall.server.registry.view.ViewFixtures.inParallel;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Eventually;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Measures the work of reads: rendering an instance reads its renewal time exactly once. */
class RenderedOnceTest {
    private static final Rendering XML = new Rendering(Rendering.Format.XML, false, false);
    private static final Rendering COMPACT = new Rendering(Rendering.Format.JSON, true, true);

    private final AtomicInteger written = new AtomicInteger();
    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(
            publisher,
            lease -> {
                written.incrementAndGet();
                return 7;
            },
            64 << 20);

    private void fill(int instances) {
        ViewFixtures.fill(publisher, 2, instances);
    }

    @Test
    void an_unchanged_view_is_never_rendered_twice() {
        fill(300);
        List<Query> queries = List.of(
                Query.ALL,
                Query.DELTA,
                new Query.OneApplication("APP0"),
                new Query.VirtualAddress(Namespace.PUBLIC, "APP1", false),
                new Query.VirtualAddress(Namespace.PUBLIC, "nobody", true));
        for (Rendering rendering : List.of(PLAIN, GZIP, XML, COMPACT)) {
            queries.forEach(query -> reader.eureka().read(query, rendering));
        }
        long renderings = reader.eureka().renderings();
        int instances = written.get();
        assertThat(renderings).isEqualTo(20);
        for (int i = 0; i < 50; i++) {
            for (Rendering rendering : List.of(PLAIN, GZIP, XML, COMPACT)) {
                for (Query query : queries) {
                    assertThat(reader.eureka().read(query, rendering))
                            .isSameAs(reader.eureka().read(query, rendering));
                }
            }
        }
        publisher.expireChanges();
        reader.eureka().read(Query.DELTA, PLAIN);
        assertThat(reader.eureka().renderings()).isEqualTo(renderings);
        assertThat(written.get()).isEqualTo(instances);
    }

    @Test
    void a_change_among_thousands_compresses_one_block_again() {
        fill(5_000);
        reader.eureka().read(Query.ALL, GZIP);
        assertThat(written.get()).isEqualTo(5_000);
        Block block = publisher
                .own(Namespace.PUBLIC)
                .applications()
                .all()
                .get(0)
                .blocks()
                .get(2);

        assertThat(compressedAfterAChangeOf(block.instances().get(3))).isEqualTo(1);
        assertThat(written.get()).isEqualTo(block.size());
    }

    @Test
    void the_next_block_is_compressed_again_only_if_its_dictionary_has_changed() {
        fill(5_000);
        reader.eureka().read(Query.ALL, GZIP);
        List<ApplicationView> applications =
                publisher.own(Namespace.PUBLIC).applications().all();
        List<Block> blocks = applications.get(0).blocks();

        assertThat(compressedAfterAChangeOf(
                        blocks.get(2).instances().get(blocks.get(2).size() - 1)))
                .isEqualTo(2);
        assertThat(written.get()).isEqualTo(blocks.get(2).size() + blocks.get(3).size());

        Block last = blocks.get(blocks.size() - 1);
        assertThat(compressedAfterAChangeOf(last.instances().get(last.size() - 1)))
                .as("the first block of the next application has a dictionary too")
                .isEqualTo(2);
    }

    private int compressedAfterAChangeOf(LiveInstance shown) {
        List<Deflated> before = compressed();
        written.set(0);
        publisher.changed(shown(shown.key().app(), shown.key().id(), InstanceStatus.DOWN, ActionType.MODIFIED, 5));
        reader.eureka().read(Query.ALL, GZIP);
        List<Deflated> after = compressed();
        // Records compare arrays by identity, so only an unchanged part is equal.
        after.removeAll(before);
        return after.size();
    }

    private List<Deflated> compressed() {
        List<Deflated> pieces = new ArrayList<>();
        InstanceJson nothingNew = new InstanceJson(
                lease -> {
                    throw new AssertionError("a block was not rendered with the answer");
                },
                () -> false);
        Block before = null;
        for (ApplicationView application :
                publisher.own(Namespace.PUBLIC).applications().all()) {
            for (Block block : application.blocks()) {
                pieces.add(block.deflated(before, block == application.blocks().get(0), nothingNew, new BlockCache()));
                before = block;
            }
        }
        return pieces;
    }

    @Test
    void adding_or_removing_an_instance_renders_at_most_its_block_and_the_neighbours() {
        fill(5_000);
        reader.eureka().read(Query.ALL, GZIP);
        for (int i = 0; i < 400; i++) {
            written.set(0);
            var shown = shown("APP0", String.format("%05d", i * 2), InstanceStatus.UP);
            publisher.changed(i % 3 == 0 ? shown : shown.deleted(5));
            reader.eureka().read(Query.ALL, GZIP);
            assertThat(written.get()).isLessThanOrEqualTo(3 * Block.CAPACITY);
        }
    }

    @Test
    void a_change_of_one_application_does_not_render_others_again() {
        fill(300);
        Query other = new Query.OneApplication("APP0");
        Answer before = reader.eureka().read(other, PLAIN);
        reader.eureka().read(Query.ALL, XML);
        publisher.changed(shown("APP1", "new", InstanceStatus.UP));
        written.set(0);
        assertThat(reader.eureka().read(other, PLAIN)).isSameAs(before);
        assertThat(written.get()).isZero();
        reader.eureka().read(Query.ALL, XML);
        assertThat(written.get()).isBetween(1, Block.CAPACITY);
    }

    @Test
    void concurrent_reads_share_one_rendering() {
        fill(500);
        for (int round = 0; round < 50; round++) {
            publisher.changed(shown("APP1", "00001", InstanceStatus.UP, ActionType.MODIFIED, round));
            long before = reader.eureka().renderings();

            List<Answer> answers =
                    inParallel(4, i -> Objects.requireNonNull(reader.eureka().read(Query.ALL, GZIP)));

            assertThat(answers).allMatch(answer -> answer == answers.get(0));
            assertThat(reader.eureka().renderings()).isEqualTo(before + 1);
        }
    }

    @Test
    void a_cached_answer_does_not_keep_a_replaced_view_in_memory() {
        fill(10);
        Query seldom = new Query.VirtualAddress(Namespace.PUBLIC, "nobody", false);
        Answer kept = reader.eureka().read(seldom, PLAIN);
        WeakReference<Object> replaced =
                new WeakReference<>(publisher.own(Namespace.PUBLIC).applications());
        fill(1);
        publisher.expireChanges();
        Eventually.asserted(() -> {
            System.gc();
            assertThat(replaced.refersTo(null)).isTrue();
        });
        assertThat(reader.eureka().read(seldom, PLAIN)).isNotSameAs(kept);
    }

    @Test
    void the_length_of_a_requested_name_counts_towards_the_cache_limit() {
        Answer small = Answer.Whole.of(new byte[10]);
        Query longName = new Query.VirtualAddress(Namespace.PUBLIC, "x".repeat(8_000), false);
        assertThat(EurekaLists.weight(longName, small)).isGreaterThan(16_000);
    }

    @Test
    void a_removed_application_has_no_answer() {
        fill(1);
        Query one = new Query.OneApplication("APP0");
        assertThat(reader.eureka().read(one, PLAIN)).isNotNull();
        publisher.changed(shown("APP0", "00000", InstanceStatus.UP).deleted(2));
        assertThat(reader.eureka().read(one, PLAIN)).isNull();
        assertThat(new String(plain(reader, Query.ALL, PLAIN), StandardCharsets.UTF_8))
                .isEqualTo("{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}");
    }
}
