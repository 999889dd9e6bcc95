package io.rollcall.server.registry.compose;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.rollcall.server.registry.holds.HeldIds;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.read.WatchedList;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RankingTest {
    private static final List<String> APPS = List.of("ORDERS", "CART", "DB");
    private static final List<String> PLACES = List.of("public", "west", "north");

    private final AtomicLong nanos = new AtomicLong();
    private final ViewPublisher publisher =
            new ViewPublisher(nanos::get, Duration.ofMinutes(3), new HeapBudget(1L << 30));
    private final ComposedViews views = ComposedViews.attach(
            publisher, Fallbacks.parse("public=west north; dev-*=public").except(List.of("DB", "DEV-A*/CART")));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 64 << 20);
    private final RemoteNamespace west = views.remote(new Namespace("west"));
    private final RemoteNamespace north = views.remote(new Namespace("north"));

    private Doubts doubts = Doubts.NONE;

    private static Instance at(String app, String ip) {
        return Backends.at(app, ip, ip, 80);
    }

    private static LiveInstance live(Instance instance) {
        return ViewFixtures.shown(instance.app(), instance.id(), instance.status())
                .withEncoded(EncodedInstance.of(instance));
    }

    private void put(String place, Instance instance) {
        if (place.equals("public")) {
            publisher.changed(live(instance));
        } else {
            views.remote(new Namespace(place)).put(Instances.registered(instance));
        }
    }

    private List<String> ids(String app) {
        return reader.list(Namespace.PUBLIC).instances(app).stream()
                .map(shown -> shown.key().id())
                .toList();
    }

    private Ranking ranking(String app) {
        return reader.ranking(Namespace.PUBLIC, app).orElseThrow();
    }

    private void assertOrders(Rank rank, String... ids) {
        assertThat(ids("orders")).containsExactly(ids);
        assertThat(ranking("orders").rank()).isEqualTo(rank.name());
    }

    @Test
    void callers_get_the_best_rank_and_within_it_the_first_fallback() {
        put("public", at("ORDERS", "10.0.0.1"));
        put("public", at("ORDERS", "10.0.0.2"));
        put("west", at("ORDERS", "10.1.0.1"));
        put("north", at("ORDERS", "10.2.0.1"));
        ViewFixtures.hold(views, Map.of(new StoredName("ORDERS"), Set.of("10.0.0.1", "gone")), Skipping.NEVER);
        assertOrders(Rank.OWN, "10.0.0.1", "10.0.0.2");

        put("public", at("ORDERS", "10.0.0.2").withStatus(InstanceStatus.DOWN));
        assertOrders(Rank.CURRENT_FALLBACK, "10.1.0.1");
        west.setStale(true);
        assertOrders(Rank.CURRENT_FALLBACK, "10.2.0.1");
        north.setStale(true);
        assertOrders(Rank.OWN_HELD, "10.0.0.1", "10.0.0.2");
        put("public", at("ORDERS", "10.0.0.1").withStatus(InstanceStatus.DOWN));
        assertOrders(Rank.STALE_FALLBACK, "10.1.0.1");
    }

    @Test
    void the_held_instances_of_a_namespace_do_not_replace_own_held_ones() {
        put("public", at("ORDERS", "10.0.0.1"));
        put("public", at("DEV-B/ORDERS", "10.0.0.2"));

        ViewFixtures.hold(
                views,
                Map.of(
                        new StoredName("ORDERS"),
                        Set.of("10.0.0.1"),
                        new StoredName("DEV-B/ORDERS"),
                        Set.of("10.0.0.2")),
                Skipping.NEVER);

        assertThat(reader.ranking(new Namespace("dev-b"), "orders"))
                .contains(new Ranking("OWN_HELD", "dev-b", false, false, 1, 0, 0, Map.of()));
    }

    @Test
    void nothing_is_borrowed_under_a_name_that_a_living_instance_serves() {
        put("west", at("CART", "10.1.0.1"));
        put("west", at("CANARY", "10.1.0.2").withVips(new Vips("canary, Cart-V2", null)));
        put("west", at("CANARY", "10.1.0.3"));
        put("public", at("CART-V2", "10.0.0.1").withVips(new Vips(null, "cart")));
        assertThat(ids("cart")).isEmpty();
        assertThat(ids("canary")).containsExactly("10.1.0.3");
        assertThat(ranking("cart")).isEqualTo(new Ranking("NONE", null, false, false, 0, 0, 1, Map.of()));

        ViewFixtures.hold(views, Map.of(new StoredName("CART-V2"), Set.of("10.0.0.1")), Skipping.NEVER);

        assertThat(ids("cart")).containsExactly("10.1.0.1");
        assertThat(ids("canary")).containsExactly("10.1.0.2", "10.1.0.3");
    }

    @Test
    void a_drained_address_and_port_is_not_borrowed_back() {
        put("public", at("ORDERS", "10.0.0.1").withStatus(InstanceStatus.OUT_OF_SERVICE));
        put("west", Backends.at("ORDERS", "same", "10.0.0.1", 80));
        assertOrders(Rank.NONE, "10.0.0.1");
        assertThat(ranking("orders").drainedHere()).isEqualTo(1);

        put("north", at("ORDERS", "10.2.0.1"));
        assertOrders(Rank.CURRENT_FALLBACK, "10.2.0.1");
        put("west", Backends.at("ORDERS", "other-port", "10.0.0.1", 81));
        assertOrders(Rank.CURRENT_FALLBACK, "other-port");
    }

    @Test
    void an_excepted_application_is_never_borrowed() {
        put("west", at("DB", "10.1.0.1"));
        put("public", at("CART", "10.0.0.2"));
        assertThat(ids("db")).isEmpty();
        put("public", at("DB", "10.0.0.1").withStatus(InstanceStatus.DOWN));

        assertThat(ids("db")).containsExactly("10.0.0.1");
        assertThat(reader.list(new Namespace("dev-anna")).applications()).isEmpty();
        assertThat(reader.list(new Namespace("dev-ben")).applications()).containsExactly("CART");
    }

    /** A subscriber reads only the applications that the feed names, and a watcher only the changed keys. */
    @Test
    void deltas_watchers_and_subscribers_follow_each_switch() {
        RandomGenerator random = ViewFixtures.seeded(60);
        Set<String> named = new HashSet<>();
        reader.changes().subscribe(key -> named.add(Namespace.shown(key.app())));
        Map<InstanceKey, RegisteredInstance> polled = Map.of();
        for (int round = 0; round < 1_500; round++) {
            CallerList before = reader.list(Namespace.PUBLIC);
            named.clear();
            for (int changes = random.nextInt(1, 3); changes > 0; changes--) {
                change(random);
            }
            publisher.expireChanges();

            CallerList now = reader.list(Namespace.PUBLIC);
            Set<InstanceKey> changed = WatchedList.first(before, name -> false)
                    .next(now, name -> false)
                    .changed();
            for (String app : APPS) {
                for (int number = 0; number < 2; number++) {
                    InstanceKey key = new InstanceKey(app, "10.0.0." + number);
                    if (!Objects.equals(before.find(key), now.find(key))) {
                        assertThat(changed).contains(key);
                        assertThat(named).as("round %d", round).contains(app);
                    }
                }
            }
            polled = ViewFixtures.applied(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN), polled);
            assertThat(polled)
                    .as("round %d", round)
                    .isEqualTo(ViewFixtures.byKey(ViewFixtures.read(reader, Query.ALL, ViewFixtures.PLAIN)));
            nanos.addAndGet(Duration.ofSeconds(random.nextInt(150)).toNanos());
        }
    }

    @Test
    void many_steps_lead_to_the_same_list_as_a_single_one() {
        RandomGenerator random = ViewFixtures.seeded(61);
        for (int round = 0; round < 2_000; round++) {
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                change(random);
            }
            nanos.addAndGet(Duration.ofSeconds(random.nextInt(150)).toNanos());
            publisher.expireChanges();

            List<RegistryView> lent = List.of(views.lent(west.name()), views.lent(north.name()));
            Layer offer = new Layer(lent.size(), new HeapBudget(1L << 30));
            Layer.Listener none = key -> {};
            offer.step(
                    new AllSources(
                            RegistryView.EMPTY,
                            lent,
                            0,
                            doubts,
                            new Fallbacks.Exceptions(List.of("DB"), false),
                            HostRules.NONE),
                    0,
                    0,
                    none);
            Layer fresh = new Layer(offer);
            fresh.step(
                    new AllSources(
                            publisher.own(Namespace.PUBLIC),
                            lent,
                            0,
                            doubts,
                            new Fallbacks.Exceptions(List.of("DB"), false),
                            HostRules.NONE),
                    0,
                    0,
                    none);
            for (String app : APPS) {
                assertThat(views.current(Namespace.PUBLIC).instances(app))
                        .as("round %d", round)
                        .isEqualTo(fresh.state().view().instances(app));
            }
        }
    }

    private void doubt(Doubts next) {
        doubts = next;
        views.updateHolds(
                next.holds().byApplication().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                each -> new HoldEvidence(each.getValue().reasons(), Set.of(), Set.of()))),
                Skipping.NEVER,
                Set.of());
        List.of(west, north).forEach(remote -> remote.setStale(next.stale().contains(remote.name())));
    }

    private void change(RandomGenerator random) {
        Instance instance = at(APPS.get(random.nextInt(3)), "10.0.0." + random.nextInt(2));
        RemoteNamespace remote = random.nextBoolean() ? west : north;
        switch (random.nextInt(8)) {
            case 0 -> doubt(doubts.withStale(remote.name(), random.nextBoolean()));
            case 1 ->
                doubt(doubts.withHolds(new Holds(Map.of(
                        new StoredName(instance.app()),
                        new HeldIds(Map.of(instance.id(), HoldReason.EXPIRED), Set.of())))));
            case 2 -> remote.remove(instance.key());
            case 3, 4 -> publisher.changed(live(instance).deleted(1));
            default ->
                put(
                        PLACES.get(random.nextInt(3)),
                        instance.withVips(new Vips(APPS.get(random.nextInt(3)), null))
                                .withStatus(
                                        random.nextInt(3) == 0 ? InstanceStatus.OUT_OF_SERVICE : InstanceStatus.UP));
        }
    }
}
