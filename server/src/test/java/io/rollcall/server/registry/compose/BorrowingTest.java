package io.rollcall.server.registry.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class BorrowingTest {
    private static final List<Namespace> ORDER = List.of(Namespace.PUBLIC, new Namespace("west"), new Namespace("dev"));

    private final AtomicLong nanos = new AtomicLong();
    private final HeapBudget budget = new HeapBudget(1L << 30);
    private final ViewPublisher publisher = new ViewPublisher(nanos::get, Duration.ofMinutes(3), budget);
    private final ComposedViews views = ComposedViews.attach(publisher, Fallbacks.parse("public=west dev; dev-*=dev"));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 64 << 20);

    private void change(InstanceKey key, InstanceStatus status, ActionType action) {
        publisher.changed(ViewFixtures.shown(key.app(), key.id(), status, action, 1));
    }

    private void pass(long seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        publisher.expireChanges();
    }

    private Applications read(Query query) {
        return ViewFixtures.read(reader, query, ViewFixtures.GZIP);
    }

    private static Map<InstanceKey, String> described(Map<InstanceKey, RegisteredInstance> instances) {
        Map<InstanceKey, String> described = new TreeMap<>();
        instances.forEach((key, listed) -> described.put(
                key,
                listed.instance().status() + " " + listed.instance().metadata().get(Origin.KEY)));
        return described;
    }

    private static Map<InstanceKey, String> expected(Map<InstanceKey, InstanceStatus> all) {
        Map<InstanceKey, String> expected = new TreeMap<>();
        all.forEach((key, status) -> {
            String application = Namespace.shown(key.app());
            Namespace chosen = ORDER.stream()
                    .filter(namespace -> all.entrySet().stream()
                            .anyMatch(other -> other.getValue() == InstanceStatus.UP
                                    && other.getKey().app().equals(namespace.stored(application))))
                    .findFirst()
                    .orElse(Namespace.PUBLIC);
            if (chosen.contains(key)) {
                expected.put(Namespace.shown(key), status + " " + (chosen.isPublic() ? null : chosen));
            }
        });
        return expected;
    }

    @Test
    void list_and_deltas_follow_the_first_namespace_with_an_instance_that_is_up() {
        RandomGenerator random = ViewFixtures.seeded(51);
        Map<InstanceKey, InstanceStatus> all = new HashMap<>();
        Map<InstanceKey, RegisteredInstance> client = new HashMap<>();
        for (int poll = 0; poll < 1_500; poll++) {
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                InstanceKey key = ORDER.get(random.nextInt(3)).key("APP" + random.nextInt(3), "i" + random.nextInt(3));
                InstanceStatus status = random.nextInt(3) == 0 ? InstanceStatus.DOWN : InstanceStatus.UP;
                if (random.nextBoolean()) {
                    all.put(key, status);
                    change(key, status, ActionType.ADDED);
                } else if (all.remove(key) != null) {
                    change(key, status, ActionType.DELETED);
                }
                pass(random.nextInt(50));
            }
            Applications delta = read(Query.DELTA);
            client = ViewFixtures.applied(delta, client);

            assertThat(described(ViewFixtures.byKey(read(Query.ALL)))).isEqualTo(expected(all));
            assertThat(described(client)).as("poll %d", poll).isEqualTo(expected(all));
            assertThat(delta.appsHashCode()).isEqualTo(ViewFixtures.hash(client));
        }
        pass(181);
        assertThat(read(Query.DELTA).applications()).isEmpty();
    }

    @Test
    void namespaces_share_what_they_borrow_and_do_not_own_it() {
        Namespace cart = new Namespace("dev-cart");
        change(new InstanceKey("DEV/ORDERS", "a"), InstanceStatus.UP, ActionType.ADDED);
        change(cart.key("CART", "laptop"), InstanceStatus.UP, ActionType.ADDED);

        assertThat(views.current(new Namespace("dev-1"))).isSameAs(views.current(new Namespace("dev-2")));
        assertThat(reader.list(cart).version("orders"))
                .isNotNull()
                .isSameAs(reader.list(new Namespace("dev-1")).version("orders"));
        assertThat(reader.list(cart).applications()).containsExactly("CART", "ORDERS");
        assertThat(reader.own().instances(StoredName.of(cart, "orders"))).isEmpty();
        assertThat(reader.own().size(cart)).isEqualTo(1);
    }

    @Test
    void a_removed_instance_of_a_fallback_gives_its_heap_back() {
        InstanceKey key = new InstanceKey("DEV/ORDERS", "a");
        change(key, InstanceStatus.UP, ActionType.ADDED);
        change(key, InstanceStatus.UP, ActionType.DELETED);
        pass(181);

        assertThat(budget.used(Share.REGISTRY)).isZero();
    }

    @Test
    void a_wrong_rule_is_named() {
        assertThatThrownBy(() -> Fallbacks.parse("dev")).hasMessage("'dev' names no fallback");
        assertThatThrownBy(() -> Fallbacks.parse("dev=DEV")).hasMessage("dev cannot be its own fallback");
        assertThatThrownBy(() -> Fallbacks.parse("d*v=a")).hasMessageContaining("'d*v' is not a namespace");
        assertThatThrownBy(() -> Fallbacks.parse("dev-*=a; dev-x=b")).hasMessageContaining("never applies");
    }

    @Test
    void deltas_with_regions_lead_to_the_union_and_its_hash_code() {
        RandomGenerator random = ViewFixtures.seeded(52);
        List<Namespace> regions = List.of(ORDER.get(2));
        Map<InstanceKey, RegisteredInstance> client = new HashMap<>();
        for (int poll = 0; poll < 500; poll++) {
            change(
                    ORDER.get(random.nextInt(3)).key("APP" + random.nextInt(2), "i" + random.nextInt(3)),
                    random.nextInt(3) == 0 ? InstanceStatus.DOWN : InstanceStatus.UP,
                    random.nextBoolean() ? ActionType.ADDED : ActionType.DELETED);
            pass(random.nextInt(100));
            Applications delta = read(new Query.WithRegions(Query.DELTA, regions));
            client = ViewFixtures.applied(delta, client);

            Map<InstanceKey, String> union = described(ViewFixtures.byKey(read(new Query.All(ORDER.get(2)))));
            union.putAll(described(ViewFixtures.byKey(read(Query.ALL))));
            assertThat(described(client)).as("poll %d", poll).isEqualTo(union);
            assertThat(described(ViewFixtures.byKey(read(new Query.WithRegions(Query.ALL, regions)))))
                    .isEqualTo(union);
            assertThat(delta.appsHashCode()).isEqualTo(ViewFixtures.hash(client));
        }
    }

    @Test
    void the_removals_of_a_switch_count_in_the_heap_budget_until_they_expire() {
        change(new InstanceKey("DEV/ORDERS", "shared"), InstanceStatus.UP, ActionType.ADDED);
        change(new InstanceKey("ORDERS", "own"), InstanceStatus.UP, ActionType.ADDED);
        read(Query.DELTA);
        assertThat(budget.used(Share.DELTAS)).isPositive();

        pass(181);
        assertThat(budget.used(Share.DELTAS)).isZero();
    }
}
