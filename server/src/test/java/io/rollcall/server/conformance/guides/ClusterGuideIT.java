package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets up a secured cluster and adds nodes, with the commands of docs/cluster.md and those that {@code init} prints. */
@Tag("system")
class ClusterGuideIT {
    private static final Guide GUIDE = new Guide("docs/cluster.md");

    private static final List<String> FIRST = List.of("a", "b", "c");

    private final Path folder;

    @AutoClose
    private final Shell shell;

    private final int port = Ports.freePair(1_000);
    /** The port makes the addresses differ from those of tests that run at the same time. */
    private final String network = "127." + port / 256 + "." + port % 256 + ".";

    private final Map<String, TestProcess> running = new TreeMap<>();
    /** The lines with which the operator's shell begins. */
    private String variables = "";

    ClusterGuideIT(@TempDir Path folder) {
        this.folder = folder;
        shell = new Shell(folder, "-Drollcall.launcher=rollcall");
        // Several nodes on a busy machine miss heartbeats.
        shell.environment.put("ROLLCALL_RAFT_ELECTION_TIMEOUT", "2s");
    }

    /** Replaces the hosts and ports of the page. */
    private String placed(String text) {
        int raftPort = port + 1_000;
        return text.replace("registry.example.org", "10.0.0.5")
                .replaceAll("(=10\\.0\\.0\\.\\d)", "$1:8761")
                .replaceAll(":([89])761", ":<$1>")
                .replace("<8>", "" + port)
                .replace("<9>", "" + raftPort)
                .replace("10.0.0.", network);
    }

    private String block(String name) {
        return placed(GUIDE.text(name));
    }

    private String run(String script) {
        return shell.run(variables + "\n" + script);
    }

    private static String lines(String printed, String pattern) {
        return printed.lines().filter(line -> line.matches(pattern)).collect(Collectors.joining("\n"));
    }

    private void start(String name) {
        startIn("secured/" + name, name);
    }

    private void startIn(String directory, String name) {
        String command = block("start").replace("cd node", "cd " + directory);
        running.put(name, shell.start(variables + "\n" + command.replace("&& rollcall", "&& exec rollcall")));
    }

    private String host(String name) {
        return network + (5 + name.charAt(0) - 'a');
    }

    private SecuredNode node(String name) throws IOException {
        return new SecuredNode(
                "https://" + host(name) + ":" + port,
                SecuredNode.trusting(folder.resolve("secured/clients")),
                Files.readString(folder.resolve("secured/ops.credentials")).strip());
    }

    private void awaitReady(String name) throws IOException {
        SecuredNode node = node(name);
        Eventually.asserted(() -> assertThat(node.isReady()).as(shell::outputs).isTrue());
    }

    private void replaceSettings(String name, String lines) throws IOException {
        Path file = folder.resolve("secured/" + name + "/rollcall.yaml");
        Files.writeString(file, lines(Files.readString(file), "(?!peers:|raft.members:).*") + "\n" + lines + "\n");
    }

    @Test
    void the_first_procedure_sets_up_three_secured_nodes() throws IOException {
        String printed = run(block("generate"));
        // A directory stands for each machine.
        FIRST.forEach(name -> run("mkdir " + host(name)));
        run(block("copy").replace("scp ", "cp ").replace(":node", "/node"));
        FIRST.forEach(name -> startIn(host(name) + "/node", name));
        List<String> passwords = SecuredSetup.secrets(printed);
        run(block("variables").replace("PASSWORD", passwords.get(0)));
        variables = lines(block("variables"), "export .*");

        for (String name : FIRST) {
            awaitReady(name);
        }
        ShownOutput shown = new ShownOutput(GUIDE.output("verify"));
        // The desk has no settings of a node.
        Eventually.asserted(() -> shown.assertIsIn(run("unset ROLLCALL_RAFT_ELECTION_TIMEOUT; " + block("verify"))));

        String clients = "clients:" + passwords.get(1);
        SecuredNode first = new SecuredNode(node("a").origin(), node("a").client(), clients);
        first.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
        node("c").awaitStatus(200, "/eureka/apps/SHOP/s-1");
        new SecuredNode(first.origin(), first.client(), "").get("/eureka/apps").expect(401);
    }

