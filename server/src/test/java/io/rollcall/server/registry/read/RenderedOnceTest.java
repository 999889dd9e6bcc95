package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.PLAIN;
import static io.rollcall.server.registry.view.ViewFixtures.inParallel;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Eventually;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the work of reads: rendering an instance reads its renewal time once. */
@Tag("system")
class RenderedOnceTest {
    private static final Rendering XML = new Rendering(Rendering.Format.XML, false, false);
    private static final Rendering GZIP_XML = new Rendering(Rendering.Format.XML, false, true);
    private static final Rendering COMPACT = new Rendering(Rendering.Format.JSON, true, true);

    private final AtomicInteger written = new AtomicInteger();
    private long now;
    private final ViewPublisher publisher =
            new ViewPublisher(() -> now, Duration.ofMinutes(3), new HeapBudget(1L << 30));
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

    /** The number of instances that a read renders after a change. */
    private int renderedAfter(LiveInstance changed, Query query, Rendering rendering) {
        reader.eureka().read(query, rendering);
        publisher.changed(changed);
        written.set(0);
        reader.eureka().read(query, rendering);
        return written.get();
    }

    private static LiveInstance down(LiveInstance shown) {
        return shown(shown.key().app(), shown.key().id(), InstanceStatus.DOWN, ActionType.MODIFIED, 5);
    }

    private List<Block> blocksOfApp0() {
        return Objects.requireNonNull(
                        publisher.own(Namespace.PUBLIC).applications().get("APP0"))
                .blocks();
    }

    static Stream<Arguments> queriesInEachFormat() {
        return Stream.of(
                        Query.ALL,
                        Query.DELTA,
                        new Query.OneApplication("APP0"),
                        new Query.VirtualAddress(Namespace.PUBLIC, "APP0", false))
                .flatMap(query -> Stream.of(GZIP, COMPACT, XML, GZIP_XML).map(format -> arguments(query, format)));
    }

    @ParameterizedTest
    @MethodSource("queriesInEachFormat")
    void a_change_among_thousands_renders_one_block_again(Query query, Rendering rendering) {
        fill(2_000);
        Block block = blocksOfApp0().get(2);

        // The last instance keeps the renewal time that it has in the next block's dictionary.
        assertThat(renderedAfter(down(block.instances().get(3)), query, rendering))
                .isEqualTo(block.size() - 1);
    }

    @Test
    void the_next_block_is_compressed_again_only_if_its_dictionary_has_changed() {
        fill(2_000);
        List<Block> blocks = blocksOfApp0();
        LiveInstance last = blocks.get(2).instances().get(blocks.get(2).size() - 1);

        assertThat(renderedAfter(down(last), Query.ALL, GZIP))
                .isEqualTo(blocks.get(2).size() + blocks.get(3).size() - 1);
    }

    @Test
    void a_change_among_tiny_applications_renders_only_some_neighbours() {
        ViewFixtures.fill(publisher, 20_000, 20_000);
        int rendered = 0;
        for (int i = 0; i < 100; i++) {
            LiveInstance shown = shown("APP" + i * 7, String.format("%05d", i * 7), InstanceStatus.UP);
            rendered += renderedAfter(i % 2 == 0 ? down(shown) : shown.deleted(5), Query.ALL, GZIP);
        }

        assertThat(rendered / 100).isLessThan(40);
    }

    @Test
    void a_list_and_a_delta_do_not_evict_each_other() {
        fill(2_000);
        publisher.changed(shown("APP0", "00000", InstanceStatus.UP).deleted(5));
        reader.eureka().read(Query.DELTA, GZIP);
        reader.eureka().read(Query.ALL, GZIP);
        publisher.changed(down(blocksOfApp0().get(2).instances().get(3)));
        written.set(0);

        reader.eureka().read(Query.DELTA, GZIP);
        reader.eureka().read(Query.ALL, GZIP);

        assertThat(written.get()).isEqualTo(2 * (blocksOfApp0().get(2).size() - 1));
    }

    @Test
    void a_waiting_reader_takes_an_answer_that_was_begun_after_its_arrival() {
        fill(10);
        now = 20;
        Answer first = reader.eureka().read(Query.ALL, PLAIN, 10);
        publisher.changed(shown("APP0", "late", InstanceStatus.UP));
        now = 30;

        assertThat(reader.eureka().read(Query.ALL, PLAIN, 19)).isSameAs(first);
        // This reader may have made the change itself.
        Answer second = Objects.requireNonNull(reader.eureka().read(Query.ALL, PLAIN, 20));
        assertThat(new String(ViewFixtures.bytes(second), StandardCharsets.UTF_8))
                .contains("\"late\"");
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

            assertThat(answers).allSatisfy(answer -> assertThat(answer).isSameAs(answers.getFirst()));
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
        Query longName = new Query.VirtualAddress(Namespace.PUBLIC, "x".repeat(8_000), false);
        assertThat(EurekaLists.weight(longName, 10)).isGreaterThan(16_000);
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
