package io.rollcall.server.registry.restart;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.api.DrainDocument;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What drains and the list of callers say about the clients of a node's last run. */
@Tag("system")
class EarlierClientsTest {
    private static final String GAP = "Node b has started recently, so clients that have not asked since are missing.";

    @TempDir
    Path folder = Path.of(".");

    private static long drainWaitMillis(LocalNode node) {
        var report = node.drains.begin(Namespace.PUBLIC, Set.of(), 0, ofSeconds(1));
        node.time.passUntil(report::isDone);
        return DrainDocument.of(report.join()).slowestPollMillis();
    }

    private static List<String> gaps(LocalNode node) {
        return node.json("/api/v1/applications/SHOP/callers")
                .path("gaps")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private LocalNode restarted(String settings, boolean isPolled) {
        LocalNode.Setup setup =
                LocalNode.with(Stream.concat(Stream.of("name=b", "data-dir=" + folder), Stream.of(settings.split(" ")))
                        .toArray(String[]::new));
        try (LocalNode first = setup.start()) {
            first.pass(ofSeconds(2));
            if (isPolled) {
                first.get("/eureka/apps").expect(200);
            }
        }
        return setup.start();
    }

    @ParameterizedTest
    @CsvSource({"remember=true, 30", "dns.port=0, 30", "dns.port=0 dns.ttl=5m, 300", "dns.port=0 remember=false, 30"})
    void a_restarted_node_assumes_clients_while_its_earlier_answers_last(String settings, int seconds) {
        try (LocalNode node = restarted(settings + " maintenance.delay=30s", true)) {
            assertThat(drainWaitMillis(node)).isEqualTo(seconds * 1_000L);
            node.pass(ofSeconds(seconds - 2));
            assertThat(drainWaitMillis(node)).isEqualTo(seconds * 1_000L);
            node.pass(ofSeconds(2));
            assertThat(drainWaitMillis(node)).isZero();

            node.pass(ofSeconds(298));
            assertThat(gaps(node)).containsExactly(GAP);
            node.pass(ofSeconds(2));
            assertThat(gaps(node)).isEmpty();
        }
    }

    @Test
    void the_commands_name_the_wait_and_the_gap() {
        try (LocalNode node = restarted("remember=true", true)) {
            node.register("SHOP", "a");

            assertThat(CommandRun.at(node, "drain", "shop", "a").out()).contains("Wait another 70 s");
            assertThat(CommandRun.at(node, "callers", "shop").out().lines())
                    .containsExactly("No known client asks for SHOP by name.", GAP);
        }
    }

    @Test
    void a_restarted_node_assumes_no_poller_if_it_had_none() {
        try (LocalNode node = restarted("remember=true", false)) {
            assertThat(drainWaitMillis(node)).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"'NONE\nof a later release', 0", "'', 70000", "NON, 70000"})
    void only_the_first_line_of_the_file_counts_and_a_damaged_one_means_pollers(String text, long millis)
            throws IOException {
        restarted("remember=true", false).close();
        Files.writeString(folder.resolve("b+pollers"), text);

        try (LocalNode node =
                LocalNode.with("name=b", "data-dir=" + folder, "remember=true").start()) {
            assertThat(drainWaitMillis(node)).isEqualTo(millis);
        }
    }

    @Test
    void a_file_that_cannot_be_written_is_reported() throws IOException {
        Files.createDirectories(folder.resolve("b+pollers/in-the-way"));

        try (LocalNode node =
                LocalNode.with("name=b", "data-dir=" + folder, "remember=true").start()) {
            node.pass(ofSeconds(2));
            assertThat(node.node.unsavedFiles().all())
                    .singleElement()
                    .asString()
                    .contains("b+pollers");
        }
    }

    @Test
    void the_pollers_of_a_node_count_for_as_long_as_it_refuses_reads() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            LocalNode a = cluster.node("a");
            assertThat(drainWaitMillis(a)).isZero();
            assertThat(gaps(a)).isEmpty();

            cluster.node("b").get("/eureka/apps").expect(200);
            cluster.time.pass(ofSeconds(2));
            cluster.node("b").state.mayBeRead(false);
            cluster.time.pass(ofMinutes(6));

            assertThat(drainWaitMillis(a)).isEqualTo(70_000);
            assertThat(gaps(a)).containsExactly(GAP);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, 70000", "true, true, 70000", "false, false, 70000",
        "true, false, 0", "true, true, 0", "false, false, 0"
    })
    void a_running_node_reports_pollers_of_a_peer_that_restarts_only_if_it_had_some(
            boolean remembers, boolean losesDisk, long millis) throws IOException {
        try (VirtualCluster cluster =
                new VirtualCluster(folder, 2).set("remember=" + remembers).start()) {
            LocalNode a = cluster.node("a");
            cluster.time.pass(ofMinutes(6));
            assertThat(drainWaitMillis(a)).isZero();

            if (millis > 0) {
                cluster.node("b").get("/eureka/apps").expect(200);
            }
            cluster.member("b").stop();
            cluster.time.pass(ofSeconds(30));
            assertThat(drainWaitMillis(a)).isBetween(millis / 2, millis);
            if (losesDisk) {
                PrivateFile.delete(folder.resolve("b"));
            }
            cluster.start();

            assertThat(drainWaitMillis(a)).isEqualTo(millis);
            assertThat(gaps(a)).containsExactly(GAP);
            cluster.time.pass(ofSeconds(71));
            assertThat(drainWaitMillis(a)).isZero();
        }
    }

    @Test
    void a_peer_that_was_cut_off_before_its_death_may_have_had_pollers() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            cluster.time.pass(ofSeconds(10));
            cluster.isolate(cluster.member("b"));
            cluster.time.pass(ofSeconds(20));
            cluster.member("b").stop();
            cluster.heal();
            cluster.time.pass(ofSeconds(20));

            assertThat(drainWaitMillis(cluster.node("a"))).isBetween(50_000L, 70_000L);
        }
    }
}
