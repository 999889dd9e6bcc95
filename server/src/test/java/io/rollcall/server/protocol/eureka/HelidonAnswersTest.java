package io.rollcall.server.protocol.eureka;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers on which Helidon's Eureka client depends. */
class HelidonAnswersTest {
    private static final Instance SHOP = LocalNode.instance("SHOP", "shop-1");

    private static void assertReadable(HttpAnswer refusal, int status, String words) {
        refusal.expect(status);
        assertThat(refusal.mediaType()).isEqualTo("application/json");
        assertThat(refusal.json().path("error").textValue())
                .isEqualTo(refusal.detail())
                .contains(words);
    }

    @Test
    void each_refusal_of_a_renewal_or_registration_is_plain_json_with_an_error(@TempDir Path folder) {
        try (LocalNode node = new LocalNode()) {
            assertReadable(node.post("/eureka/apps/SHOP", InstanceBody.of(SHOP).with("port", "\"}")), 400, "port");
            node.replica.peering().synced(false);
            assertReadable(node.put("/eureka/v2/apps/SHOP/unknown"), 503, "still learning");
        }
        try (LocalNode secured = new LocalNode(
                "access.file=" + new AccessList(folder).add("ops", "admin").path())) {
            assertReadable(secured.put("/eureka/apps/SHOP/shop-1"), 401, "");
            assertReadable(secured.post("/eureka/apps/SHOP", InstanceBody.of(SHOP)), 401, "");
            assertThat(secured.delete("/eureka/apps/SHOP/shop-1").mediaType()).isEqualTo("application/problem+json");
        }
    }

    private static List<String> actions(LocalNode node) {
        return node.json("/eureka/apps/delta").findValuesAsText("actionType");
    }

    @Test
    void a_repeated_registration_is_added_at_every_node_and_an_override_modifies(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            cluster.node("a").register(SHOP.withStatus(InstanceStatus.STARTING).withLastDirtyTimestamp(1));
            cluster.time.pass(ofSeconds(1));
            InstanceKey key = cluster.node("a").register(SHOP.withLastDirtyTimestamp(2));
            cluster.time.pass(ofSeconds(1));
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(actions(node)).containsExactly("ADDED"));

            cluster.node("a").override(key, InstanceStatus.OUT_OF_SERVICE);
            cluster.time.pass(ofSeconds(1));
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(actions(node)).containsExactly("MODIFIED"));
        }
    }

    @Test
    void the_same_holds_for_a_persistent_entry() {
        try (LocalNode node = new LocalNode()) {
            node.persist(SHOP.withStatus(InstanceStatus.STARTING).withLastDirtyTimestamp(1));
            InstanceKey key = node.persist(SHOP.withLastDirtyTimestamp(2));
            assertThat(actions(node)).containsExactly("ADDED");

            node.override(key, InstanceStatus.OUT_OF_SERVICE);
            assertThat(actions(node)).containsExactly("MODIFIED");
        }
    }
}
