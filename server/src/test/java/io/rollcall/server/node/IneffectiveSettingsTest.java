package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.routing.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each cause reaches {@code doctor} as a note, the page and the gauge. */
@Tag("system")
class IneffectiveSettingsTest {
    private final Path folder;
    private final Path file;

    IneffectiveSettingsTest(@TempDir Path folder) {
        this.folder = folder;
        file = folder.resolve("rollcall.yaml");
    }

    private static List<String> raisedGauges(LocalNode node) {
        return node.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("registry_settings_not_in_effect{") && !line.endsWith(" 0.0"))
                .map(line -> line.split("\"", -1)[1])
                .toList();
    }

    private static void assertEverywhere(LocalNode node, String cause, String... words) {
        assertThat(CommandRun.at(node, "doctor").expect(0).out()).contains(words);
        assertThat(node.get("/page/findings").text()).contains(words);
        assertThat(raisedGauges(node)).containsExactly(cause);
    }

    private static CommandRun register(LocalNode node, String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("register", "db", "--id", "1", "--port", "5432", "--persistent"));
        arguments.addAll(List.of(more));
        return CommandRun.inTimeOf(node, arguments.toArray(String[]::new));
    }

    /** An entry with a check, as an earlier release has stored it. */
    private static Instance checked(String app, String ip) {
        return Instance.of(app, "1", ip, ip, new Port(5432, true)).withMetadata(Map.of("rollcall.check", "tcp"));
    }

    @Test
    void the_check_of_a_database_on_another_machine_has_the_line_that_permits_it() {
        String line = "health.allow: loopback, registrar, 192.0.2.9:5432";
        try (LocalNode node = new LocalNode("health.enabled=true")) {
            assertThat(register(node, "--host", "192.0.2.9").err()).isEmpty();
            assertThat(raisedGauges(node)).isEmpty();

            assertThat(register(node, "--host", "192.0.2.9", "--metadata", "rollcall.check=tcp")
                            .err())
                    .contains("could not run", line);
            assertThat(raisedGauges(node)).isEmpty();

            node.cancel(checked("DB", "192.0.2.9").key());
            node.restore(checked("DB", "192.0.2.9"));
            node.pass(Duration.ofSeconds(1));

            assertEverywhere(node, "health_check", "DB 1. Cause: 192.0.2.9:5432 is not in health.allow", line);
        }
        assertThat(AllowList.parse(line.replace("health.allow: ", ""))
                        .refusal(IpLiteral.read("192.0.2.9").orElseThrow(), 5432, null))
                .isEmpty();
    }

    @Test
    void register_waits_for_the_look_up_of_a_host_that_a_rule_checks() {
        try (LocalNode node = new LocalNode("health.enabled=true", "health.checks=DB: tcp")) {
            node.resolver.hosts.put("localhost", List.of("192.0.2.9"));

            assertThat(register(node, "--host", "localhost").err()).contains("registrar, 192.0.2.9:5432");
        }
    }

    @Test
    void a_host_that_the_node_cannot_resolve_is_blamed_on_its_dns() {
        try (LocalNode node = new LocalNode("health.enabled=true", "health.checks=DB: tcp")) {
            node.resolver.away = true;

            assertThat(register(node, "--host", "localhost").err()).contains("no address of its host");
            assertEverywhere(node, "health_check", "cannot run at node steered", "Repair DNS at node steered");
        }
    }

    @Test
    void a_loopback_target_that_was_registered_from_loopback_gets_the_line_with_loopback() {
        try (LocalNode node = new LocalNode("health.enabled=true", "health.allow=registrar")) {
            assertThat(register(node, "--host", "127.0.0.1", "--metadata", "rollcall.check=tcp")
                            .err())
                    .contains("without a proxy", "health.allow: registrar, loopback");
            node.restore(checked("DB", "127.0.0.1").withMoreMetadata(Map.of("rollcall.registered-from", "127.0.0.1")));
            node.pass(Duration.ofSeconds(1));

            assertEverywhere(node, "health_check", "health.allow: registrar, loopback");
        }
    }

    @Test
    void no_line_permits_loopback_for_another_machine() {
        try (LocalNode node = new LocalNode("health.enabled=true", "health.allow=registrar")) {
            Instance remote =
                    checked("DB", "127.0.0.1").withMoreMetadata(Map.of("rollcall.registered-from", "192.0.2.9"));
            assertThat(node.entries.checkRefusal(null, remote).join().orElseThrow())
                    .contains("could not run", "Register another address")
                    .doesNotContain("health.allow:");
            node.restore(remote);
            node.pass(Duration.ofSeconds(1));

            assertEverywhere(node, "health_check", "Register each entry again");
        }
    }

    @Test
    void register_says_that_health_checks_are_off() {
        try (LocalNode node = new LocalNode("health.enabled=false")) {
            assertThat(register(node, "--host", "192.0.2.9", "--metadata", "rollcall.check=tcp")
                            .err())
                    .contains("health checks are off");
            assertThat(register(node, "--host", "192.0.2.9", "--metadata", "rollcall.check=none")
                            .err())
                    .isEmpty();
        }
    }

    @Test
    void a_reader_learns_only_of_the_checks_in_its_namespaces() {
        try (LocalNode node =
                new AccessList(folder).add("team", "read").add("ops", "operate").node("health.enabled=true")) {
            node.restore(checked("SECRET/DB", "192.0.2.9"));
            node.pass(Duration.ofSeconds(1));

            assertThat(node.get("/page/findings", "Authorization", AccessList.basic("ops"))
                            .text())
                    .contains("DB 1 in secret");
            assertThat(node.get("/page/findings", "Authorization", AccessList.basic("team"))
                            .text())
                    .doesNotContain("DB");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fallback-except-persistent=true|there is neither a fallback nor a remote",
                "dns.ttl=5s|dns.port does not turn it on"
            })
    void a_setting_without_an_effect(String setting, String words) {
        try (LocalNode node = new LocalNode(setting)) {
            assertEverywhere(node, "ignored", words);
        }
    }

    private LocalNode startWith(String yaml, String... flags) throws IOException {
        return LocalNode.with(flags).file(Files.writeString(file, yaml)).start();
    }

    @Test
    void each_setting_that_has_changed_in_the_file_is_named() throws IOException {
        try (LocalNode node = startWith("delta.retention: 1m\nworkers: 4\nmaintenance.delay: 9s\n", "log.level=info")) {
            Files.writeString(file, "# ours\ndelta:\n  retention: 60s\nworkers: 4\nmaintenance.delay: 9s\n");
            assertThat(raisedGauges(node)).isEmpty();

            Files.writeString(file, "delta.retention: 2m\nworkers: 4\nfallback: dev=prod\nlog.level: debug\n");

            assertEverywhere(
                    node,
                    "changed_file",
                    "'delta.retention' has changed in " + file,
                    "'maintenance.delay' has changed",
                    "'fallback' has changed",
                    "but the flag --log.level overrides the file");
            assertThat(node.get("/page/findings").text()).doesNotContain("workers");
            assertThat(CommandRun.of("doctor", "--config", file.toString(), "--port", "" + node.port())
                            .out())
                    .contains("note    The setting 'delta.retention' has changed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"workers: hidden", "hidden: 1", "workers: [hidden"})
    void a_file_with_a_new_error_is_reported_without_its_text(String yaml) throws IOException {
        try (LocalNode node = startWith("workers: 4")) {
            Files.writeString(file, yaml);

            assertEverywhere(node, "changed_file", "the node's next start would fail");
            assertThat(node.get("/page/findings").text()).doesNotContain("hidden");
        }
    }

    @Test
    void a_second_yaml_document() throws IOException {
        try (LocalNode node = startWith("workers: 4\n---\nfallback: dev=prod\n")) {
            assertEverywhere(node, "ignored", "has a second YAML document");
        }
    }

    @Test
    void data_beside_the_file_that_a_node_in_another_working_directory_does_not_use() throws IOException {
        try (LocalNode node = startWith("workers: 4")) {
            Path beside = Files.createDirectories(folder.resolve("rollcall-data/steered"))
                    .getParent();

            assertEverywhere(node, "data_dir", beside + " beside its configuration file has data of this node");
        }
    }

    @Test
    void a_node_does_not_begin_an_empty_directory_while_its_data_lies_beside_its_file() throws IOException {
        // No other test has this name, so the working directory has no data of the node.
        Path beside =
                Files.createDirectories(folder.resolve("rollcall-data/moved")).getParent();

        assertThatThrownBy(() -> startWith("workers: 4", "name=moved"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(
                        beside + " beside", Path.of("rollcall-data").toAbsolutePath() + ",");
        try (LocalNode node = startWith("data-dir: " + Keys.DATA_DIR_BESIDE_FILE, "name=moved")) {
            assertThat(node.node.config().get(Keys.DATA_DIR)).isEqualTo(beside);
        }
    }

    @Test
    void a_namespace_with_the_name_of_a_remote() {
        try (LocalNode west = new LocalNode();
                VirtualCluster cluster = new VirtualCluster(folder, 2)) {
            cluster.member("a").set("remotes=west=" + west.url(), "proxies.restart-grace=0s");
            LocalNode node = cluster.start().node("a");
            assertThat(raisedGauges(node)).doesNotContain("hidden_remote");

            cluster.node("b").register(Backends.in("west", LocalNode.instance("SHOP", "1")));
            cluster.passSecond();

            assertThat(raisedGauges(node)).contains("hidden_remote");
            assertThat(node.get("/page/findings").text()).contains("Rename the remote");
        }
    }
}
