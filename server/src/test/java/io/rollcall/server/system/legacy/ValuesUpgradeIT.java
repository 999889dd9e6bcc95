package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ValuesUpgradeIT {

    @TempDir
    Path folder = Path.of(".");

    private static HttpAnswer setWeight(RollcallProcess node) {
        return node.send(
                "PATCH", "/api/v1/applications/ORDERS/values", "{\"weight\":0.5}", "Content-Type", "application/json");
    }

    private static List<String> listed(RollcallProcess node, String field) {
        return node.json("/eureka/apps").findValuesAsText(field);
    }

    private static void register(RollcallProcess node, String id) {
        Eventually.asserted(() ->
                node.post("/eureka/apps/ORDERS", InstanceBody.up("ORDERS", id)).expect(204));
    }

    @Test
    void values_wait_for_the_last_upgrade_and_a_node_that_is_rolled_back_ignores_them() {
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            cluster.c.of(RollcallJar.THIRD);
            cluster.start();
            register(cluster.a, "first");
            Eventually.asserted(() -> setWeight(cluster.a).expectProblem(503, "upgrade the node c"));

            cluster.c.of(RollcallJar.CURRENT).restart();
            Eventually.asserted(() -> setWeight(cluster.a).expect(200));
            Eventually.asserted(
                    () -> assertThat(listed(cluster.c, "rollcall.weight")).containsExactly("0.5"));

            cluster.c.of(RollcallJar.THIRD).restart();
            register(cluster.c, "second");

            Eventually.asserted(() -> cluster.nodes.forEach(
                    node -> assertThat(listed(node, "instanceId")).containsExactlyInAnyOrder("first", "second")));
            assertThat(listed(cluster.b, "rollcall.weight")).containsExactly("0.5");
            assertThat(listed(cluster.c, "rollcall.weight")).isEmpty();
        }
    }

    @Test
    void the_values_of_both_modes_survive_an_upgrade_from_the_fourth_release_and_a_rollback() {
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            cluster.persistent().of(RollcallJar.FOURTH);
            cluster.start();
            register(cluster.a, "first");
            registerEntry(cluster.a);
            Eventually.asserted(() -> patch(cluster.a, "{\"weight\":0.5,\"metadata\":{\"owner\":\"anna\"}}"));
            assertAllList(cluster, "rollcall.weight", "0.5", "0.5");

            cluster.c.of(RollcallJar.CURRENT).restart();
            registerEntry(cluster.c);
            assertAllList(cluster, "rollcall.weight", "0.5", "0.5");
            Eventually.asserted(() -> patch(cluster.c, "{\"weight\":0,\"metadata\":{\"owner\":null}}"));
            assertAllList(cluster, "status", "OUT_OF_SERVICE", "OUT_OF_SERVICE");
            assertAllList(cluster, "owner");

            cluster.c.of(RollcallJar.FOURTH).restart();
            Eventually.asserted(() -> patch(cluster.c, "{\"weight\":null}"));
            assertAllList(cluster, "status", "UP", "UP");
        }
    }

    private static void registerEntry(RollcallProcess node) {
        Eventually.asserted(() -> node.post("/eureka/apps/ORDERS?ephemeral=false", InstanceBody.up("ORDERS", "entry"))
                .expect(204));
    }

    private static void patch(RollcallProcess node, String values) {
        assertThat(listed(node, "instanceId")).hasSize(2);
        node.send("PATCH", "/api/v1/applications/ORDERS/values", values, "Content-Type", "application/json")
                .expect(200);
    }

    private static void assertAllList(ProcessCluster cluster, String field, String... values) {
        Eventually.asserted(() ->
                cluster.nodes.forEach(node -> assertThat(listed(node, field)).containsExactly(values)));
    }
}
