package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.wire.Releases;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests output and exit codes of the command line. Commands that do not end run in their own process. */
class CommandLineTest {
    @TempDir
    Path folder = Path.of(".");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--port many|port: 'many' (from flag --port)|0 to 65535",
                "serve --port 70000|port: '70000' (from flag --port)|0 to 65535",
                "config --lease.longest 25h|lease.longest: '25h' (from flag --lease.longest)|from 1s to 24h",
                "demo --log.level loud|log.level: 'loud'|one of error, warn, info, debug, trace",
                "--bind 0.0.0.0|bind: 0.0.0.0|--insecure",
                "--bind no.such.host.invalid|bind: 'no.such.host.invalid'|an address of this machine",
                "--prot 1|unknown option '--prot'; did you mean --port?|rollcall --help",
                "serve --datadir=x|unknown option '--datadir'; did you mean --data-dir?|rollcall serve --help",
                "--cluster-secret x|unknown option '--cluster-secret'; did you mean --cluster-secret-file?|--help",
                "--server.port=9000|--server.port is a setting of a Eureka server; use port|rollcall --help",
                "sevre|unknown command 'sevre'; did you mean serve?|rollcall --help",
                "raft stauts|unknown command 'stauts'; did you mean status?|rollcall raft --help",
                "help setings|unknown command 'setings'; did you mean settings?|rollcall --help",
                "drain --host web-2|unknown option '--host'|rollcall drain --help",
                "undrain --host=web-2|unknown option '--host'|rollcall undrain --help",
                "drain orders|Missing required parameter: 'ID'|rollcall drain --help",
                "serve extra|unexpected argument 'extra'|rollcall serve --help",
                "xyz|unknown command 'xyz'; rollcall|--help lists the commands and options",
                "--port|--port|rollcall --help",
                "demo --nodes 0|--nodes: '0'|1 to 9",
                "demo --nodes many|--nodes: 'many'|1 to 9",
                "demo --nodes 3 --port 1|--port cannot go with --nodes 3|each node is given its own",
                "serve --nodes 3|--nodes|rollcall serve --help",
                "serve --peers b:1|peers (from flag --peers): 'b:1'|http://host:port",
                "--config missing.yaml|missing.yaml|does not exist"
            })
    void a_wrong_flag_ends_with_2_and_one_line(String arguments, String what, String allowed) {
        CommandRun.of(arguments.split(" ", -1)).expectFailure(2, what, allowed);
    }

    @Test
    void a_wrong_environment_ends_with_2_and_one_line() {
        CommandRun.of(Map.of("ROLLCALL_PORT", "x")).expectFailure(2, "ROLLCALL_PORT", "'x'", "0 to 65535");
        CommandRun.of(Map.of("ROLLCALL_PRT", "1"), "config").expectFailure(2, "ROLLCALL_PRT", "ROLLCALL_PORT");
        CommandRun.of(Map.of("ROLLCALL_CONFIG", "missing.yaml"), "config")
                .expectFailure(2, "missing.yaml", "does not exist");
    }

    @Test
    void a_wrong_file_ends_with_2_and_one_line() throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), "limits:\n  queue: lots\n");

        CommandRun.of("serve", "--config", file.toString())
                .expectFailure(2, "limits.queue: 'lots'", "file " + file, "1 to 100000");
    }

    private void assertRefusedBeforeAndAtTheStart(String yaml, String words) throws IOException {
        String file = Files.writeString(folder.resolve("rollcall.yaml"), yaml).toString();

        CommandRun.of("config", "--config", file).expectFailure(2, words);
        assertThat(CommandRun.of("doctor", "--config", file, "--port", "0")
                        .expect(1)
                        .out())
                .contains(words);
        CommandRun.of("serve", "--config", file, "--port", "0").expectFailure(2, words);
    }

    @Test
    void config_and_doctor_refuse_an_empty_data_directory_while_the_data_lies_beside_the_file() throws IOException {
        Files.createDirectories(folder.resolve("rollcall-data/moved"));

        assertRefusedBeforeAndAtTheStart("name: moved", "beside its configuration file has data of this node");
    }

    @Test
    void config_and_doctor_refuse_raft_members_with_logins_but_without_tls() throws IOException {
        Path access = folder.resolve("access");
        CommandRun.of("access", "add", "ops", "admin", "--file", access.toString())
                .expect(0);

        assertRefusedBeforeAndAtTheStart(
                """
                name: a
                data-dir: %s
                access.file: %s
                raft.members: a@127.0.0.1:%d,b@127.0.0.1:%d
                """.formatted(folder, access, Ports.free(), Ports.free()),
                "through the Raft port, without credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "demo"})
    void a_port_that_is_taken_ends_with_2_and_one_line(String command) {
        try (LocalNode other = new LocalNode()) {
            CommandRun.of(command, "--port", String.valueOf(other.port()))
                    .expectFailure(2, "cannot listen on 127.0.0.1 port " + other.port(), "--port 0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--peers", "--eureka-peers", "--raft.members", "--config"})
    void a_demo_refuses_what_could_join_it_to_real_servers(String option) {
        CommandRun.of("demo", option, "real").expectFailure(2, "a demo", option);
    }

    @Test
    void a_demo_reads_neither_the_variables_nor_the_file_of_a_real_node() {
        Map<String, String> real = Map.of("ROLLCALL_CONFIG", "missing.yaml", "ROLLCALL_PEERS", "http://127.0.0.1:1");
        try (LocalNode other = new LocalNode()) {
            // Either variable would end the start before the node tries its port.
            CommandRun.of(real, "demo", "--port", String.valueOf(other.port())).expectFailure(2, "cannot listen");
        }
    }

    @ParameterizedTest
    @CsvSource({"drain, maintenance on --host", "undrain, maintenance off --host"})
    void the_help_of_a_drain_names_the_command_for_a_host(String command, String other) {
        assertThat(CommandRun.of(command, "--help").expect(0).out()).containsIgnoringWhitespaces(other);
    }

    @Test
    void version_and_help_end_with_0() {
        CommandRun version = CommandRun.of("--version").expect(0);

        assertThat(version.out())
                .startsWith("rollcall ")
                .endsWith("\nrelease " + Releases.CURRENT + "\n")
                .contains("Java " + Runtime.version()
                        + Commit.OF_THIS_BUILD
                                .map(commit -> ", commit " + commit.id() + " of " + commit.date())
                                .orElse("\n"))
                .hasLineCount(2);
        assertThat(version.err()).isEmpty();
    }

    @Test
    void config_prints_each_key_with_its_value_and_where_it_comes_from() throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), "delta.retention: 1m\n");

        CommandRun ended = CommandRun.of(
                        Map.of("ROLLCALL_NAME", "one"),
                        "config",
                        "--config",
                        file.toString(),
                        "--port",
                        "1",
                        "--insecure")
                .expect(0);

        assertThat(ended.out()).hasLineCount(Features.KEYS.all().size());
        assertThat(ended.out().lines().map(line -> line.replaceAll(" +", " ")))
                .contains(
                        "port 1 (flag --port)",
                        "insecure true (flag --insecure)",
                        "name one (environment variable ROLLCALL_NAME)",
                        "delta.retention 1m (file " + file + ")",
                        "bind 127.0.0.1 (default)");
    }

    @Test
    @Tag("system")
    void serve_prints_four_lines_answers_and_ends_with_0_when_told_to_stop() throws Exception {
        try (TestProcess process = start("serve", "--port", "0", "--remember", "false")) {
            List<String> lines = awaitLines(process, 4);

            assertThat(lines.get(0)).matches("Rollcall page:   http://localhost:\\d+/");
            assertThat(lines.get(1)).matches("Eureka clients:  http://localhost:\\d+/eureka/");
            assertThat(lines.get(2)).startsWith("One node in development mode");
            assertThat(lines.get(3))
                    .isEqualTo("Data directory:  " + Path.of("rollcall-data").toAbsolutePath()
                            + " (no persistent entries)");
            Eventually.until(() -> get(page(lines) + "health/ready").equals("{\"status\":\"UP\"}"));
            assertThat(process.stop()).isZero();
            assertThat(process.output().lines()).containsExactlyElementsOf(lines);
        }
    }

    @Test
    @Tag("system")
    void serve_says_that_its_data_directory_has_persistent_entries() throws Exception {
        try (LocalNode node = LocalNode.inRealTime("data-dir=" + folder)) {
            node.persist(Instances.up("DB", "db-1"));
        }

        try (TestProcess process = start("serve", "--port", "0", "--data-dir", folder.toString())) {
            assertThat(awaitLines(process, 4).get(3))
                    .isEqualTo("Data directory:  " + folder + " (has the log of the persistent entries)");
        }
    }

    @Test
    @Tag("system")
    void demo_is_filled_says_what_to_look_at_and_ends_with_0_when_told_to_stop() throws Exception {
        try (TestProcess process = start("demo", "--port", "0", "--log.level", "warn")) {
            List<String> lines = awaitLines(process, 16);

            assertThat(lines.get(0)).startsWith("This is a demo");
            assertThat(get(page(lines) + "page.json")).contains("\"demo\":true");
            assertThat(get(page(lines) + "health/ready")).isEqualTo("{\"status\":\"UP\"}");
            assertThat(lines).anyMatch(line -> line.contains("rollcall ls --at " + page(lines)));
            assertThat(lines).anyMatch(line -> line.matches(".*dig .* -p [1-9]\\d* orders.service.rollcall SRV"));
            Eventually.until(() -> get(page(lines) + "api/v1/applications").matches(".*\"instances\":5\\d.*"));
            Eventually.asserted(() -> assertThat(runCommandsIn(lines))
                    .containsPattern("orders-canary +up +\\S+ +0.25 ")
                    .containsPattern("check +.*connect")
                    .contains("REVIEWS 3f2a9c1b7d4e:reviews:8090", "CART "));
            assertThat(process.stop()).isZero();
        }
    }

    /** Runs the commands that a process has printed, and returns their output. */
    private static String runCommandsIn(List<String> lines) {
        return lines.stream()
                .filter(line -> line.contains(" rollcall "))
                .map(line -> CommandRun.of(line.replaceFirst(".* rollcall ", "").split(" ", -1)))
                .map(run -> run.expect(0).out())
                .collect(Collectors.joining());
    }

    /** Starts a node whose log is discarded. */
    private static TestProcess start(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                TestProcess.javaHome("java"),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        return TestProcess.start(
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD), line -> {});
    }

    private static List<String> awaitLines(TestProcess process, int count) {
        Eventually.until(() -> process.output().lines().count() >= count);
        return process.output().lines().toList();
    }

    private static String page(List<String> lines) {
        String line = lines.stream()
                .filter(each -> each.startsWith("Rollcall page:"))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf("http"));
    }

    private static String get(String uri) {
        return HttpTarget.of(uri).get("").text();
    }
}
