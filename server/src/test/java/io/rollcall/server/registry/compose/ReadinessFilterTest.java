package io.rollcall.server.registry.compose;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of a namespace that joins pods and then the remote {@code old}, and falls back on {@code west}. */
@Tag("system")
class ReadinessFilterTest {
    private static final PodTrust FRESH = new PodTrust(true, Set.of());

    private long nanos;
    private final ViewPublisher publisher =
            new ViewPublisher(() -> nanos, Duration.ofMinutes(3), new HeapBudget(1L << 30));
    private final ComposedViews views = ComposedViews.attach(publisher, Fallbacks.parse("public=+pods +old west"));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 64 << 20);
    private final RemoteNamespace pods = views.kubernetes(new Namespace("pods"), false);
    private final RemoteNamespace old = views.remote(new Namespace("old"));
    private final RemoteNamespace west = views.remote(new Namespace("west"));

    ReadinessFilterTest() {
        pods.setPodTrust(FRESH);
    }

    private static Instance at(int host, String id, InstanceStatus status) {
        return Backends.at("ORDERS", id, "10.0.0." + host, 80).withStatus(status);
    }

    private static LiveInstance live(Instance instance) {
        return ViewFixtures.shown("ORDERS", instance.id(), instance.status()).withEncoded(EncodedInstance.of(instance));
    }

    private void register(Instance... instances) {
        Stream.of(instances).forEach(each -> publisher.changed(live(each)));
    }

    private static void put(RemoteNamespace remote, Instance... instances) {
        Stream.of(instances).map(Instances::registered).forEach(remote::put);
    }

    private void hold(String id) {
        ViewFixtures.hold(views, Map.of(new StoredName("ORDERS"), Set.of(id)), Skipping.ON);
    }

    private List<String> listed() {
        return reader.list(Namespace.PUBLIC).instances("orders").stream()
                .map(each -> each.key().id() + " " + each.status())
                .toList();
    }

    @Test
    void a_registration_gets_calls_only_while_its_pod_is_ready_and_a_drain_wins() {
        register(at(1, "a", UP), at(2, "b", UP), at(3, "c", UP), at(4, "d", OUT_OF_SERVICE));
        put(pods, at(1, "p1", UP), at(2, "p2", DOWN), at(3, "p3", OUT_OF_SERVICE), at(4, "p4", UP));
        assertThat(listed()).containsExactly("a UP", "d OUT_OF_SERVICE", "p2 DOWN", "p3 OUT_OF_SERVICE");

        put(pods, at(2, "p2", UP));
        assertThat(listed()).containsExactly("a UP", "b UP", "d OUT_OF_SERVICE", "p3 OUT_OF_SERVICE");
    }

    @Test
    void the_copy_of_another_registry_overrules_no_registration() {
        register(at(1, "a", UP));
        put(old, at(1, "copy", DOWN));

        assertThat(listed()).containsExactly("a UP");
    }

    @Test
    void callers_fail_over_if_no_registered_pod_is_ready() {
        register(at(1, "a", UP));
        put(west, at(9, "w", UP));
        put(pods, at(1, "p1", DOWN));
        assertThat(listed()).containsExactly("w UP");

        put(pods, at(1, "p1", UP));
        assertThat(listed()).containsExactly("a UP");
    }

    @Test
    void a_client_never_finds_its_id_down_and_a_machine_with_the_id_of_a_pod_stays_up() {
        register(at(1, "orders-1", UP), at(8, "orders-2", UP));
        put(pods, at(1, "orders-1", DOWN), at(2, "orders-2", DOWN));

        assertThat(listed()).containsExactly("orders-1 UNKNOWN", "orders-2 UP");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stale", "late", "unread"})
    void an_outdated_pod_hides_no_registration_at_its_address(String doubt) {
        register(at(1, "a", UP), at(2, "b", UP), at(3, "c", UP));
        put(old, at(4, "d", UP));
        Instance[] read = {at(1, "p1", OUT_OF_SERVICE), at(2, "p2", UP), at(4, "p4", DOWN)};
        put(pods, read);
        hold("b");
        assertThat(listed()).containsExactly("c UP", "p1 OUT_OF_SERVICE", "p2 UP", "p4 DOWN");

        pods.setStale(doubt.equals("stale"));
        pods.setPodTrust(new PodTrust(!doubt.equals("late"), Set.of()));
        if (doubt.equals("unread")) {
            Stream.of(read).forEach(pod -> put(pods, LastReading.marked(pod, 1)));
        }

        assertThat(listed()).containsExactly("a UP", "b UNKNOWN", "c UP", "d UP");
    }

    @Test
    void a_terminating_pod_gets_calls_only_without_another_living_instance() {
        put(west, at(9, "w", UP));
        put(pods, Termination.marked(at(1, "p1", UP)));
        assertThat(listed()).containsExactly("p1 UP");

        register(at(1, "a", UP));
        assertThat(listed()).containsExactly("a UP");

        register(at(2, "machine", UP));
        assertThat(listed()).containsExactly("machine UP", "p1 OUT_OF_SERVICE");

        hold("machine");
        assertThat(listed()).containsExactly("a UP", "machine UNKNOWN");

        register(at(2, "machine", OUT_OF_SERVICE));
        put(old, at(2, "copy-of-machine", UP));
        assertThat(listed()).containsExactly("a UP", "machine OUT_OF_SERVICE");

        register(at(1, "a", OUT_OF_SERVICE));
        assertThat(listed()).containsExactly("w UP");
    }

    @Test
    void after_random_changes_deltas_and_the_feed_lead_to_the_list() {
        RandomGenerator random = ViewFixtures.seeded(105);
        List<InstanceKey> events = new ArrayList<>();
        reader.changes().subscribe(events::add);
        Map<InstanceKey, RegisteredInstance> polled = Map.of();
        for (int round = 0; round < 5_000; round++) {
            events.clear();
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                change(random);
            }
            publisher.expireChanges();
            nanos += Duration.ofSeconds(random.nextInt(30, 170)).toNanos();
            publisher.expireChanges();

            var full = ViewFixtures.byKey(ViewFixtures.read(reader, Query.ALL, ViewFixtures.PLAIN));
            assertThat(full.equals(polled) || !events.isEmpty())
                    .as("an event in round %d", round)
                    .isTrue();
            polled = ViewFixtures.applied(ViewFixtures.read(reader, Query.DELTA, ViewFixtures.PLAIN), polled);
            assertThat(polled).as("round %d", round).containsExactlyInAnyOrderEntriesOf(full);
        }
    }

    private void change(RandomGenerator random) {
        Instance any = at(
                random.nextInt(3),
                "i" + random.nextInt(3),
                List.of(UP, UP, DOWN, OUT_OF_SERVICE).get(random.nextInt(4)));
        RemoteNamespace remote = List.of(pods, pods, old, west).get(random.nextInt(4));
        switch (random.nextInt(10)) {
            case 0 -> pods.setPodTrust(new PodTrust(random.nextInt(3) > 0, Set.of()));
            case 1 -> hold(any.id());
            case 2 -> register(any);
            case 3 -> publisher.changed(live(any).deleted(1));
            case 4 -> put(pods, Termination.marked(any.withStatus(UP)));
            case 5, 6 -> put(remote, any);
            default -> remote.remove(any.key());
        }
    }
}
