package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.tls.TlsReport;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code GET /api/v1/cluster} for healthy and unhealthy clusters. */
class ClusterTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @Test
    void a_single_node_reports_that_it_is_alone() {
        JsonNode cluster = node.json("/api/v1/cluster");

        assertThat(cluster.path("alone").asBoolean()).isTrue();
        assertThat(cluster.path("ready").asBoolean()).isTrue();
        assertThat(cluster.at("/mesh/whole").asBoolean()).isTrue();
        assertThat(cluster.at("/mesh/summary").asText()).isEqualTo("One node: the setting 'peers' names no other.");
        assertThat(cluster.at("/nodes/0/name").asText()).isEqualTo("steered");
        assertThat(cluster.path("peers")).isEmpty();
    }

    @Test
    void a_complete_cluster_is_reported_with_its_nodes_their_ages_and_the_traffic() {
        node.cluster = ClusterReports.whole();

        JsonNode cluster = node.json("/api/v1/cluster");

        assertThat(cluster.path("node").asText()).isEqualTo("a");
        assertThat(cluster.path("alone").asBoolean()).isFalse();
        assertThat(cluster.at("/mesh/whole").asBoolean()).isTrue();
        assertThat(cluster.at("/mesh/summary").asText()).isEqualTo("This node and 2 others reach each other.");
        assertThat(cluster.path("nodes")).hasSize(3);
        assertThat(cluster.at("/nodes/0/self").asBoolean()).isTrue();
        assertThat(cluster.at("/nodes/1")).isEqualTo(JsonText.read("""
                                {"name": "b", "incarnation": 2000, "self": false, "vouchedMillisAgo": 412, "seq": 77,
                                 "behind": 0, "homes": 16, "hidden": 0, "preserved": false}"""));
        assertThat(cluster.at("/peers/1")).isEqualTo(JsonText.read("""
                                {"address": "http://b:1", "node": "b", "release": 7, "link": "UP", "detail": null,
                                 "cause": null, "calling": false,
                                 "entries": ["dns:rollcall:1"], "queued": 2,
                                 "digest": {"millisAgo": 3000, "result": "equal"},
                                 "traffic": {"summary": {"messages": 100, "bytesSent": 4000, "bytesReceived": 800,
                                                         "failures": 1}}}"""));
        assertThat(cluster.at("/configuration/setBy").asText()).isEqualTo("flag --peers");
        assertThat(cluster.at("/counters/takeovers").asInt()).isEqualTo(3);
    }

    @Test
    void each_missing_link_is_reported_with_the_configuration_to_check() {
        node.cluster = ClusterReports.broken();

        JsonNode cluster = node.json("/api/v1/cluster");

        assertThat(cluster.at("/mesh/whole").asBoolean()).isFalse();
        assertThat(cluster.at("/mesh/summary").asText())
                .isEqualTo("4 links are missing: dns:e:1, http://b:1, http://c:1, http://d:1.");
        assertThat(cluster.at("/mesh").findValuesAsText("why"))
                .containsExactly(
                        "it leads to no peer: no address of e was found",
                        "it does not respond: connection refused",
                        "it responds, but sends no requests to this node",
                        "this node has not called it yet");
        assertThat(cluster.at("/mesh").findValuesAsText("look"))
                .containsExactly(
                        "the setting 'peers' of node a (file /etc/rollcall.yaml), entry dns:e:1",
                        "the process and the log of node b, and the network to it",
                        "the setting 'peers' of node c, which must name node a, and the firewall between them",
                        "the setting 'peers' of node a (file /etc/rollcall.yaml), entry http://d:1");
        assertThat(cluster.at("/nodes/2/vouchedMillisAgo").isNull()).isTrue();
        assertThat(cluster.at("/tls/ends").asText()).isEqualTo("2026-03-12");
        assertThat(cluster.at("/warnings/0").asText()).contains("in 11 days");
    }

    @Test
    void a_node_that_has_stepped_back_reports_it() {
        node.cluster = new ClusterReport(
                new ClusterView(new NodeId("a", 1), false, "a younger a runs", true, List.of(), List.of(), Map.of()),
                List.of(ClusterReports.fixed("http://b:1")),
                "flag --peers",
                EurekaReport.NONE,
                TlsReport.NONE,
                List.of(),
                List.of());

        JsonNode cluster = node.json("/api/v1/cluster");

        assertThat(cluster.path("fenced").asBoolean()).isTrue();
        assertThat(cluster.at("/mesh/summary").asText()).isEqualTo("This node takes no writes: a younger a runs.");
    }

    @ParameterizedTest
    @EnumSource(value = NotReadyReason.Cause.class, mode = EnumSource.Mode.EXCLUDE, names = "STALE_PERSISTENT_ENTRIES")
    void the_field_ready_agrees_with_the_readiness_probe(NotReadyReason.Cause cause) {
        node.state.notReady(cause, "a part waits");

        JsonNode cluster = node.json("/api/v1/cluster");

        node.get("/health/ready").expect(503);
        assertThat(cluster.path("ready").asBoolean(true)).isFalse();
        assertThat(cluster.path("notReadyBecause").asText()).isEqualTo("a part waits");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "true|the setting 'cluster-secret-file' of both nodes: the files must be equal",
                "false|the settings 'peers' and 'cluster-secret-file' of the node at URL"
            })
    void a_link_names_the_setting_that_its_cause_points_to(boolean hasSecret, String hint, @TempDir Path folder)
            throws IOException {
        String own = "cluster-secret-file=" + Files.writeString(folder.resolve("own"), "a".repeat(32));
        String other = "cluster-secret-file=" + Files.writeString(folder.resolve("other"), "b".repeat(32));
        try (LocalNode b = hasSecret ? new LocalNode(other) : new LocalNode();
                LocalNode a = new LocalNode("name=a", "peers=" + b.url(), own)) {
            a.time.passUntil(
                    "the link has the hint",
                    () -> a.json("/api/v1/cluster")
                            .at("/mesh/missing/0/look")
                            .asText()
                            .equals(hint.replace("URL", b.url())));
        }
    }

    @Test
    void a_link_to_a_node_that_has_given_up_its_name_points_to_that_name(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2)) {
            cluster.member("b").set("peers=").start().fence();
            LocalNode a = cluster.member("a").start();
            a.time.passUntil(
                    "the link has the hint",
                    () -> a.json("/api/v1/cluster")
                            .at("/mesh/missing/0/look")
                            .asText()
                            .startsWith("the setting 'name' of "));
        }
    }
}
