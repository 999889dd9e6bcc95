package io.rollcall.server.system.clients;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.PrivateRepository;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the examples of docs/java-client.md in a Maven project outside the checkout, and runs them against three secured
 * nodes. Only the servers' URLs, the times and the name of the gRPC service differ from the manual.
 */
@Tag("system")
@LongRun
class PlainServicesIT {
    private static final Path FIXTURES = Path.of("src/test/resources/fixtures/plain-java");

    private static final String BUILD = """
            set -e
            mkdir sources
            tar -c -C "$PROJECT" --exclude=.git --exclude=target --exclude=node_modules . | tar -x -C sources
            (cd sources && mvn -B -q "$REPOSITORY" install -Prelease -Drevision=0 -Dchangelist=-test -Dmaven.test.skip \\
              -Dmaven.javadoc.skip -Dcyclonedx.skip -Dassembly.skipAssembly -pl client/bom,client/grpc,client/spring-test -am)
            mvn -B "$REPOSITORY" test dependency:build-classpath -Dmdep.outputFile=classpath
            """;

    private static final String TEST_IMPORTS = """
            import static org.junit.jupiter.api.Assertions.assertEquals;
            import io.rollcall.client.*;
            import io.rollcall.spring.test.*;
            import java.time.Duration;
            import org.junit.jupiter.api.RepeatedTest;
            """;

    private final Path project;
    private final List<TestProcess> programs = new ArrayList<>();
    private String classPath = "";

    PlainServicesIT(@TempDir Path project) {
        this.project = project;
    }

    @AfterEach
    void killPrograms() {
        programs.forEach(TestProcess::kill);
    }

    private static String block(String words) throws IOException {
        return Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/java-client.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(words))
                .findFirst()
                .orElseThrow();
    }

    private void build(ProcessCluster cluster) throws IOException {
        SecuredSetup setup = cluster.a.setup().orElseThrow();
        String servers = cluster.nodes.stream()
                .map(node -> "https://" + setup.clients() + "@" + node.address())
                .collect(Collectors.joining(",", "\"", "\").trust(java.nio.file.Path.of(\"" + setup.trusted() + "\")"));
        String rpc = Files.readString(FIXTURES.resolve("Rpc.java.txt"))
                .replace("// CHANNEL", block("rollcall:///orders").replace("///orders", "///rpc-orders"));
        Path main = Files.createDirectories(project.resolve("src/main/java"));
        for (String source : List.of(block("class Orders"), block("public class Shop"), rpc)) {
            Files.writeString(
                    main.resolve(source.replaceFirst("(?s).*?public class (\\w+).*", "$1.java")),
                    source.replace("\"http://localhost:8761\"", servers)
                            .replace("sleep(500)", "sleep(10)")
                            .replace("ofSeconds(10)", "ofSeconds(" + PATIENCE.toSeconds() + ")"));
        }
        Files.writeString(
                Files.createDirectories(project.resolve("src/test/java")).resolve("ShopTest.java"),
                TEST_IMPORTS + block("@WithRollcall").replace("@Test", "@RepeatedTest(100)"));
        Files.copy(FIXTURES.resolve("pom.xml"), project.resolve("pom.xml"));

        try (Shell shell = new Shell(project);
                PrivateRepository repository = new PrivateRepository(project.resolve("repository"))) {
            shell.environment.put("PROJECT", Path.of("..").toAbsolutePath().toString());
            shell.environment.put("REPOSITORY", repository.mavenOption());
            TestProcess maven = shell.start(BUILD);
            assertThat(maven.awaitEnd(Duration.ofMinutes(20))).as(maven::output).isZero();
            assertThat(maven.output()).contains("Tests run: 100, Failures: 0, Errors: 0");

            // The links of the repository end with this block.
            List<String> entries =
                    new ArrayList<>(List.of(project.resolve("target/classes").toString()));
            for (String jar : Files.readString(project.resolve("classpath")).split(File.pathSeparator, -1)) {
                entries.add(Path.of(jar).toRealPath().toString());
            }
            classPath = String.join(File.pathSeparator, entries);
        }
        assertThat(classPath).doesNotContain("springframework", "reactor");
    }

    private TestProcess start(String command) {
        List<String> arguments = new ArrayList<>(List.of("-cp", classPath));
        arguments.addAll(List.of(command.split(" ")));
        programs.add(TestProcess.java(arguments));
        return programs.get(programs.size() - 1);
    }

    /** The programs of one protocol. The prefix is empty for HTTP. */
    private final class Shop {
        final String prefix;
        final List<TestProcess> services = new ArrayList<>();
        final TestProcess caller;

        Shop(String prefix) {
            this.prefix = prefix;
            startService();
            caller = start(prefix + "Shop");
            addService();
        }

        private String startService() {
            TestProcess service = start(prefix + "Orders");
            services.add(service);
            return service.awaitLine(Pattern.compile("registered \\S+:(\\d+) as UP"), PATIENCE)
                    .group(1);
        }

        void addService() {
            caller.awaitLine(Pattern.compile("answered by \\S+:" + startService() + "/"), PATIENCE);
        }

        long lines(String start) {
            return caller.output()
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .count();
        }

        void assertCallsGoOn(int mostFailures) {
            long before = lines("answered");
            Eventually.until(() -> lines("answered") > before + 100);
            System.out.printf("%sShop: %d calls answered, %d failed%n", prefix, lines("answered"), lines("failed"));
            assertThat(caller.output().lines().filter(line -> line.startsWith("failed")))
                    .hasSizeLessThanOrEqualTo(mostFailures);
        }
    }

    @Test
    void only_a_call_in_flight_fails_through_stops_a_rolling_restart_and_a_kill() throws IOException {
        Needs.program("mvn", "apt-get install maven");
        try (ProcessCluster cluster = new ProcessCluster(Files.createDirectory(project.resolve("nodes"))).secured()) {
            build(cluster);
            cluster.start();
            List<Shop> shops = List.of(new Shop(""), new Shop("Rpc "));

            for (RollcallProcess node : cluster.nodes) {
                node.restart();
                cluster.awaitWhole();
                for (Shop shop : shops) {
                    TestProcess leaving = shop.services.remove(0);
                    leaving.signal("TERM");
                    leaving.awaitEnd(PATIENCE);
                    assertThat(leaving.output()).contains("deregistered");
                    shop.addService();
                    shop.assertCallsGoOn(0);
                }
            }
            for (Shop shop : shops) {
                shop.services.remove(0).kill();
                shop.assertCallsGoOn(1);
            }
        }
    }
}
