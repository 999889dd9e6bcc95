package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.replication.wire.Releases;
import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.conformance.guides.SecurityGuideIT;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts three secured nodes from the release archive, and watches them with Prometheus, as the guides say. Then it kills
 * one and follows the runbook.
 */
@Tag("system")
class ReleaseArchiveIT {
    private static final Path DOCS = Path.of("..", "docs");
    private static final Guide METRICS = new Guide("docs/monitoring.md");
    private static final List<String> NAMES = List.of("a", "b", "c");

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /** Prometheus scrapes once a minute by default. */
    private static final String FASTER = "global: { scrape_interval: 1s, evaluation_interval: 1s }\n";

    private final List<Integer> ports = Ports.free(3);
    private final Path folder;

    @AutoClose
    private final Shell shell;

    ReleaseArchiveIT(@TempDir Path folder) {
        this.folder = folder;
        shell = new Shell(folder);
    }

    /** Unpacks the archive, and returns its folder. */
    private Path unpack() throws IOException {
        Path archive = ReleaseArchive.newest();
        TestProcess.run(Duration.ofMinutes(1), List.of("tar", "xzf", archive.toString(), "-C", folder.toString()));
        return folder.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
    }

    /** Returns a block of a guide, with the addresses of this test. */
    private String block(Guide guide, String name) {
        return SecurityGuideIT.placed(guide.text(name) + "\n", ports);
    }

    private SecuredNode node(int index, HttpClient client, String credentials) {
        return new SecuredNode("https://127.0.0.1:" + ports.get(index), client, credentials);
    }

    /** Causes events of all kinds that the dashboard shows. */
    private static void use(SecuredNode node, SecuredNode stranger) {
        FleetInstance instance = FleetInstance.of("fleet-1", Duration.ofSeconds(90));
        assertThat(instance.register(node)).isEqualTo(204);
        Eventually.until(() -> instance.renew(node) == 200);
        node.post("/eureka/apps/FLEET", InstanceBody.up("FLEET", "fleet-2").with("status", "DOWN"))
                .expect(204);
        assertThat(node.get("/eureka/apps/NONE").status()).isEqualTo(404);
        assertThat(stranger.get("/eureka/apps").status()).isEqualTo(401);
    }

    /** Returns the first commands of the section of the runbook that an alert names, for secured nodes. */
    private static String commands(JsonNode alert) throws IOException {
        String[] section = alert.at("/annotations/runbook").asText().split("#", 2);
        String page = Files.readString(DOCS.resolveSibling(section[0]));
        int heading = page.toLowerCase(Locale.ROOT).replace(' ', '-').indexOf("\n##-" + section[1] + "\n");
        String[] parts = page.substring(heading).split("```\n", 3);
        return parts[1].replace("\n", " --credentials-file ops --trusted-file secured/clients/trusted.pem\n");
    }

    @Test
    void the_first_commands_of_the_install_page_start_a_node() throws IOException {
        Path archive = ReleaseArchive.newest();
        Files.copy(
                archive,
                Files.createDirectories(folder.resolve("server/target")).resolve(archive.getFileName()));
        shell.environment.put("PATH", System.getenv("PATH"));
        shell.environment.put("ROLLCALL_PORT", String.valueOf(ports.get(0)));

        shell.start(new Guide("docs/install.md").text("unpack").replace("mvn -Prelease -Dmaven.test.skip\n", ""));

        Eventually.asserted(
                () -> assertThat(shell.outputs()).contains("http://localhost:" + ports.get(0) + "/eureka/"));
    }

    @Test
    void an_alert_after_the_death_of_a_node_leads_to_the_cause() throws IOException {
        Needs.program("prometheus", "apt-get install prometheus");
        Path release = unpack();
        shell.environment.put("PATH", release.resolve("bin") + ":" + System.getenv("PATH"));
        shell.environment.put("ROLLCALL_JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        String version = release.getFileName().toString().replace("rollcall-", "");
        assertThat(shell.run("rollcall --version")).startsWith("rollcall " + version + ",");
        assertThat(version).startsWith("0." + Releases.CURRENT + ".");
        assertThat(JsonText.read(Files.readString(release.resolve("sbom.cdx.json")))
                        .at("/metadata/component/version")
                        .asText())
                .isEqualTo(version);

        String ops = SecuredSetup.secrets(shell.run(block(new Guide("docs/cluster.md"), "generate")))
                .get(0);
        Files.writeString(folder.resolve("ops"), "ops:" + ops + "\n");
        shell.run(block(METRICS, "prometheus-secret"));
        List<TestProcess> nodes = NAMES.stream()
                .map(name -> shell.start("cd secured/" + name + "; exec rollcall --config rollcall.yaml"))
                .toList();
        HttpClient client = SecuredNode.trusting(folder.resolve("secured/clients"));
        for (int i = 0; i < NAMES.size(); i++) {
            Awaitility.await().atMost(PATIENCE).until(node(i, client, "")::isReady);
        }

        Files.writeString(
                folder.resolve("prometheus.yml"), FASTER + block(METRICS, "scrape") + block(METRICS, "scrape-secured"));
        Files.copy(folder.resolve("secured/clients/trusted.pem"), folder.resolve("trusted.pem"));
        Files.copy(release.resolve("deploy/prometheus-rules.yml"), folder.resolve("prometheus-rules.yml"));
        try (PrometheusProcess prometheus = PrometheusProcess.start(folder)) {
            Eventually.until(() -> prometheus.query("registry_ready == 1").size() == 3);
            use(node(0, client, "ops:" + ops), node(0, client, ""));
            for (String query : Dashboard.in(release.resolve("deploy")).queries()) {
                Eventually.asserted(
                        () -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
            }

            nodes.get(2).kill();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> prometheus.firing("RollcallDown").isPresent());
            String commands = commands(prometheus.firing("RollcallDown").orElseThrow());
            String all = "NODES=https://127.0.0.1:" + ports.get(0) + ",https://127.0.0.1:" + ports.get(1) + "\n";
            assertThat(shell.run(all + commands)).containsPattern("127.0.0.1:" + ports.get(2) + " +c +down");
        }
    }
}
