package io.rollcall.server.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.v1.SilentPeer;
import io.rollcall.server.registry.holds.Holds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterHoldsTest {
    private static final StoredName ORDERS = new StoredName("ORDERS");
    private static final StoredName CART = new StoredName("CART");
    private static final StoredName AWAY = new StoredName("AWAY");

    private final List<Set<StoredName>> calls = new CopyOnWriteArrayList<>();

    @AutoClose
    private final LocalNode node = LocalNode.with("limits.instances=20000")
            .feature(context -> {
                context.liveness().holds().follow(calls::add, () -> true);
                return Feature.Part.of(List.of());
            })
            .start();

    private void holdOrdersAndCart() {
        for (int i = 0; i < 10; i++) {
            node.register("ORDERS", "i" + i);
            node.register("CART", "i" + i);
        }
        assertThat(after(100)).containsOnlyKeys(ORDERS, CART);
    }

    private Holds holds() {
        return node.node.reader().holds();
    }

    private Map<StoredName, Set<String>> after(int seconds) {
        calls.clear();
        node.pass(Duration.ofSeconds(seconds));
        return holds().byApplication().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().all()));
    }

    private Stream<StoredName> examined() {
        return calls.stream().flatMap(Set::stream);
    }

    @Test
    void no_application_is_examined_while_the_held_instances_do_not_change() {
        holdOrdersAndCart();
        Holds before = holds();

        after(5);

        assertThat(holds()).isSameAs(before);
        assertThat(examined()).isEmpty();
    }

    @Test
    void a_renewal_of_a_held_instance_examines_only_its_application() {
        holdOrdersAndCart();

        node.renew(new InstanceKey("CART", "i0"));

        assertThat(after(2).get(CART)).hasSize(9).doesNotContain("i0");
        assertThat(examined()).containsOnly(CART);
    }

    @Test
    void an_instance_of_a_silent_home_is_held_from_the_end_of_its_lease_until_it_moves() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(80), "a", "b");
        assertThat(after(2)).isEmpty();
        assertThat(examined()).isEmpty();

        assertThat(after(15)).isEqualTo(Map.of(AWAY, Set.of("a", "b")));
        after(2);
        assertThat(examined()).isEmpty();

        node.renew(new InstanceKey("AWAY", "a"));
        assertThat(after(2)).isEqualTo(Map.of(AWAY, Set.of("b")));
    }

    @Test
    void a_change_is_noticed_after_the_set_of_changed_applications_overflows() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a");
        IntStream.range(0, 4_100).forEach(number -> node.register("APP-" + number, "a"));

        node.renew(new InstanceKey("AWAY", "a"));

        assertThat(after(2)).isEmpty();
    }
}
