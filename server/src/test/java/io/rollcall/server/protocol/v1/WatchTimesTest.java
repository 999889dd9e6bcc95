package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exact times of watches. */
class WatchTimesTest {

    @Test
    void a_stream_gets_one_comment_at_once_and_one_every_6_seconds() {
        try (LocalNode node = new LocalNode();
                WatchReader reader = new WatchReader(node.port(), "").begun()) {
            assertThat(reader.comments()).isEqualTo(1);

            for (int comments = 1; comments <= 2; comments++) {
                node.pass(Duration.ofMillis(5_999));
                // The change arrives after all that the node has written before.
                String id = node.register("SHOP", "shop-" + comments).toString();
                Eventually.until(() -> reader.shown().containsKey(id));
                assertThat(reader.comments()).isEqualTo(comments);
                node.pass(Duration.ofMillis(1));
            }

            Eventually.until(() -> reader.comments() == 3);
        }
    }

    /** Returns when the poll waits at the node. */
    private static CompletableFuture<JsonNode> poll(LocalNode node, String query) {
        Eventually.until(() -> node.watches.watchers() == 0);
        CompletableFuture<JsonNode> answer = CompletableFuture.supplyAsync(
                () -> node.json("/api/v1/watch" + query), task -> new Thread(task).start());
        Eventually.until(() -> node.watches.polls() == 1);
        node.pass(Duration.ZERO);
        return answer;
    }

    @Test
    void a_long_poll_is_answered_at_the_end_of_its_wait_or_at_the_next_change() {
        try (LocalNode node = new LocalNode()) {
            node.register("SHOP", "shop-1");
            JsonNode first = node.json("/api/v1/watch");
            assertThat(first.path("snapshot").asBoolean()).isTrue();
            assertThat(first.at("/instances/0/instanceId").asText()).isEqualTo("shop-1");

            CompletableFuture<JsonNode> idle =
                    poll(node, "?wait=60s&since=" + first.path("token").asText());
            node.pass(Duration.ofMillis(59_999));
            assertThat(node.watches.polls()).isEqualTo(1);
            assertThat(idle).isNotDone();
            node.pass(Duration.ofMillis(1));
            JsonNode nothing = idle.join();
            assertThat(nothing.path("snapshot").asBoolean()).isFalse();
            assertThat(nothing.path("changes")).isEmpty();

            // The first poll waits for the change, and the second one has missed it.
            String next = "?since=" + nothing.path("token").asText();
            CompletableFuture<JsonNode> waiting = poll(node, next);

            node.register("SHOP", "shop-2");

            assertThat(waiting.join().at("/changes/0/instance/instanceId").asText())
                    .isEqualTo("shop-2");
            assertThat(waiting.join().path("changes")).hasSize(1);

            assertThat(node.json("/api/v1/watch" + next).path("changes")).hasSize(1);
        }
    }

    @Test
    void a_watcher_that_is_ahead_of_its_new_node_waits_for_that_node(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            cluster.node("a").register("SHOP", "shop-0");
            cluster.passSecond();
            cluster.holdMessages();
            cluster.node("a").register("SHOP", "shop-1");
            WatchReader reader = new WatchReader(cluster.node("a").port(), "").begun();
            reader.close();

            WatchReader back = reader.goOn(cluster.node("b").port(), "");
            Eventually.until(() -> back.comments() > 0);
            cluster.time.pass(Duration.ofMillis(900));
            cluster.releaseMessages();
            cluster.time.pass(Duration.ofMillis(99));

            assertThat(back.begun().events().get(0).type()).isEqualTo("changes");
            assertThat(back.shown()).hasSize(2);
        }
    }
}
