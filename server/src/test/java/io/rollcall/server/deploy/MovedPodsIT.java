package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes as the Kubernetes manifests and their guide start them: secured, and known to each other by the names of
 * their pods. A pod that restarts has another address.
 */
@Tag("system")
@LongRun
class MovedPodsIT {

    @TempDir
    Path folder = Path.of(".");

    private final int port = Ports.free();
    private final List<Pod> pods = new ArrayList<>();
    /** The DNS name of each pod. */
    private final Map<String, String> dns = new LinkedHashMap<>();

    private int addresses;

    @BeforeEach
    void create() throws Exception {
        Map<String, List<String>> planned = Manifests.plannedNodes();
        SecuredSetup setup = SecuredSetup.create(
                folder,
                planned.keySet().stream()
                        .map(name -> name + "=" + String.join(",", planned.get(name)) + ":" + port)
                        .toList());
        Shell shell = new Shell(setup.folder(), "-Djdk.net.hosts.file=" + folder.resolve("hosts"));
        shell.environment.put("ROLLCALL_DATA_DIR", folder.resolve("data").toString());
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TrustedFile.open(setup.trusted()).context(certificate -> true))
                .build();
        for (String name : planned.keySet()) {
            pods.add(new Pod(name, shell, port, client, setup.operator()));
            dns.put(name, planned.get(name).get(0));
        }
    }

    @AfterEach
    void stop() {
        pods.forEach(Pod::close);
    }

    /** Starts pods at addresses that none had before, after DNS has them. */
    private void start(List<Pod> started) throws IOException {
        for (Pod pod : started) {
            // The port makes the addresses differ from those of tests that run at the same time.
            pod.address = "127." + port / 256 + "." + port % 256 + "." + ++addresses;
        }
        String hosts = pods.stream()
                .map(pod -> pod.address + " " + dns.get(pod.name) + "\n")
                .collect(Collectors.joining());
        Path changed = Files.writeString(folder.resolve("hosts.new"), hosts);
        Files.move(changed, folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
        started.forEach(Pod::start);
        started.forEach(Pod::awaitReady);
    }

    private static int read(Pod at) {
        return at.node()
                .read("/eureka/apps/LEDGER/entry")
                .at("/instance/metadata/number")
                .asInt();
    }

    private Optional<Pod> leader() {
        String leader = pods.get(0).node().read("/api/v1/raft").path("leader").asText();
        return pods.stream().filter(pod -> pod.name.equals(leader)).findFirst();
    }

    private void awaitWhole() {
        Eventually.until(
                "all nodes reach each other",
                () -> pods.stream().allMatch(pod -> {
                    JsonNode raft = pod.node().read("/api/v1/raft");
                    return pod.node().cluster().at("/mesh/whole").asBoolean()
                            && raft.path("members").size() == pods.size()
                            && raft.path("leader").isTextual();
                }));
    }

    @Test
    void nodes_that_return_with_other_addresses_are_the_same_members_and_have_all_entries() throws Exception {
        start(pods);
        new LedgerEntry("entry", 1).awaitPut(pods.get(0).node());

        Pod moved = Eventually.present("a leader", this::leader);
        Pod other = pods.get((pods.indexOf(moved) + 1) % pods.size());
        assertThat(moved.stop()).as(moved.output()).isZero();
        new LedgerEntry("entry", 2).awaitPut(other.node());
        start(List.of(moved));
        assertThat(read(moved)).as(moved.output()).isEqualTo(2);
        awaitWhole();

        pods.forEach(Pod::close);
        start(pods);
        awaitWhole();
        new LedgerEntry("entry", 3).awaitPut(moved.node());
        Eventually.until("the write arrives", () -> read(other) == 3);
    }
}
