package io.rollcall.server.conformance.guides;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Secures a running cluster with the steps of the security page, and undoes them, while clients renew and read. None
 * of their requests may fail.
 */
@Tag("system")
class SecuredMoveIT {
    private static final int CLIENTS = 20;

    private final Path folder;

    @AutoClose
    private final ProcessCluster cluster;

    SecuredMoveIT(@TempDir Path folder) {
        this.folder = folder;
        cluster = new ProcessCluster(folder).persistent();
    }

    /** Reads the lines {@code key: value} of a step of the page. */
    private Map<String, String> step(String name) {
        List<Integer> ports = cluster.nodes.stream().map(RollcallProcess::port).toList();
        Map<String, String> lines = new LinkedHashMap<>();
        for (String line : SecurityGuideIT.GUIDE.block(name).lines()) {
            String[] parts = SecurityGuideIT.placed(line, ports).split(": ", 2);
            lines.put(parts[0], parts[1]);
        }
        return lines;
    }

    private static Map<String, String> merged(Map<String, String> settings, Map<String, String> changes) {
        Map<String, String> merged = new LinkedHashMap<>(settings);
        merged.putAll(changes);
        return merged;
    }

    /** Writes the configuration file of all nodes. */
    private void configure(Map<String, String> settings) throws IOException {
        Files.write(
                folder.resolve("rollcall.yaml"),
                settings.entrySet().stream()
                        .map(line -> line.getKey() + ": " + line.getValue())
                        .toList());
    }

    private void roll(Map<String, String> settings, Traffic traffic) throws IOException {
        configure(settings);
        cluster.roll();
        traffic.assertNoErrors(cluster::output);
    }

    /** Gives the clients other URLs and credentials, as soon as the nodes accept them. */
    private void callAs(String scheme, HttpClient client, String credentials, Traffic traffic) {
        for (RollcallProcess node : cluster.nodes) {
            SecuredNode caller = new SecuredNode(scheme + "://" + node.address(), client, credentials);
            caller.awaitStatus(200, "/eureka/apps");
            node.callAs(caller);
        }
        traffic.assertNoErrors(cluster::output);
    }

    /** Runs a command on the access file of the first node, and copies that to the others. */
    private String access(String words) throws IOException {
        Path file = folder.resolve("a/access");
        String output =
                RollcallProcess.run(Stream.concat(Stream.of(words.split(" ", -1)), Stream.of("--file", file.toString()))
                        .toArray(String[]::new));
        for (RollcallProcess node : cluster.without(cluster.a)) {
            Path copy = Files.copy(file, folder.resolve("copy"));
            Files.move(copy, folder.resolve(node + "/access"), StandardCopyOption.ATOMIC_MOVE);
        }
        return output;
    }

    private String newSecret() throws IOException {
        return "clients:"
                + SecuredSetup.secrets(access("access add clients register=*")).get(0);
    }

    /** Gives each node a folder with its keys and an access file, and returns a client that trusts the nodes. */
    private HttpClient prepare() throws IOException {
        SecuredSetup setup = SecuredSetup.create(folder, cluster);
        for (RollcallProcess node : cluster.nodes) {
            Path own = Files.move(setup.folder().resolve(node.name()), folder.resolve(node.name()));
            node.in(own).without("bind", "peers").with("config=" + folder.resolve("rollcall.yaml"));
        }
        return setup.client();
    }

    private static Set<String> withEntry(Set<String> ids) {
        return Stream.concat(ids.stream(), Stream.of("entry")).collect(Collectors.toSet());
    }

    @Test
    void no_request_fails_while_a_cluster_is_secured_and_opened_again() throws IOException {
        HttpClient client = prepare();
        String peers = cluster.nodes.stream().map(RollcallProcess::url).collect(Collectors.joining(","));
        Map<String, String> open = Map.of("bind", "0.0.0.0", "insecure", "true", "peers", peers);
        Map<String, String> second = merged(open, step("step-2"));
        Map<String, String> third = merged(second, step("step-3"));
        Map<String, String> secured = new LinkedHashMap<>(third);
        secured.keySet().removeAll(step("step-4").keySet());
        configure(open);
        cluster.start();
        new LedgerEntry("entry", 1).awaitPut(cluster.a);
        LedgerEntry.awaitEqual(cluster.nodes);

        try (Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                Watch watch = Watch.ofEveryList(cluster.nodes, withEntry(traffic.ids()))) {
            roll(second, traffic);
            String old = newSecret();
            callAs("https", client, old, traffic);
            roll(third, traffic);
            roll(secured, traffic);
            ShowsInstances.at("http://" + cluster.a.address())
                    .get("/eureka/apps")
                    .expect(403);
            new SecuredNode("https://" + cluster.b.address(), client, "")
                    .get("/eureka/apps")
                    .expect(401);

            callAs("https", client, newSecret(), traffic);
            access("access remove clients --old");
            for (RollcallProcess node : cluster.nodes) {
                new SecuredNode("https://" + node.address(), client, old).awaitStatus(401, "/eureka/apps");
            }

            roll(third, traffic);
            roll(second, traffic);
            callAs("http", client, "", traffic);
            roll(open, traffic);
            watch.assertNothingLost(cluster::output);
        }
    }
}
