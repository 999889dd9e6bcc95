package io.rollcall.server.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.registry.holds.HeldIds;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ManyHoldsTest {
    private static final int APPLICATIONS = 100;
    private static final int INSTANCES = 50_000;

    /** A failover spares the wait, so that the test needs no 50,000 living instances. */
    @Test
    void fifty_thousand_instances_of_one_home_are_held_and_skipped_at_once_and_through_a_restart(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3)
                .set("fallback=public=standby", "limits.instances=60000")
                .start()) {
            for (int number = 0; number < APPLICATIONS; number++) {
                cluster.node("b").register(Backends.in("standby", lasting("APP-" + number)));
            }
            for (int number = 0; number < INSTANCES; number++) {
                String application = "APP-" + number % APPLICATIONS;
                cluster.node("a")
                        .register(Backends.at(application, "dead-" + number, "10.0.0.1", 80)
                                .withLease(new LeaseTerms(5, 15)));
            }

            cluster.time.pass(Duration.ofSeconds(20));
            assertThat(cluster.nodes()).map(node -> count(node, HeldIds::all)).containsOnly(INSTANCES);

            for (int number = 0; number < APPLICATIONS; number++) {
                cluster.node("b").register(lasting("APP-" + number));
            }
            cluster.time.pass(Duration.ofSeconds(2));
            assertThat(cluster.nodes())
                    .map(node -> count(node, HeldIds::skipped))
                    .containsOnly(INSTANCES);

            cluster.member("c").kill();
            LocalNode restarted = cluster.member("c").start();
            cluster.time.passUntil(restarted.node::mayBeRead);
            assertThat(count(restarted, HeldIds::skipped)).isEqualTo(INSTANCES);
        }
    }

    private static Instance lasting(String application) {
        return Backends.at(application, "living", "10.0.0.2", 80);
    }

    private static int count(LocalNode node, Function<HeldIds, Set<String>> ids) {
        return node.node.reader().holds().byApplication().values().stream()
                .map(ids)
                .mapToInt(Set::size)
                .sum();
    }
}
