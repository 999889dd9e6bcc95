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
import io.rollcall.replication.record.HoldReason;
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
import java.util.HashMap;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    private final Map<String, HoldReason> held = new HashMap<>();
    private final Set<String> waited = new HashSet<>();
    private final Set<String> unconfirmed = new HashSet<>();
    private List<InstanceKey> unwritten = List.of();
    private Skipping skipping = Skipping.ON;

    private void put(InstanceStatus status, String... ids) {
        Stream.of(ids).forEach(id -> publisher.changed(ViewFixtures.shown("ORDERS", id, status)));
    }

    private void put(String id, UnaryOperator<Instance> change) {
        LiveInstance plain = ViewFixtures.shown("ORDERS", id, UP);
        publisher.changed(plain.withEncoded(
                EncodedInstance.of(change.apply(plain.encoded().instance()))));
    }

    private void hold(String... ids) {
        hold(HoldReason.EXPIRED, ids);
    }

    private void hold(HoldReason reason, String... ids) {
        Stream.of(ids).forEach(id -> held.put(id, reason));
        pass(0);
    }

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        publisher.expireChanges();
        unwritten = views.updateHolds(
                held.isEmpty()
                        ? Map.of()
                        : Map.of(
                                ORDERS,
                                new HoldEvidence(Map.copyOf(held), Set.copyOf(waited), Set.copyOf(unconfirmed))),
                skipping,
                views.skipping().skippedUntilUpdate());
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
    void skips_are_suspended_only_while_the_whole_group_is_held() {
        skipHalf();

        put(OUT_OF_SERVICE, "c");
        assertThat(skipped()).containsExactly("a", "b");
        put(OUT_OF_SERVICE, "d");
        assertThat(skipped()).isEmpty();
        pass(1);
        put(UP, "c");
        assertThat(skipped()).containsExactly("a", "b");
    }

    @Test
    void an_instance_that_was_held_while_drained_gets_no_calls_after_the_undrain() {
        put(UP, "b");
        put(OUT_OF_SERVICE, "a");
        hold("a");
        pass(HALF_LEASE);
        assertThat(skipped()).isEmpty();

        put(UP, "a");

        assertThat(skipped()).containsExactly("a");
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHED", "ADDRESS_REUSED", "NOT_RETURNED"})
    void a_conclusive_reason_skips_the_last_instance_at_once_even_at_a_cut_off_node(HoldReason reason) {
        skipping = Skipping.CUT_OFF;
        put(UP, "a");

        hold(reason, "a");

        assertThat(unknown(Query.ALL)).containsExactly("a");
    }

    @Test
    void an_instance_whose_port_has_reopened_gets_calls_only_if_no_other_can() {
        put(UP, "a", "b", "c");

        hold(HoldReason.REOPENED, "a", "b");
        assertThat(skipped()).containsExactly("a", "b");
        hold(HoldReason.CRASHED, "c");
        assertThat(skipped()).containsExactly("c");
    }

    @Test
    void an_unreachable_instance_waits_five_seconds_and_crashed_ones_do_not_count() {
        put(UP, "a", "b", "c", "d");
        hold(HoldReason.CRASHED, "a", "b");
        hold(HoldReason.UNREACHABLE, "c");

        pass(4);
        assertThat(skipped()).containsExactly("a", "b");
        pass(1);
        assertThat(skipped()).containsExactly("a", "b", "c");
    }

    @Test
    void skipped_instances_count_in_their_group_for_ten_minutes() {
        skipHalf();
        hold("c");

        pass(599);
        pass(1);
        pass(HALF_LEASE - 1);
        assertThat(skipped()).containsExactly("a", "b");
        pass(1);
        assertThat(skipped()).containsExactly("a", "b", "c");
    }

    @Test
    void a_cut_off_node_keeps_its_skips_and_begins_no_other() {
        skipHalf();
        put(UP, "e", "f");
        skipping = Skipping.CUT_OFF;

        hold("c");
        pass(HALF_LEASE);

        assertThat(skipped()).containsExactly("a", "b");
    }

    @Test
    void instances_that_were_held_through_a_failover_stay_without_calls_after_it() {
        put(UP, "spare");
        Stream.of("a", "b").forEach(id -> publisher.changed(ViewFixtures.shown("DEV/ORDERS", id, UP)));
        var evidence = Map.of(
                new StoredName("DEV/ORDERS"),
                new HoldEvidence(Map.of("a", HoldReason.EXPIRED, "b", HoldReason.EXPIRED), Set.of(), Set.of()));
        views.updateHolds(evidence, skipping, Set.of());
        views.updateHolds(evidence, skipping, Set.of());

        publisher.changed(ViewFixtures.shown("DEV/ORDERS", "new", UP));

        assertThat(unknown(new Query.All(BORROWER))).containsExactly("a", "b");
    }

    @Test
    void an_instance_of_an_unheard_home_does_not_count_as_renewing() {
        put(UP, "a", "b", "c", "d");
        unconfirmed.add("c");
        hold("a", "b");

        pass(HALF_LEASE);
        assertThat(skipped()).isEmpty();
        unconfirmed.clear();
        pass(0);
        pass(HALF_LEASE);
        assertThat(skipped()).containsExactly("a", "b");
    }

    @Test
    void a_finished_wait_is_reported_until_its_record_has_it_and_a_peers_wait_counts_at_once() {
        skipHalf();
        pass(1);
        assertThat(unwritten).extracting(InstanceKey::id).containsExactlyInAnyOrder("a", "b");

        waited.addAll(List.of("a", "b", "c"));
        hold("c");

        assertThat(unwritten).isEmpty();
        assertThat(skipped()).containsExactly("a", "b", "c");
    }

    @Test
    void an_instance_that_arrives_with_a_skip_gets_no_calls_before_the_update_has_judged_it() {
        put(UP, "a");
        Stream.of("dead", "living").forEach(id -> views.skipping().skipUntilUpdate(new InstanceKey("ORDERS", id)));
        put(UP, "dead", "living");
        assertThat(skipped()).containsExactly("dead", "living");

        hold(HoldReason.CRASHED, "dead");

        assertThat(skipped()).containsExactly("dead");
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
        assertThat(reader.holds().of(ORDERS)).isEqualTo(new HeldIds(held, Set.of()));
    }

    @Test
    void with_eureka_peers_only_the_lists_of_eureka_skip_nothing() {
        views.replicatesToEureka(true);
        put(UP, "a", "b");
        hold(HoldReason.CRASHED, "a");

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
        Set<String> due = new HashSet<>();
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
                case 2 -> held.put(id, HoldReason.EXPIRED);
                case 3 -> held.remove(id);
                default -> {
                    up.add(id);
                    put(UP, id);
                }
            }
            assertThat(skipped().size()).isLessThan(Math.max(1, up.size()));
            pass(0);
            cached = ViewFixtures.applied(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN), cached);
            pass(HALF_LEASE);

            List<String> listedHeld = held.keySet().stream()
                    .filter(each -> publisher.own(Namespace.PUBLIC).get(new InstanceKey("ORDERS", each)) != null)
                    .toList();
            List<String> dead = up.stream().filter(held::containsKey).toList();
            due.retainAll(listedHeld);
            if (!up.isEmpty() && 2 * dead.size() <= up.size()) {
                due.addAll(listedHeld);
            }
            if (dead.size() == up.size()) {
                assertThat(skipped()).isEmpty();
            } else {
                assertThat(skipped())
                        .isSubsetOf(dead)
                        .containsAll(dead.stream().filter(due::contains).toList());
            }
            cached = ViewFixtures.applied(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN), cached);
            assertThat(cached).isEqualTo(ViewFixtures.byKey(ViewFixtures.read(reader, Query.ALL, ViewFixtures.PLAIN)));
        }
    }
}
