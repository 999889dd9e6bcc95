package io.rollcall.server.protocol.v1;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.DrainDocument;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests drains that begin at node a, in a cluster of three nodes. */
@Tag("system")
class ClusterDrainTest {
    @AutoClose
    private final VirtualCluster cluster;

    ClusterDrainTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).start();
    }

    /** Begins a drain that may wait for 10 s, and lets one second pass. */
    private CompletableFuture<DrainDocument> drain() {
        CompletableFuture<DrainDocument> answer = cluster.node("a")
                .drains
                .begin(Namespace.PUBLIC, Set.of(), 0, ofSeconds(10))
                .thenApply(DrainDocument::of);
        cluster.passSecond();
        return answer;
    }

    private static DrainDocument complete(CompletableFuture<DrainDocument> drain) {
        assertThat(drain).isCompletedWithValueMatching(DrainDocument::complete);
        return drain.join();
    }

    @Test
    void a_receipt_counts_at_any_node() {
        int port = cluster.node("b").port();
        try (WatchReader watcher = WatchReader.confirming(port).begun();
                WatchReader plain = new WatchReader(port, "").begun()) {
            CompletableFuture<DrainDocument> drain = drain();
            Eventually.until(() ->
                    watcher.events().stream().anyMatch(event -> event.type().equals("confirm")));
            cluster.node("c")
                    .post("/api/v1/watch/confirm?receipt=" + new UUID(1, 2), "")
                    .expect(204);
            cluster.passSecond();
            assertThat(drain).isNotDone();

            String receipt = watcher.events().stream()
                    .flatMap(event -> event.data().findValuesAsText("receipt").stream())
                    .findFirst()
                    .orElseThrow();
            cluster.node("c")
                    .post("/api/v1/watch/confirm?receipt=" + receipt, "")
                    .expect(204);
            cluster.passSecond();

            assertThat(complete(drain))
                    .extracting("watchers", "confirmed", "sent")
                    .containsExactly(2, 1, 1);
            assertThat(plain.events()).noneMatch(event -> event.type().equals("confirm"));
        }
    }

    @Test
    void a_watcher_that_has_closed_its_stream_causes_no_wait() {
        WatchReader.confirming(cluster.node("a").port()).begun().close();
        Eventually.until(() -> cluster.node("a").watches.watchers() == 0);

        assertThat(complete(drain()).watchers()).isZero();
    }

    @Test
    void a_dead_node_causes_no_wait_once_its_pollers_have_moved() {
        cluster.node("c").get("/eureka/apps").expect(200);
        cluster.time.pass(ofSeconds(30));
        cluster.member("c").kill();
        cluster.time.pass(ofSeconds(10));

        DrainDocument early = complete(drain());
        assertThat(early.nodes().get(2)).isEqualTo(new DrainDocument.Node("c", "UNANSWERED", true, 0, 0, 0, 1));
        assertThat(early.slowestPollMillis()).isBetween(60_000L, 70_000L);

        cluster.time.pass(ofSeconds(70));
        assertThat(complete(drain())).extracting("pollers", "slowestPollMillis").containsExactly(0, 0L);
    }

    @Test
    void a_silent_node_may_have_watchers() {
        cluster.isolate(cluster.member("c"));
        cluster.time.pass(ofSeconds(30));

        CompletableFuture<DrainDocument> drain = drain();
        cluster.time.pass(ofSeconds(10));

        assertThat(drain).isCompletedWithValueMatching(answer -> !answer.complete());
    }
}
