package io.rollcall.server.registry.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two registries that join each other over a slow link. */
class MutualJoinTest {
    private long nanos;
    private final Side east = new Side("10.0.0.1");
    private final Side west = new Side("10.1.0.1");

    /** A registry with one instance. */
    private final class Side {
        private final ViewPublisher publisher =
                new ViewPublisher(() -> nanos, Duration.ofMinutes(3), new HeapBudget(1L << 30));
        private final ComposedViews views = ComposedViews.attach(publisher, Fallbacks.parse("public=+other"));
        private final Instance own;

        /** The listed ids of each past second. */
        private final List<List<String>> lists = new ArrayList<>();

        private final List<Set<String>> unconfirmed = new ArrayList<>();

        Side(String address) {
            own = Backends.at("ORDERS", address, address, 80);
            publisher.changed(
                    ViewFixtures.shown("ORDERS", address, InstanceStatus.UP).withEncoded(EncodedInstance.of(own)));
            ViewFixtures.hold(views, Map.of(new StoredName("ORDERS"), Set.of(address)), Skipping.NEVER);
        }

        void read(Side other, int second) {
            RemoteNamespace remote = views.remote(new Namespace("other"));
            if (second >= 0 && other.lists.get(second).contains(other.own.id())) {
                remote.put(Instances.registered(other.own));
            } else {
                remote.remove(other.own.key());
            }
            remote.setUnconfirmed(second >= 0 ? other.unconfirmed.get(second) : Set.of());
            unconfirmed.add(Set.copyOf(views.unconfirmed(Namespace.PUBLIC)));
            publisher.expireChanges();
            lists.add(views.current(Namespace.PUBLIC).instances("ORDERS").stream()
                    .map(each -> each.key().id())
                    .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10})
    void registries_that_hold_all_their_instances_list_those_of_both(int delaySeconds) {
        for (int second = 0; second < 100; second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            east.read(west, second - delaySeconds);
            west.read(east, second - delaySeconds);
        }

        for (Side side : List.of(east, west)) {
            assertThat(side.lists).noneMatch(List::isEmpty);
            assertThat(side.lists.subList(delaySeconds, 100)).containsOnly(List.of("10.0.0.1", "10.1.0.1"));
        }
    }
}