    @Test
    @LongRun
    void the_fourth_node_gets_all_instances_and_entries_and_takes_writes() throws IOException {
        String first = run(block("generate"));
        run(lines(first, " +\\(umask .*"));
        variables = lines(first, " +export .*");
        FIRST.forEach(this::start);
        for (String name : FIRST) {
            awaitReady(name);
        }
        run("rollcall register db --id before --host 10.0.0.1 --port 5432 --persistent");

        String printed = run(block("init"));
        assertThat(printed).contains(block("settings"), block("join"));
        for (String name : FIRST) {
            replaceSettings(name, block("settings"));
            stop(name);
            start(name);
            awaitReady(name);
        }
        start("d");
        SecuredNode fourth = node("d");
        fourth.awaitStatus(200, "/health/live");
        run(block("join"));
        awaitReady("d");

        assertThat(fourth.read("/api/v1/raft").path("members")).hasSize(4);
        fourth.getJson("/api/v1/instances/DB/before?consistent=true").expect(200);
        run("rollcall register db --id after --host 10.0.0.1 --port 5432 --persistent --at " + fourth.origin());
        SecuredNode old = node("a");
        old.getJson("/api/v1/instances/DB/after?consistent=true").expect(200);
        old.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
        fourth.awaitStatus(200, "/eureka/apps/SHOP/s-1");
        Eventually.until(
                "all nodes reach each other",
                () -> old.cluster().at("/mesh/whole").asBoolean());
        // The desk has no settings of a node.
        run("unset ROLLCALL_RAFT_ELECTION_TIMEOUT; " + block("check"));
        assertThat(running.values().stream().map(TestProcess::output).collect(Collectors.joining()))
                .doesNotContain("ROLLCALL_AT");
    }

    /** Runs the security page's command with the last release, starts its node, and returns the login for clients. */
    private String startReleasedNode() throws IOException {
        String released = "'" + String.join("' '", TestProcess.JAVA) + "' -jar '"
                + RollcallJar.LAST.file().toAbsolutePath() + "'";
        String printed = run(placed(SecurityGuideIT.GUIDE.text("init")).replace("rollcall", released));
        run(lines(printed, " +\\(umask .*"));
        variables = lines(printed, " +export .*");
        // The page's node is not on loopback, so it saves its last list.
        shell.environment.put("ROLLCALL_REMEMBER", "true");
        running.put("a", shell.start("cd secured/a && exec " + released + " --config rollcall.yaml"));
        awaitReady("a");
        return lines(printed, "spring.cloud.rollcall.servers=.*").replaceAll(".*//|@.*", "");
    }

    /** Takes steps 1 to 3. */
    private void startCluster() throws IOException {
        String printed = run(block("grow"));
        assertThat(printed).contains(block("grow-join").lines().toList());
        run(block("grow-files"));
        Files.writeString(
                folder.resolve("secured/a/rollcall.yaml"), lines(printed, "[a-z.-]+: .*"), StandardOpenOption.APPEND);
        stop("a");
        FIRST.forEach(this::start);
    }

    private void stop(String name) {
        assertThat(running.remove(name))
                .satisfies(node -> assertThat(node.stop()).isZero());
    }

    @Test
    void the_single_node_of_the_last_release_grows_to_three_with_its_entries_and_clients() throws IOException {
        String login = startReleasedNode();
        run("rollcall register db --id before --host 10.0.0.1 --port 5432 --persistent");
        // These clients read the CA before the cluster exists.
        SecuredNode first = new SecuredNode(node("a").origin(), node("a").client(), login);
        SecuredNode third = new SecuredNode(node("c").origin(), first.client(), login);
        try (RegistryClient shop = RegistryClient.start(ClientSettings.builder()
                .server(first.url() + "/eureka/")
                .trust(folder.resolve("secured/clients/trusted.pem"))
                .instance(Instance.of("shop", "s-1", "localhost", "127.0.0.1", new Port(8080, true)))
                .build())) {
            shop.awaitReady(Eventually.PATIENCE);

            startCluster();
            for (String name : List.of("b", "c")) {
                Eventually.until(
                        name + " waits to be added",
                        () -> shell.outputs().contains("run 'rollcall raft add " + name + "@"));
            }
            run(block("grow-join"));

            for (String name : FIRST) {
                awaitReady(name);
                node(name).awaitStatus(200, "/api/v1/instances/DB/before?consistent=true");
                node(name).awaitStatus(200, "/eureka/apps/SHOP/s-1");
            }
            third.post("/eureka/apps/CART", InstanceBody.up("CART", "c-1")).expect(204);
            Eventually.until(
                    "the client sees a write at c",
                    () -> shop.application("cart").size() == 1);
        }
        stop("a");
        third.awaitStatus(200, "/api/v1/instances/DB/before?consistent=true");
    }

    @Test
    @LongRun
    void a_single_node_without_entries_forms_the_group_with_the_new_nodes() throws IOException {
        startReleasedNode();

        startCluster();

        for (String name : FIRST) {
            awaitReady(name);
            Eventually.asserted(() ->
                    assertThat(node(name).read("/api/v1/raft").path("members")).hasSize(3));
        }
    }
}
