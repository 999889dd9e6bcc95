package io.rollcall.server.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.registry.history.LossLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that history, log, verdict, {@code why} and the page agree on a departure, at the home a and at its peer b. */
@Tag("system")
class DeparturesTest {
    private static final String LOST = "INFO lost instance o of ORDERS at 10.0.0.1:8080 on o.example: it ";

    @AutoClose
    private final VirtualCluster cluster;

    @AutoClose
    private final CapturedLog log = new CapturedLog(LossLog.class.getName());

    private final LocalNode a;
    private final LocalNode b;
    private final InstanceKey key;

    DeparturesTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2).start();
        a = cluster.node("a");
        b = cluster.node("b");
        pass(10);
        key = a.register("ORDERS", "o");
        pass(20);
    }

    private void pass(int seconds) {
        cluster.time.pass(Duration.ofSeconds(seconds));
    }

    private List<String> events(String node) {
        return cluster.node(node).json("/api/v1/instances/ORDERS/o/history").findValuesAsText("event");
    }

    private void assertVerdict(String verdict) {
        assertThat(cluster.nodes())
                .extracting(node -> new Scene(node).verdict())
                .containsExactly(verdict, verdict);
    }

    private void assertDeparture(String atHome, String atPeer, boolean isFailure) {
        assertThat(events("a")).endsWith(atHome);
        assertThat(events("b")).endsWith(atPeer);
        assertVerdict(isFailure ? "UNAVAILABLE" : "STOPPED");
        assertIds("/api/v1/applications/ORDERS/outage", true);

        cluster.node("a").register("ORDERS", "next");
        pass(2);
        assertVerdict(isFailure ? "DEGRADED" : "HEALTHY");
        assertIds("/api/v1/applications/ORDERS/outage", isFailure);
    }

    private void assertIds(String path, boolean hasInstance) {
        for (LocalNode node : cluster.nodes()) {
            assertThat(node.json(path).findValuesAsText("id"))
                    .as(path)
                    .isEqualTo(hasInstance ? List.of("o") : List.of());
        }
    }

    @Test
    void a_cancel_is_no_failure() {
        a.cancel(key);
        pass(3);

        assertIds("/page/unlisted", false);
        assertDeparture("CANCELLED", "CANCELLED", false);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void a_closed_connection_is_a_failure() {
        new Scene(a).disconnect(key);
        pass(3);

        assertIds("/page/unlisted", true);
        assertDeparture("CANCELLED", "EXPIRED", true);
        assertThat(log.lines())
                .containsExactlyInAnyOrder(
                        LOST + "was disconnected and removed", LOST + "expired, because it sent no heartbeat in time");
    }

    @Test
    void the_expiry_of_a_drained_instance_is_no_failure_even_if_it_reported_down() {
        a.override(key, InstanceStatus.OUT_OF_SERVICE);
        a.register(LocalNode.instance("ORDERS", "o")
                .withStatus(InstanceStatus.DOWN)
                .withLastDirtyTimestamp(cluster.time.millis()));
        pass(95);

        assertIds("/page/unlisted", true);
        assertDeparture("EXPIRED", "EXPIRED", false);
        assertThat(log.lines())
                .containsExactlyInAnyOrder(
                        LOST + "expired, because it had sent no heartbeat for 90 s (no failure)",
                        LOST + "expired, because it sent no heartbeat in time (no failure)");
    }

    @Test
    void a_remembered_instance_is_healthy_and_fails_if_it_never_returns() {
        cluster.members().forEach(VirtualNode::stop);
        cluster.start();
        pass(13);
        assertVerdict("HEALTHY");
        pass(180);
        assertVerdict("UNAVAILABLE");
        pass(420);

        assertIds("/page/unlisted", true);
        assertDeparture("EXPIRED", "EXPIRED", true);
        String line = LOST + "expired, because it did not register again after the node had restarted";
        assertThat(log.lines()).containsExactly(line, line);
    }

    @Test
    void a_cancel_during_a_long_partition_is_no_failure_afterwards() {
        cluster.isolate(cluster.member("b"));
        a.cancel(key);
        // Longer than a tombstone lasts.
        pass(1_200);
        cluster.heal();
        pass(60);

        assertDeparture("CANCELLED", "DROPPED", false);
        assertThat(log.lines()).endsWith(LOST + "was removed, because another node had removed it before (no failure)");
    }

    @Test
    void a_refuted_removal_is_no_departure() {
        new Scene(b).disconnect(key);
        pass(3);

        assertThat(events("a")).containsExactly("REGISTERED", "KEPT");
        assertVerdict("HEALTHY");
    }

    @Test
    void a_late_write_of_a_peer_does_not_replace_the_departure_at_the_home() {
        cluster.isolate(cluster.member("b"));
        a.cancel(key);
        pass(2);
        b.put("/eureka/apps/ORDERS/o/metadata?color=red").expect(200);
        cluster.heal();
        pass(30);

        assertThat(events("a")).containsExactly("REGISTERED", "CANCELLED");
    }

    @Test
    void the_cancel_of_a_eureka_server_is_no_outage_at_a_peer() {
        a.replica.cancel(key, RequestOrigin.EUREKA_PEER);
        pass(3);

        assertVerdict("STOPPED");
    }

    @Test
    void a_review_repeats_the_cancel_of_a_eureka_server() {
        cluster.isolate(cluster.member("b"));
        a.replica.cancel(key, RequestOrigin.EUREKA_PEER);
        pass(5);
        cluster.heal();
        pass(25);

        assertVerdict("STOPPED");
    }

    @Test
    void the_cancel_of_a_eureka_server_is_no_outage_if_a_node_refutes_it_before_it_gets_the_same_cancel() {
        b.replica.renew(key, OptionalLong.empty(), null, RequestOrigin.EUREKA_PEER);
        a.replica.cancel(key, RequestOrigin.EUREKA_PEER);
        pass(1);
        b.replica.cancel(key, RequestOrigin.EUREKA_PEER);
        pass(3);

        assertThat(events("b")).containsExactly("REGISTERED", "KEPT", "CANCELLED");
        assertVerdict("STOPPED");
    }

    @Test
    void the_outage_says_that_a_skipped_instance_gets_no_calls() {
        a.cancel(key);
        IntStream.range(0, 10).forEach(number -> new Scene(b).run("living" + number, InstanceStatus.UP));
        pass(100);
        IntStream.range(0, 10).forEach(number -> a.register("ORDERS", "dead" + number));
        pass(140);

        for (LocalNode node : cluster.nodes()) {
            assertThat(node.json("/api/v1/applications/ORDERS/outage").findParents("cause"))
                    .filteredOn(lost -> lost.path("cause").asText().equals("HELD"))
                    .extracting(lost -> lost.path("says").asText())
                    .containsOnly("has sent no heartbeat within its lease. It is held and skipped (no traffic)");
        }
    }
}
