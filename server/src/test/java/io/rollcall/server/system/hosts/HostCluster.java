package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three secured nodes with DNS names, as {@code rollcall init} sets them up. Each node runs on a host with the same
 * name.
 */
final class HostCluster implements AutoCloseable {
    static final int NACOS_PORT = 8_848;

    final HostNetwork network;
    final SecuredSetup setup;
    final RollcallProcess a;
    final RollcallProcess b;
    final RollcallProcess c;
    final List<RollcallProcess> nodes;

    private final Path credentials;
    private int writes;

    /** Creates the hosts and the files. The processes start with {@link #start}. */
    HostCluster(Path folder) throws IOException {
        network = new HostNetwork(folder);
        setup = SecuredSetup.create(
                folder,
                Stream.of("a", "b", "c")
                        .map(name -> name + "=" + HostNetwork.dnsName(name))
                        .toList());
        credentials = Files.writeString(folder.resolve("operator"), setup.operator());
        HttpClient client = setup.client();
        a = create("a", client);
        b = create("b", client);
        c = create("c", client);
        nodes = List.of(a, b, c);
    }

    private RollcallProcess create(String name, HttpClient client) throws IOException {
        RollcallProcess node = new RollcallProcess(name, HostNetwork.dnsName(name), HostNetwork.HTTP_PORT)
                .in(setup.folder().resolve(name))
                .without("bind", "port")
                .with("config=rollcall.yaml", "nacos.port=" + NACOS_PORT)
                // The defaults are too short for a busy machine.
                .with("sync.timeout=1m", "raft.election-timeout=1s");
        node.launchWith(network.add(name).launcher());
        node.callAs(new SecuredNode(
                "https://127.0.0.1:" + network.forwardTo(name, HostNetwork.HTTP_PORT), client, setup.operator()));
        return node;
    }

    void start() {
        nodes.forEach(RollcallProcess::start);
        nodes.forEach(RollcallProcess::awaitReady);
        awaitWhole();
    }

    /** Waits until all nodes are ready, reach each other, and take persistent writes. */
    void awaitWhole() {
        Eventually.asserted(() -> nodes.forEach(node -> {
            JsonNode report = node.cluster();
            assertThat(node.isReady()
                            && report.at("/mesh/whole").asBoolean()
                            && report.path("nodes").size() == nodes.size())
                    .as("%s reports %s", node, report)
                    .isTrue();
        }));
        awaitPersistentWrites(nodes);
    }

    /** Waits until each of these nodes has taken a persistent write, and all of them list the last one. */
    void awaitPersistentWrites(List<RollcallProcess> at) {
        for (RollcallProcess node : at) {
            writes++;
            new LedgerEntry("entry", writes).awaitPut(node);
        }
        LedgerEntry.awaitEqual(at);
    }

    RollcallProcess awaitLeader() {
        return awaitOnly("one leader", node -> node.raft().path("role").asText().equals("LEADER"));
    }

    void makeLeader(RollcallProcess node) {
        Eventually.until(node + " leads", () -> node.status("POST", "/api/v1/raft/leader?name=" + node, "") == 200);
    }

    /** Waits until this gauge is above 0 at exactly one node, and returns that node. */
    RollcallProcess awaitNodeWith(String gauge) {
        Pattern positive = Pattern.compile("(?m)^" + gauge + "(\\{.*})? [1-9]");
        return awaitOnly(
                "one node with " + gauge,
                node -> positive.matcher(node.get("/metrics").expect(200).text())
                        .find());
    }

    private RollcallProcess awaitOnly(String what, Predicate<RollcallProcess> condition) {
        return Eventually.present(
                what,
                () -> Optional.of(nodes.stream().filter(condition).toList())
                        .filter(found -> found.size() == 1)
                        .map(found -> found.get(0)));
    }

    List<RollcallProcess> without(RollcallProcess node) {
        return nodes.stream().filter(other -> other != node).toList();
    }

    /** Drops all packets between a node and its peers. Clients still reach the node. */
    void cutOff(RollcallProcess node) {
        without(node).forEach(peer -> network.dropBothWays(node.name(), peer.name(), ""));
    }

    /** Drops the peers' packets to one port of a node. The node's own connections still work. */
    void closeToPeers(RollcallProcess node, int port) {
        without(node).forEach(peer -> network.drop(peer.name(), node.name(), "tcp dport " + port));
    }

    /** Returns the URLs of all nodes by their DNS names, with commas between. */
    String urls(int port) {
        return nodes.stream()
                .map(node -> "https://" + HostNetwork.dnsName(node.name()) + ":" + port)
                .collect(Collectors.joining(","));
    }

    /** Repeats {@code rollcall doctor --at} until its output matches the pattern. */
    void awaitDoctorSays(String regex) {
        awaitDoctor((status, output) -> assertThat(output).containsPattern(regex));
    }

    /** Like {@link #awaitDoctorSays}, but the output must not claim that the other nodes refuse persistent writes. */
    void awaitDoctorBlamesOnly(RollcallProcess faulty, String regex) {
        awaitDoctor((status, output) -> assertThat(output)
                .containsPattern(regex)
                .doesNotContainPattern(
                        "(?i)no leader reaches a majority|Node [^" + faulty + "] cannot (change|store)"));
    }

    void awaitDoctorFindsNoProblem() {
        awaitDoctor((status, output) -> assertThat(status).as(output).isZero());
    }

    private void awaitDoctor(BiConsumer<Integer, String> assertion) {
        List<String> launcher = network.host(HostNetwork.DESK)
                .launcher("ROLLCALL_TRUSTED_FILE=" + setup.trusted(), "ROLLCALL_CREDENTIALS_FILE=" + credentials);
        List<String> words = List.of("doctor", "--at", urls(HostNetwork.HTTP_PORT));
        Eventually.asserted(() -> {
            TestProcess doctor = RollcallJar.CURRENT.start(setup.folder(), launcher, List.of(), words);
            int status = doctor.awaitEnd(Eventually.PATIENCE);
            System.out.println(doctor.output().replaceAll("(?m)^", "doctor | "));
            assertion.accept(status, doctor.output());
        });
    }

    @Override
    public void close() {
        try (network) {
            nodes.forEach(RollcallProcess::close);
        }
    }
}
