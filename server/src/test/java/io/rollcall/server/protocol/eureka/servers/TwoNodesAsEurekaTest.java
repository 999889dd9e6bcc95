package io.rollcall.server.protocol.eureka.servers;

import static io.rollcall.server.protocol.eureka.servers.NodeBeside.DIRTY;
import static io.rollcall.server.protocol.eureka.servers.NodeBeside.instance;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two Rollcall nodes that treat each other as Eureka servers: both sides of the protocol, in both directions. */
@Tag("system")
class TwoNodesAsEurekaTest {

    private final VirtualTime time = new VirtualTime();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private NodeBeside one;

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private NodeBeside other;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Path peers = Files.writeString(folder.resolve("peers"), "# to come\n");
        one = new NodeBeside(time, "one", "file:" + peers);
        one.register(instance("first"));
        other = new NodeBeside(time, "other", one.serviceUrl());
        other.register(instance("second"));
        Files.writeString(peers, other.serviceUrl());

        time.passUntil(() -> !one.peer().isMissingNode());
        time.passUntil(one::isReady);
        time.passUntil(other::isReady);
        time.passUntil(() -> one.has("second") && other.has("first"));
    }

    private static boolean isOnlyThroughEureka(NodeBeside node, String id) {
        return node.told(id).path("onlyThroughEureka").asBoolean();
    }

    @Test
    void each_node_learns_the_instances_of_the_other_and_reports_their_origin() {
        assertThat(isOnlyThroughEureka(other, "first")).isTrue();
        assertThat(isOnlyThroughEureka(one, "second")).isTrue();
        assertThat(isOnlyThroughEureka(one, "first")).isFalse();
        assertThat(other.eureka().path("onlyThroughEureka").asInt()).isEqualTo(1);
    }

    @Test
    void a_client_that_moves_to_the_other_node_and_back_never_disappears() {
        assertThat(other.renew("first")).isEqualTo(200);
        assertThat(isOnlyThroughEureka(other, "first")).isFalse();
        assertThat(one.has("first") && other.has("first")).isTrue();
        assertThat(one.renew("first")).isEqualTo(200);
        time.pass(Duration.ofSeconds(1));
        assertThat(one.has("first") && other.has("first")).isTrue();
    }

    @Test
    void status_metadata_and_cancel_are_replicated_once_and_not_returned() {
        one.send("PUT", "/eureka/apps/ORDERS/first/status?value=OUT_OF_SERVICE", "");
        time.passUntil(() -> other.told("first").path("status").asText().equals("OUT_OF_SERVICE"));
        one.send("DELETE", "/eureka/apps/ORDERS/first/status?value=UP", "");
        time.passUntil(() -> other.told("first").path("status").asText().equals("UP"));
        assertThat(other.told("first").path("overriddenStatus").isNull()).isTrue();
        one.send("PUT", "/eureka/apps/ORDERS/first/metadata?colour=blue", "");
        time.passUntil(() ->
                other.told("first").path("metadata").path("colour").asText().equals("blue"));
        one.register(instance("first").withLastDirtyTimestamp(DIRTY + 9));
        time.passUntil(() -> !other.told("first").path("metadata").has("colour"));
        long back = one.eureka().path("received").path("items").asLong();
        one.send("DELETE", "/eureka/apps/ORDERS/first", "");
        time.passUntil(() -> !other.has("first"));

        time.pass(Duration.ofSeconds(1));
        assertThat(one.has("first")).isFalse();
        assertThat(one.eureka().path("received").path("items").asLong()).isEqualTo(back);
    }

    @Test
    void only_a_node_with_eureka_peers_also_lists_an_override_in_the_spelling_of_netflix_1_7() {
        assertThat(one.json("/eureka/apps").findValues("overriddenstatus")).isEmpty();
        String drain = "/eureka/apps/ORDERS/first/status?value=OUT_OF_SERVICE";

        one.put(drain).expect(200);

        JsonNode list = one.json("/eureka/apps");
        assertThat(list.findValuesAsText("overriddenstatus")).containsExactly("OUT_OF_SERVICE");
        assertThat(list.findValuesAsText("overriddenStatus")).contains("OUT_OF_SERVICE");
        try (LocalNode alone = new LocalNode()) {
            alone.register(instance("first"));
            alone.put(drain).expect(200);
            assertThat(alone.json("/eureka/apps").findValues("overriddenstatus"))
                    .isEmpty();
        }
    }
}
