package io.rollcall.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.v1.SilentPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterHoldsTest {
    private static final StoredName ORDERS = new StoredName("ORDERS");
    private static final StoredName CART = new StoredName("CART");
    private static final StoredName AWAY = new StoredName("AWAY");

    private final List<ClusterHolds.Held> calls = new CopyOnWriteArrayList<>();

    @AutoClose
    private final LocalNode node = LocalNode.with("limits.instances=10000")
            .feature(context -> {
                context.holds().follow(calls::add);
                return Feature.Part.of(List.of());
            })
            .start();

    private void holdOrdersAndCart() {
        for (int i = 0; i < 10; i++) {
            node.register("ORDERS", "i" + i);
            node.register("CART", "i" + i);
        }
        assertThat(after(100).all()).containsOnlyKeys(ORDERS, CART);
    }

    private ClusterHolds.Held after(int seconds) {
        calls.clear();
        node.pass(Duration.ofSeconds(seconds));
        return calls.get(calls.size() - 1);
    }

    private Stream<StoredName> examined() {
        return calls.stream().flatMap(held -> held.changed().stream());
    }

    @Test
    void no_application_is_examined_while_the_held_instances_do_not_change() {
        holdOrdersAndCart();
        ClusterHolds.Held before = after(1);

        assertThat(after(5).all()).isSameAs(before.all());
        assertThat(examined()).isEmpty();
    }

    @Test
    void a_renewal_of_a_held_instance_examines_only_its_application() {
        holdOrdersAndCart();

        node.renew(new InstanceKey("CART", "i0"));

        assertThat(after(2).all().get(CART)).hasSize(9).doesNotContain("i0");
        assertThat(examined()).containsOnly(CART);
    }

    @Test
    void an_instance_of_a_silent_home_is_held_from_the_end_of_its_lease_until_it_moves() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(80), "a", "b");
        assertThat(after(2).all()).isEmpty();
        assertThat(examined()).isEmpty();

        assertThat(after(15).all()).isEqualTo(Map.of(AWAY, Set.of("a", "b")));
        assertThat(after(2).byHomes()).isEmpty();
        assertThat(examined()).isEmpty();

        node.renew(new InstanceKey("AWAY", "a"));
        assertThat(after(2).all()).isEqualTo(Map.of(AWAY, Set.of("b")));
        assertThat(node.registry.isHeld(new InstanceKey("AWAY", "a"))).isFalse();
        assertThat(node.registry.isHeld(new InstanceKey("AWAY", "b"))).isTrue();
    }

    @Test
    void a_change_is_noticed_after_the_set_of_changed_applications_overflows() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a");
        IntStream.range(0, 4_100).forEach(number -> node.register("APP-" + number, "a"));

        node.renew(new InstanceKey("AWAY", "a"));

        assertThat(after(2).all()).isEmpty();
    }

    @Test
    void an_oversized_report_marks_an_application_as_held_only_if_no_instance_lives() {
        IntStream.range(0, 5_000)
                .forEach(number -> node.register(
                        Instance.of("ORDERS", "x".repeat(200) + number, "host", "10.0.0.1", new Port(80, true))));
        holdOrdersAndCart();
        assertThat(after(1).isComplete()).isFalse();

        InstanceKey living = node.register("CART", "new");
        assertThat(after(2).all()).containsOnlyKeys(ORDERS);
        assertThat(examined()).containsOnly(CART);

        node.cancel(living);
        assertThat(after(2).all()).containsOnlyKeys(ORDERS, CART);
    }
}
