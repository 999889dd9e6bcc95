package io.rollcall.server.registry.holds;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UNKNOWN;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rule that skips held instances, and the lists that follow from it. Leases last 90 s. */
class SkippingViewsTest {
    private static final StoredName ORDERS = new StoredName("ORDERS");
    private static final Namespace BORROWER = new Namespace("dev");
    private static final int HALF_LEASE = 45;

    private long nanos;
    private final ViewPublisher publisher =
            new ViewPublisher(() -> nanos, Duration.ofSeconds(30), new HeapBudget(1L << 30));
    private final ComposedViews views = ComposedViews.attach(publisher, Fallbacks.parse("dev=public"));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 1 << 20);
    private final Set<String> held = new HashSet<>();
    private final Set<String> uncertain = new HashSet<>();
    private Skipping skipping = new Skipping(true, Duration.ZERO);

    private void put(InstanceStatus status, String... ids) {
        Stream.of(ids).forEach(id -> publisher.changed(ViewFixtures.shown("ORDERS", id, status)));
    }

    private void put(String id, UnaryOperator<Instance> change) {
        LiveInstance plain = ViewFixtures.shown("ORDERS", id, UP);
        publisher.changed(plain.withEncoded(
                EncodedInstance.of(change.apply(plain.encoded().instance()))));
    }

    private void hold(String... ids) {
        Collections.addAll(held, ids);
        pass(0);
    }

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        publisher.expireChanges();
        views.updateHolds(
                held.isEmpty() ? Map.of() : Map.of(ORDERS, new HoldEvidence(Set.copyOf(held), Set.copyOf(uncertain))),
                skipping);
    }

    private List<String> unknown(Query query) {
        return ViewFixtures.read(reader, query, ViewFixtures.GZIP)
                .instances()
                .filter(each -> each.instance().status() == UNKNOWN)
                .map(each -> each.key().id())
                .toList();
    }

    private List<String> skipped() {
        List<String> ids = unknown(Query.ALL);
        assertThat(unknown(new Query.All(BORROWER))).isEqualTo(ids);
        return ids;
    }

    private void skipHalf() {
        put(UP, "a", "b", "c", "d");
        hold("a", "b");
        pass(HALF_LEASE);
        assertThat(skipped()).containsExactly("a", "b");
    }

    @Test
    void a_held_instance_is_skipped_after_half_its_lease_and_until_it_renews() {
        put(UP, "a", "b");
        hold("a");
        pass(HALF_LEASE - 1);
        assertThat(skipped()).isEmpty();

        pass(1);
        assertThat(skipped()).containsExactly("a");
        assertThat(unknown(new Query.Own(Namespace.PUBLIC))).isEmpty();

        held.clear();
        pass(0);
        assertThat(views.current(Namespace.PUBLIC)).isSameAs(publisher.own(Namespace.PUBLIC));
        assertThat(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN).instances())
                .singleElement()
                .returns(UP, each -> each.instance().status())
                .returns(ActionType.MODIFIED, each -> each.registration().action());
    }

    @Test
    void nothing_is_skipped_while_less_than_half_renews() {
        put(UP, "a", "b", "c");
        hold("a", "b");
        pass(600);

        assertThat(skipped()).isEmpty();
    }

    @Test
    void a_drain_ends_the_skips_at_once_and_the_wait_then_begins_again() {
        skipHalf();

        put(OUT_OF_SERVICE, "c");
        assertThat(skipped()).isEmpty();

        put(UP, "c");
        pass(0);
        pass(HALF_LEASE - 1);
        assertThat(skipped()).isEmpty();
        pass(1);
        assertThat(skipped()).containsExactly("a", "b");
    }

    @Test
    void an_uncertain_instance_is_not_skipped_and_does_not_count_as_renewing() {
        skipHalf();

        uncertain.add("a");
        pass(0);
        assertThat(skipped()).containsExactly("b");

        uncertain.add("c");
        pass(0);
        assertThat(skipped()).isEmpty();
    }

    @Test
    void instances_with_another_version_or_virtual_address_are_no_replacement() {
        put(UP, "a", "b", "c", "d", "e");
        put("canary", each -> each.withMetadata(Map.of("version", "2")));
        put("admin", each -> each.withVips(new Vips("orders-admin", null)));
        hold("a", "canary", "admin");
        pass(HALF_LEASE);

        assertThat(skipped()).containsExactly("a");
    }

    @Test
    void a_node_that_may_not_skip_offers_all_but_still_knows_the_holds() {
        skipHalf();
        skipping = Skipping.NEVER;
        pass(0);

        assertThat(skipped()).isEmpty();
        assertThat(reader.holds().of(ORDERS)).isEqualTo(new HeldIds(Set.of("a", "b"), Set.of()));
    }

    @Test
    void with_eureka_peers_only_the_lists_of_eureka_skip_nothing() {
        views.replicatesToEureka(true);
        skipping = new Skipping(true, Duration.ofHours(1));
        put(UP, "a", "b");
        hold("a");

        assertThat(unknown(Query.ALL)).isEmpty();
        assertThat(unknown(Query.DELTA)).isEmpty();
        assertThat(reader.list(Namespace.PUBLIC).instances("orders"))
                .extracting(LiveInstance::status)
                .containsExactly(UNKNOWN, UP);
    }

    @Test
    void a_skipped_instance_counts_as_held_and_not_as_down_in_each_view() {
        skipHalf();
        put(UNKNOWN, "e");
        hold("e");

        assertThat(List.of(publisher.own(Namespace.PUBLIC), views.current(Namespace.PUBLIC), views.current(BORROWER)))
                .extracting(view -> reader.holds().census(view.applications().get("ORDERS")))
                .containsOnly(new Census(2, 2, 2, 1, 0, 0));
    }

    @Test
    void a_change_keeps_the_other_blocks_and_an_idle_update_keeps_the_view() {
        IntStream.range(100, 700).forEach(number -> put(UP, "i" + number));
        hold("i100", "i400");
        pass(HALF_LEASE);
        RegistryView before = views.current(Namespace.PUBLIC);
        pass(0);
        assertThat(views.current(Namespace.PUBLIC)).isSameAs(before);

        put(OUT_OF_SERVICE, "i699");

        assertThat(views.current(Namespace.PUBLIC).blocks(any -> true))
                .hasSizeGreaterThan(2)
                .filteredOn(block -> !before.blocks(any -> true).contains(block))
                .hasSize(1);
    }

    @Test
    void after_random_changes_the_list_follows_the_rule_and_the_deltas_lead_to_it() {
        RandomGenerator random = ViewFixtures.seeded(1);
        skipping = new Skipping(true, Duration.ofHours(1));
        Set<String> up = new TreeSet<>();
        Map<InstanceKey, RegisteredInstance> cached = Map.of();
        for (int step = 0; step < 500; step++) {
            String id = "i" + random.nextInt(8);
            switch (random.nextInt(8)) {
                case 0 -> {
                    up.remove(id);
                    publisher.changed(ViewFixtures.shown("ORDERS", id, UP).deleted(1));
                }
                case 1 -> {
                    up.remove(id);
                    put(OUT_OF_SERVICE, id);
                }
                case 2 -> held.add(id);
                case 3 -> held.remove(id);
                default -> {
                    up.add(id);
                    put(UP, id);
                }
            }
            assertThat(2 * skipped().size()).isLessThanOrEqualTo(up.size());
            pass(10);

            List<String> dead = up.stream().filter(held::contains).toList();
            assertThat(skipped()).isEqualTo(2 * dead.size() <= up.size() ? dead : List.of());
            cached = ViewFixtures.applied(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN), cached);
            assertThat(cached).isEqualTo(ViewFixtures.byKey(ViewFixtures.read(reader, Query.ALL, ViewFixtures.PLAIN)));
        }
    }
}
