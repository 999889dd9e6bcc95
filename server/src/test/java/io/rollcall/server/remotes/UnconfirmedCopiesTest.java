package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.remotes.kubernetes.MockApiServer;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The east watches the west, which has only held instances or outdated pods of an application. */
@Tag("system")
class UnconfirmedCopiesTest {
    @AutoClose
    private final LocalNode north = new LocalNode();

    private String[] fallbacks(LocalNode west) {
        return new String[] {"remotes=west=" + west.url() + "; north=" + north.url(), "fallback=public=west north"};
    }

    private static void awaitSource(LocalNode west, LocalNode east, String app, String rankAndOrigin) {
        Eventually.until(rankAndOrigin, () -> {
            west.pass(Duration.ofMillis(500));
            east.pass(Duration.ofMillis(500));
            var ranking = east.json("/api/v1/applications/" + app + "/ranking");
            return rankAndOrigin.equals(
                    ranking.path("rank").asText() + " " + ranking.path("origin").asText());
        });
    }

    @Test
    void held_instances_are_the_last_choice_until_one_renews() {
        try (LocalNode west = new LocalNode()) {
            west.holdTen();
            try (LocalNode east = new LocalNode(fallbacks(west))) {
                awaitSource(west, east, "held", "STALE_FALLBACK west");
                assertThat(CommandRun.at(east, "why", "held").out()).contains("rank 4 of 4", "only held instances");

                north.register("HELD", "in-north");
                awaitSource(west, east, "held", "CURRENT_FALLBACK north");

                west.send("PUT", "/eureka/apps/" + new InstanceKey("HELD", "held-0"), "")
                        .expect(200);
                awaitSource(west, east, "held", "CURRENT_FALLBACK west");
            }
        }
    }

    @Test
    void a_node_without_a_link_learns_of_the_holds_from_its_peer(@TempDir Path folder) {
        try (LocalNode west = new LocalNode();
                VirtualCluster east =
                        new VirtualCluster(folder, 2).set("remotes=west=" + west.url(), "fallback=public=west")) {
            west.holdTen();
            east.member("b").linkToRemotes(VirtualNode.Link.CUT);
            east.start();
            awaitSource(west, east.node("a"), "held", "STALE_FALLBACK west");
            awaitSource(west, east.node("b"), "held", "STALE_FALLBACK west");

            west.register("HELD", "new");
            awaitSource(west, east.node("a"), "held", "CURRENT_FALLBACK west");
            awaitSource(west, east.node("b"), "held", "CURRENT_FALLBACK west");
        }
    }

    @Test
    void shared_pods_are_the_last_choice_while_their_api_server_fails(@TempDir Path folder) throws IOException {
        try (MockApiServer api = new MockApiServer(folder)) {
            api.setPods(MockApiServer.pod(1));
            try (LocalNode west = new LocalNode(api.setting() + " shared=true", "fallback=public=+pods");
                    LocalNode east = new LocalNode(fallbacks(west))) {
                north.register("ORDERS", "in-north");
                awaitSource(west, east, "orders", "CURRENT_FALLBACK west");

                api.refuse(500, "the API server is down");
                awaitSource(west, east, "orders", "CURRENT_FALLBACK north");

                api.setPods(MockApiServer.pod(1));
                awaitSource(west, east, "orders", "CURRENT_FALLBACK west");
            }
        }
    }
}
