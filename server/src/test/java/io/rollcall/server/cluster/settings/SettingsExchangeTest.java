package io.rollcall.server.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.http.AccessList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsExchangeTest {
    private static final String GAUGE = "registry_settings_not_in_effect{cause=\"differs\"} ";

    @AutoClose
    private final VirtualCluster cluster;

    private final Path folder;

    SettingsExchangeTest(@TempDir Path folder) {
        this.folder = folder;
        cluster = new VirtualCluster(folder, 3);
    }

    private void assertDifferencesAtEachNode(int count) {
        cluster.time.pass(Duration.ofSeconds(15));
        assertThat(cluster.nodes())
                .allSatisfy(
                        node -> assertThat(node.get("/metrics").text().lines().filter(line -> line.startsWith(GAUGE)))
                                .as("%s", node.node.notInEffect(any -> true))
                                .containsExactly(GAUGE + count + ".0"));
    }

    @Test
    void each_node_reports_a_difference_until_a_restart_has_removed_it() {
        cluster.member("c").set("maintenance.delay=5s");
        cluster.start();
        assertDifferencesAtEachNode(1);

        String sentence =
                "The setting 'maintenance.delay' differs between nodes a and c. Node a has '70s', b has '70s', c has '5s'.";
        assertThat(cluster.node("b").json("/page/findings").findValuesAsText("what"))
                .contains(sentence);
        assertThat(CommandRun.at(cluster.node("b"), "doctor").expect(0).out()).contains("note    " + sentence);
        String twoNodes = cluster.node("b").url() + "," + cluster.node("c").url();
        assertThat(CommandRun.of("doctor", "--at", twoNodes).expect(0).out())
                .containsOnlyOnce("'maintenance.delay' differs");

        cluster.member("c").stop();
        cluster.member("c").unset("maintenance.delay");
        cluster.start();
        assertDifferencesAtEachNode(0);
    }

    @Test
    void a_stopped_node_does_not_count() {
        cluster.member("c").set("fallback=dev=prod");
        cluster.start();
        assertDifferencesAtEachNode(1);

        cluster.member("c").kill();

        assertDifferencesAtEachNode(0);
    }

    @Test
    void one_direction_of_a_link_informs_both_nodes() {
        cluster.start();
        cluster.member("c").stop();
        cluster.blockCalls(cluster.member("a"), cluster.member("c"));
        cluster.member("c").set("limits.instances=5").start();

        assertDifferencesAtEachNode(1);
    }

    @Test
    void a_lost_question_is_repeated() {
        cluster.member("c").set("limits.instances=5");
        List<PeerRequest.Kind> lost = new CopyOnWriteArrayList<>();
        cluster.observeRequests((kind, request) -> {
            if (new String(request, StandardCharsets.ISO_8859_1).contains("settings ") && lost.add(kind)) {
                cluster.members().forEach(cluster::isolate);
            }
        });
        cluster.members().forEach(VirtualNode::start);
        cluster.time.passUntil("a node asks", () -> !lost.isEmpty());
        cluster.observeRequests((kind, request) -> {});
        cluster.heal();

        assertDifferencesAtEachNode(1);
    }

    @Test
    void a_difference_in_a_secret_is_found_and_not_shown() {
        cluster.set("health.checks=DB: http header=X-Key:first-secret");
        cluster.member("c").set("health.checks=DB: http header=X-Key:second-secret");
        cluster.start();
        assertDifferencesAtEachNode(1);

        assertThat(cluster.node("a").get("/api/v1/cluster").text())
                .contains("The difference is in a secret.")
                .doesNotContain("first-secret", "second-secret");
    }

    @Test
    void a_changed_access_file_is_found_and_a_reader_of_one_namespace_sees_no_values() throws IOException {
        List<AccessList> lists = new ArrayList<>();
        for (VirtualNode member : cluster.members()) {
            AccessList list = new AccessList(Files.createDirectory(folder.resolve("access-" + lists.size())))
                    .add("team", "read")
                    .add("former", "admin");
            member.set("access.file=" + list.path());
            lists.add(list);
        }
        cluster.member("c").set("addresses.allow=hidden=10.0.0.0/8");
        cluster.start().time.pass(Duration.ofSeconds(5));
        lists.get(1).remove("former");
        cluster.time.pass(Duration.ofSeconds(5));

        assertThat(cluster.node("a")
                        .get("/api/v1/cluster", "Authorization", AccessList.basic("team"))
                        .text())
                .contains(
                        "The access files of nodes a and b differ",
                        "'addresses.allow' differs",
                        "\"sharedSettings\":{}")
                .doesNotContain("10.0.0.0");
    }
}
