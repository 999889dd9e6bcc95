package io.rollcall.server.registry.compose;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Vips;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of a namespace that joins the remote {@code old} and the namespace {@code dev}, and falls back on {@code west}. */
class JoinTest {
    private static final List<String> PLACES = List.of("public", "old", "dev", "west");
    private static final Namespace OLD = new Namespace("old");

    private long nanos;
    private final HeapBudget budget = new HeapBudget(1L << 30);
    private final ViewPublisher publisher = new ViewPublisher(() -> nanos, Duration.ofMinutes(3), budget);
    private final ComposedViews views = ComposedViews.attach(
            publisher, Fallbacks.parse("public=+old west +dev").except(List.of("DB")));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 64 << 20);
    private final RemoteNamespace old = views.remote(OLD);

    private static Instance orders(String id, int port) {
        return Backends.at("ORDERS", id, "10.0.0.1", port);
    }

    private static LiveInstance live(String place, Instance instance) {
        Instance stored = new Namespace(place).stored(instance);
        return ViewFixtures.shown(stored.app(), stored.id(), stored.status()).withEncoded(EncodedInstance.of(stored));
    }

    private void put(String place, Instance... instances) {
        for (Instance instance : instances) {
            if (place.equals("old")) {
                old.put(Instances.registered(instance));
            } else {
                publisher.changed(live(place, instance));
            }
        }
    }

    private void remove(String place, Instance instance) {
        if (place.equals("old")) {
            old.remove(instance.key());
        } else {
            publisher.changed(live(place, instance).deleted(1));
        }
    }

    /** Each instance is skipped at once if its group can do without it. */
    private void hold(String application, String... ids) {
        ViewFixtures.hold(views, Map.of(new StoredName(application), Set.of(ids)), Skipping.ON);
    }

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        publisher.expireChanges();
    }

    private void outliveDeltas() {
        pass(0);
        pass(181);
    }

    private Applications read(Query query) {
        return ViewFixtures.read(reader, query, ViewFixtures.PLAIN);
    }

    private List<String> delta() {
        return read(Query.DELTA)
                .instances()
                .map(each -> each.registration().action() + " " + each.key().id())
                .toList();
    }

    private List<String> listed(String app) {
        return reader.list(Namespace.PUBLIC).instances(app).stream()
                .map(each -> Namespace.of(each.key()) + " " + each.key().id())
                .toList();
    }

    private void assertOrders(Rank rank, String... expected) {
        assertThat(listed("orders")).containsExactly(expected);
        assertThat(reader.ranking(Namespace.PUBLIC, "orders").orElseThrow().rank())
                .isEqualTo(rank.name());
    }

    @Test
    void own_and_joined_instances_are_ranked_together() {
        put("public", orders("a", 1));
        put("old", orders("b", 2));
        put("west", orders("w", 3));
        old.setStale(true);
        assertOrders(Rank.OWN, "public a", "old b");
        hold("ORDERS", "a");
        assertOrders(Rank.CURRENT_FALLBACK, "west w");
        old.setStale(false);
        assertOrders(Rank.OWN, "old b");
        old.setStale(true);
        remove("west", orders("w", 3));
        assertOrders(Rank.OWN_HELD, "public a", "old b");
        put("public", orders("a", 1).withStatus(DOWN));
        assertOrders(Rank.STALE_FALLBACK, "public a", "old b");
        put("old", orders("b", 2).withStatus(DOWN));
        assertOrders(Rank.NONE, "public a", "old b");
    }

    @Test
    void of_duplicates_the_own_one_wins_even_if_drained_and_then_the_earlier_source() {
        put("public", orders("a", 1), orders("b", 2).withStatus(OUT_OF_SERVICE));
        put("old", orders("a", 9), orders("copy-of-b", 2), orders("c", 3));
        put("dev", orders("copy-of-c", 3), orders("d", 4));
        assertOrders(Rank.OWN, "public a", "public b", "old c", "dev d");
        assertThat(reader.ranking(Namespace.PUBLIC, "orders").orElseThrow().joined())
                .isEqualTo(Map.of("old", 1, "dev", 1));
        assertThat(read(new Query.WithRegions(Query.ALL, List.of(OLD))).instances())
                .hasSize(4);

        put("public", orders("a", 1).withStatus(OUT_OF_SERVICE));
        assertOrders(Rank.OWN, "old c", "dev d");
    }

    @Test
    void instances_on_different_hosts_or_without_a_port_are_no_duplicates() {
        Port open = new Port(80, true);
        Port none = new Port(80, false);
        put(
                "public",
                Instance.of("ORDERS", "a", "host-1", "172.17.0.2", open),
                Instance.of("ORDERS", "b", "host-1", "172.17.0.2", none));
        put(
                "old",
                Instance.of("ORDERS", "c", "host-2", "172.17.0.2", open),
                Instance.of("ORDERS", "d", "host-1", "172.17.0.2", none),
                Instance.of("ORDERS", "named", "HOST-1", "172.17.0.2", open),
                Instance.of("ORDERS", "unnamed", "172.17.0.2", "172.17.0.2", open));
        assertOrders(Rank.OWN, "public a", "public b", "old c", "old d");
    }

    @Test
    void a_held_instance_without_calls_gives_way_to_a_copy_that_is_up() {
        put("public", orders("a", 1), orders("b", 2));
        put("old", orders("copy-of-a", 1).withStatus(DOWN));
        hold("ORDERS", "a");
        assertOrders(Rank.OWN, "public a", "public b");
        put("old", orders("copy-of-a", 1));
        assertOrders(Rank.OWN, "public b", "old copy-of-a");
        hold("ORDERS", "a", "b");
        assertOrders(Rank.OWN, "old copy-of-a");
        hold("ORDERS");
        assertOrders(Rank.OWN, "public a", "public b");
    }

    @Test
    void copies_never_let_a_node_skip_its_own_instances() {
        put("public", orders("a", 1), orders("b", 2), orders("c", 3));
        put("old", orders("copy-of-a", 1), orders("d", 4), orders("e", 5));
        var held = new HoldEvidence(Map.of("a", HoldReason.EXPIRED, "b", HoldReason.EXPIRED), Set.of(), Set.of());
        for (int minute = 0; minute < 2; minute++) {
            nanos += Duration.ofMinutes(1).toNanos();
            views.updateHolds(Map.of(new StoredName("ORDERS"), held), Skipping.ON, Set.of());
        }
        assertOrders(Rank.OWN, "public a", "public b", "public c", "old d", "old e");
        assertThat(read(Query.ALL).appsHashCode()).isEqualTo("UP_5_");
    }

    @Test
    void a_hold_counts_only_for_the_instance_of_its_namespace() {
        put("public", orders("a", 1));
        put("dev", orders("a", 2), orders("b", 3));
        hold("DEV/ORDERS", "a", "b");
        assertThat(views.holds()
                        .census(views.current(Namespace.PUBLIC).applications().get("ORDERS")))
                .isEqualTo(new Census(1, 1, 0, 0, 0, 0));
    }

    @Test
    void a_virtual_address_of_a_living_joined_instance_is_not_borrowed_from_a_fallback() {
        put("west", Backends.at("CART", "w", "10.1.0.1", 80));
        put("public", Backends.at("CART", "own", "10.0.0.2", 80).withStatus(DOWN));
        assertThat(listed("cart")).containsExactly("west w");
        put("old", orders("a", 1).withVips(new Vips("cart", null)));
        assertThat(listed("cart")).containsExactly("public own");
        old.setStale(true);
        assertThat(listed("cart")).containsExactly("west w");
    }

    @Test
    void joined_copies_are_in_use_unless_the_application_is_excepted() {
        put("public", orders("a", 1), Backends.at("DB", "own", "10.0.0.2", 80));
        put("old", orders("b", 2), Backends.at("DB", "other", "10.1.0.2", 80));
        assertThat(listed("db")).containsExactly("public own");
        assertThat(Stream.of("ORDERS", "DB").map(views.needs(OLD, List.of())))
                .containsExactly(Need.BORROWED, Need.STANDBY);
        assertThat(PLACES)
                .filteredOn(place -> reader.list(Namespace.PUBLIC).dependsOn("orders", new Namespace(place)))
                .containsExactly("public", "old");
    }

    @Test
    void a_delta_has_only_the_changed_instance_and_its_duplicates() {
        put("public", orders("a", 1));
        put("old", orders("copy", 2), orders("other", 3));
        outliveDeltas();
        put("public", orders("b", 2));
        assertThat(delta()).containsExactly("DELETED copy", "ADDED b");
        outliveDeltas();
        // The npm client would take this removal for that of the own instance.
        put("old", orders("copy", 2).withStatus(DOWN));
        assertThat(delta()).containsExactly("DELETED copy", "ADDED b");
        outliveDeltas();
        remove("public", orders("b", 2));
        assertThat(delta()).containsExactly("DELETED b", "MODIFIED copy");
        outliveDeltas();
        assertThat(delta()).isEmpty();
    }

    @Test
    void a_change_keeps_the_other_blocks_and_the_caches_know_them() {
        IntStream.range(100, 700).forEach(number -> put(PLACES.get(number % 2), orders("i" + number, number)));
        outliveDeltas();
        List<Block> before = reader.list(Namespace.PUBLIC).blocks(any -> true);
        put("old", orders("i401", 401).withStatus(DOWN));
        List<Block> now = reader.list(Namespace.PUBLIC).blocks(any -> true);

        assertThat(now)
                .hasSizeGreaterThan(9)
                .allMatch(views::hasJoined)
                .filteredOn(block -> !before.contains(block))
                .hasSize(1);
        assertThat(views.stored().stream().flatMap(view -> view.blocks(any -> true).stream()))
                .containsAll(now);
    }

    @Test
    void a_join_gives_its_heap_back() {
        PLACES.forEach(place -> put(place, orders(place, place.length())));
        outliveDeltas();
        PLACES.forEach(place -> remove(place, orders(place, place.length())));
        outliveDeltas();
        assertThat(budget.used(Share.REGISTRY)).isZero();
        assertThat(budget.used(Share.DELTAS)).isZero();
    }

    @Test
    void a_wrong_plus_is_named() {
        assertThatThrownBy(() -> Fallbacks.parse("dev=+ old"))
                .hasMessage("'dev=+ old' has a + without a name; write +NAME without a blank");
        assertThatThrownBy(() -> Fallbacks.parse("dev=old +OLD"))
                .hasMessage("'dev=old +OLD' names old with and without +");
        assertThatThrownBy(() -> Fallbacks.parse("dev=+dev")).hasMessage("dev cannot be its own fallback");
        assertThatThrownBy(() -> Fallbacks.parse("dev=++old")).hasMessageContaining("'+old'");
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void after_random_changes_the_list_follows_the_rules_and_deltas_and_the_feed_lead_to_it(int ids) {
        RandomGenerator random = ViewFixtures.seeded(92);
        List<InstanceKey> events = new ArrayList<>();
        reader.changes().subscribe(events::add);
        Map<InstanceKey, RegisteredInstance> polled = Map.of();
        boolean isStale = false;
        InstanceKey held = new InstanceKey("ORDERS", "none");
        for (int round = 0; round < 3_000; round++) {
            events.clear();
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                String place = PLACES.get(random.nextInt(3));
                Instance instance = orders("i" + random.nextInt(ids), 1 + random.nextInt(2 * ids));
                switch (random.nextInt(9)) {
                    case 0 -> {
                        isStale = !isStale;
                        old.setStale(isStale);
                    }
                    case 1 -> held = new InstanceKey(random.nextBoolean() ? "ORDERS" : "DEV/ORDERS", instance.id());
                    case 2, 3, 4 -> remove(place, instance);
                    case 5 -> put(place, instance.withStatus(OUT_OF_SERVICE));
                    default -> put(place, instance);
                }
            }
            hold(held.app(), held.id());
            pass(random.nextInt(30, 170));
            Map<InstanceKey, RegisteredInstance> full = ViewFixtures.byKey(read(Query.ALL));
            assertThat(full.equals(polled) || !events.isEmpty())
                    .as("an event in round %d", round)
                    .isTrue();
            polled = ViewFixtures.applied(read(Query.DELTA), polled);
            assertThat(polled).as("round %d", round).isEqualTo(full);
            List<LiveInstance> expected = expected(isStale);
            assertThat(reader.list(Namespace.PUBLIC).instances("orders"))
                    .as("round %d", round)
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(views.holds()
                            .census(views.current(Namespace.PUBLIC)
                                    .applications()
                                    .get("ORDERS"))
                            .living())
                    .isEqualTo(expected.stream().filter(this::lives).count());
        }
    }

    private boolean lives(LiveInstance instance) {
        return views.holds().liveness(instance).isLiving();
    }

    /** Applies the rules to all instances, without any state. */
    private List<LiveInstance> expected(boolean isStale) {
        List<LiveInstance> own = views.withSkips(Namespace.PUBLIC).instances("ORDERS");
        List<LiveInstance> all = new ArrayList<>(own);
        all.addAll(views.lent(OLD).instances("ORDERS"));
        all.addAll(views.lent(new Namespace("dev")).instances("ORDERS"));
        List<LiveInstance> copies =
                withoutDuplicates(all, each -> each.isSkipped() || (own.contains(each) && each.status() == UP));
        copies.removeAll(own);
        boolean onlyCopiesLive = own.stream().noneMatch(this::lives)
                && copies.stream().anyMatch(each -> lives(each) && !(isStale && OLD.contains(each.key())));
        return onlyCopiesLive ? copies : withoutDuplicates(all, LiveInstance::isSkipped);
    }

    private static List<LiveInstance> withoutDuplicates(List<LiveInstance> all, Predicate<LiveInstance> givesWay) {
        List<LiveInstance> left = new ArrayList<>(all);
        for (LiveInstance later : all) {
            for (LiveInstance earlier : all.subList(0, all.indexOf(later))) {
                if (!earlier.key().app().equals(later.key().app())
                        && (earlier.key().id().equals(later.key().id())
                                || earlier.encoded()
                                        .instance()
                                        .port()
                                        .equals(later.encoded().instance().port()))) {
                    left.remove(givesWay.test(earlier) && later.status() == UP ? earlier : later);
                }
            }
        }
        return left;
    }
}
