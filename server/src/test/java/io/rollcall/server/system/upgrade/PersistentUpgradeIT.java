package io.rollcall.server.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.PersistentWriters;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.SteadyClients;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A rolling upgrade of the members of a Raft group from the release that {@code released.jar} names, and a rollback. Members
 * of the first release speak gRPC; those of the second one send no checksums and no identity.
 */
@Tag("system")
class PersistentUpgradeIT {
    private static final Logger log = LoggerFactory.getLogger(PersistentUpgradeIT.class);
    private static final int NODES = 3;

    @TempDir
    Path folder = Path.of(".");

    private final List<String[]> settings = new ArrayList<>();
    private final List<ShowsInstances> sites = new ArrayList<>();
    private final List<RollcallProcess> nodes = new ArrayList<>();

    private void configure(boolean tls) {
        List<Integer> ports = Ports.free(2 * NODES);
        String secret = RollcallProcess.secretFile(folder).toString();
        String peers = ports.stream()
                .limit(NODES)
                .map(port -> "http://127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        String members = IntStream.range(0, NODES)
                .mapToObj(i -> "n" + i + "@127.0.0.1:" + ports.get(NODES + i))
                .collect(Collectors.joining(","));
        List<String> security = tls ? certificates() : List.of();
        for (int i = 0; i < NODES; i++) {
            List<String> node = new ArrayList<>(List.of(
                    "name=n" + i,
                    "port=" + ports.get(i),
                    "peers=" + peers,
                    "cluster-secret-file=" + secret,
                    "data-dir=" + folder.resolve("data-" + i),
                    "raft.members=" + members,
                    // On a busy machine, the default leads to needless elections.
                    "raft.election-timeout=1s"));
            node.addAll(security);
            settings.add(node.toArray(String[]::new));
            sites.add(ShowsInstances.at("http://127.0.0.1:" + ports.get(i)));
        }
    }

    /** One certificate for all members, which all have the host 127.0.0.1. */
    private List<String> certificates() {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity member = authority.issue("member");
        return List.of(
                "raft.tls-key-file=" + member.key(),
                "raft.tls-certificates-file=" + member.certificate(),
                "raft.tls-trusted-file=" + authority.certificate());
    }

    private void restart(int i, boolean released) {
        assertThat(nodes.get(i).stop()).isZero();
        nodes.set(i, start(i, released));
        Eventually.until("the next node is ready", sites.get(i)::isReady);
    }

    private RollcallProcess start(int i, boolean released) {
        return released ? RollcallProcess.startReleased(settings.get(i)) : RollcallProcess.start(settings.get(i));
    }

    /** All at once: the group takes a member that starts late for one that lost its data. */
    private void startAll(boolean released) {
        nodes.clear();
        List<CompletableFuture<RollcallProcess>> starting = IntStream.range(0, NODES)
                .mapToObj(
                        i -> CompletableFuture.supplyAsync(() -> start(i, released), task -> new Thread(task).start()))
                .toList();
        starting.forEach(node -> nodes.add(node.join()));
        sites.forEach(site -> Eventually.until(
                "all are members",
                () -> site.read("/api/v1/raft").path("members").size() == NODES));
    }

    private void lead(int i) {
        Eventually.until("n" + i + " leads", () -> {
            String leader = sites.get(0).read("/api/v1/raft").path("leader").asText("");
            if (leader.startsWith("n") && !leader.equals("n" + i)) {
                int at = Integer.parseInt(leader.substring(1));
                sites.get(at).status("POST", "/api/v1/raft/leader?name=n" + i, "");
            }
            return leader.equals("n" + i);
        });
    }

    private void awaitAll(Set<String> ids) {
        for (ShowsInstances site : sites) {
            Eventually.until("all acknowledged entries at " + site.url(), () -> site.instances()
                    .filter(shown -> shown.containsAll(ids))
                    .isPresent());
        }
    }

    /** Returns the names of the node's threads. */
    private String threads(int i) {
        RollcallProcess node = nodes.get(i);
        int before = node.output().length();
        node.process().signal("QUIT");
        Eventually.until(() -> node.output().indexOf("JNI global refs", before) > 0);
        return node.output()
                .substring(before)
                .lines()
                .filter(line -> line.startsWith("\""))
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest(name = "with TLS: {0}")
    @ValueSource(booleans = {false, true})
    void an_upgrade_and_a_step_back_lose_no_acknowledged_write(boolean tls) {
        configure(tls);
        try {
            startAll(true);
            try (PersistentWriters writers = new PersistentWriters(sites)) {
                writers.awaitMore();
                writers.longestPause();
                for (int i = 0; i < NODES; i++) {
                    restart(i, false);
                    writers.awaitMore();
                    log.info("TLS {}, n{} upgraded: at most {} without a write", tls, i, writers.longestPause());
                    lead(i == 0 ? 0 : NODES - 1); // a leader of each release in a mixed group
                    writers.awaitMore();
                    log.info("TLS {}, another leader: at most {} without a write", tls, writers.longestPause());
                }
                awaitAll(writers.acknowledged());
                // The leader greets members that spoke gRPC every ten seconds.
                Eventually.asserted(() -> assertThat(threads(NODES - 1)).contains("raft-to-n0", "raft-to-n1"));

                restart(0, true);
                writers.awaitMore();
                log.info("TLS {}, n0 one step back: at most {} without a write", tls, writers.longestPause());
                lead(0);
                writers.awaitMore();
                awaitAll(writers.acknowledged());
            }
        } catch (AssertionError | RuntimeException failed) {
            nodes.forEach(node -> log.error("{}", node.output()));
            throw failed;
        } finally {
            nodes.forEach(RollcallProcess::close);
        }
    }

    @Test
    void both_kinds_of_writes_go_on_during_an_upgrade_and_a_rollback_and_the_old_data_opens() {
        configure(false);
        try {
            startAll(true);
            sites.forEach(site -> Eventually.until(site::isReady));
            String identity;
            Set<String> acknowledged;
            try (SteadyClients clients = new SteadyClients(6, sites);
                    PersistentWriters writers = new PersistentWriters(sites)) {
                replaceAll(false, clients, writers);
                identity = awaitEqualEntries();
                replaceAll(true, clients, writers);
                acknowledged = writers.acknowledged();
            }

            // The last snapshots and log entries are those of the old release.
            snapshotAll();
            nodes.forEach(node -> assertThat(node.stop()).isZero());
            startAll(false);
            awaitAll(acknowledged);
            assertThat(awaitEqualEntries())
                    .as("the old release keeps the identity")
                    .isEqualTo(identity);
        } catch (AssertionError | RuntimeException failed) {
            nodes.forEach(node -> log.error("{}", node.output()));
            throw failed;
        } finally {
            nodes.forEach(RollcallProcess::close);
        }
    }

    /** Each node starts from a snapshot and a log of the other release, and leads once. */
    private void replaceAll(boolean released, SteadyClients clients, PersistentWriters writers) {
        writers.awaitMore();
        snapshotAll();
        for (int i = 0; i < NODES; i++) {
            writers.awaitMore();
            restart(i, released);
            writers.awaitMore();
            lead(i);
            writers.awaitMore();
            FleetInstance added = FleetInstance.of("ephemeral-" + released + "-" + i, Duration.ofMinutes(10));
            assertThat(added.register(sites.get(i))).isEqualTo(204);
            awaitAll(Set.of(added.id()));
            awaitAll(writers.acknowledged());
            clients.assertNoErrors(() -> "after the restart of a node");
        }
    }

    private void snapshotAll() {
        sites.forEach(
                site -> Eventually.until("a snapshot", () -> site.status("POST", "/api/v1/raft/snapshot", "") == 200));
    }

    /** Waits until each member has found its checksum at all others, and returns the identity of their group. */
    private String awaitEqualEntries() {
        Set<String> identities = new HashSet<>();
        for (ShowsInstances site : sites) {
            Eventually.asserted(() -> {
                JsonNode raft = site.read("/api/v1/raft");
                assertThat(raft.findValuesAsText("comparison")).containsExactly("SAME", "SAME", "SAME");
                assertThat(raft.path("group").asText()).hasSize(16);
                identities.add(raft.path("group").asText());
            });
        }
        assertThat(identities).hasSize(1);
        return identities.iterator().next();
    }
}
