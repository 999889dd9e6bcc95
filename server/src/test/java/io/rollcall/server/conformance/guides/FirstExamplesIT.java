package io.rollcall.server.conformance.guides;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the first example of each page in an empty folder, as printed except for the ports. The example consists of the
 * blocks whose name begins with {@code example}. If it starts no node, the test does.
 *
 * <p>A block with {@code on=desk} runs to its end. If its name ends with {@code -see}, it repeats until the output fits.
 * Any other block keeps running, and the test waits for the output that the page shows.
 */
@Tag("system")
class FirstExamplesIT {
    /** The pages that this test leaves out. Each value names the test that runs the example, or the reason. */
    private static final Map<String, String> OTHER_PAGES = Map.ofEntries(
            entry("README.md", "no example"),
            entry("backup.md", "BackupGuideTest"),
            entry("cluster.md", "ClusterGuideIT"),
            entry("concepts.md", "no example"),
            entry("eureka-clients.md", "SpringSettingsIT"),
            entry("guarantees.md", "no example"),
            entry("install.md", "ReleaseArchiveIT"),
            entry("java-client.md", "JavaProgramsIT"),
            entry("dead-hosts.md", "HeldInstancesTest"),
            entry("known-issues.md", "no example"),
            entry("kubernetes.md", "a Kubernetes cluster"),
            entry("kubernetes-services.md", "a Kubernetes cluster"),
            entry("leave-nacos.md", "a Nacos server"),
            entry("migration.md", "MigrationGuideIT"),
            entry("monitoring.md", "ReleaseArchiveIT"),
            entry("nacos-configuration.md", "a Nacos server"),
            entry("nacos-python-go.md", "the Nacos clients for Python and Go"),
            entry("production.md", "no example"),
            entry("proxy.md", "the tests that use Nginx"),
            entry("runbook.md", "RunbookTest"),
            entry("security.md", "SecurityGuideIT"),
            entry("spring-boot.md", "SpringBootPageTest and TutorialIT"),
            entry("tutorial.md", "TutorialIT"),
            entry("upgrade.md", "a second release"));

    private static final String MAIN_PORT = "8761";
    private static final Pattern PORT = Pattern.compile("\\b(876\\d|8600|8848)\\b");
    private static final Pattern STARTS_NODE = Pattern.compile("rollcall (serve|demo|--config)");

    /** Nacos's gRPC port is 1,000 above its HTTP port. */
    private static final int GRPC_OFFSET = 1_000;

    private final Map<String, Integer> ports = new HashMap<>();

    @AutoClose
    private final Shell shell;

    FirstExamplesIT(@TempDir Path folder) {
        shell = new Shell(folder);
    }

    static Stream<String> pages() throws IOException {
        return allPages().stream().filter(page -> !OTHER_PAGES.containsKey(page));
    }

    private static List<String> allPages() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", "docs"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void each_page_that_this_test_leaves_out_exists() throws IOException {
        assertThat(allPages()).containsAll(OTHER_PAGES.keySet());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void the_first_example_prints_what_the_page_shows(String page) throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "docs", page)).stream().filter(line -> line.startsWith("```")))
                .as("the first code block of %s", page)
                .first()
                .asString()
                .startsWith("```sh name=example ");
        Guide guide = new Guide("docs/" + page);
        List<String> example = guide.names().stream()
                .filter(name -> name.startsWith("example"))
                .toList();
        assertThat(example).as("blocks that show their output").anyMatch(guide::hasOutput);

        String url = withFreePorts("http://127.0.0.1:" + MAIN_PORT);
        shell.environment.put("ROLLCALL_PORT", withFreePorts(MAIN_PORT));
        shell.environment.put("ROLLCALL_AT", url);
        if (example.stream().map(guide::text).noneMatch(STARTS_NODE.asPredicate())) {
            shell.start("rollcall serve");
            Eventually.until("the node is ready", ShowsInstances.at(url)::isReady);
        }
        example.forEach(name -> run(guide, name));
    }

    private void run(Guide guide, String name) {
        // A demo reads no variables.
        String script = withFreePorts(guide.text(name).replace("rollcall demo", "rollcall demo --port " + MAIN_PORT));
        if (script.startsWith("dig ")) {
            Needs.program("dig", "apt-get install bind9-dnsutils");
        }
        if (!guide.block(name).machines().equals(List.of("desk"))) {
            TestProcess terminal = shell.start(script);
            Eventually.asserted(() -> shown(guide, name).assertIsIn(terminal.output()));
        } else if (name.endsWith("-see")) {
            Eventually.asserted(() -> shown(guide, name).assertIsIn(shell.run(script)));
        } else if (guide.hasOutput(name)) {
            shown(guide, name).assertIsIn(shell.run(script));
        } else {
            shell.run(script);
        }
    }

    private ShownOutput shown(Guide guide, String name) {
        return new ShownOutput(withFreePorts(guide.output(name)));
    }

    private String withFreePorts(String printed) {
        return PORT.matcher(printed)
                .replaceAll(port ->
                        String.valueOf(ports.computeIfAbsent(port.group(), any -> Ports.freePair(GRPC_OFFSET))));
    }
}
