package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Runs the sample on each version of Spring Boot and Java that the starter supports, at a plain node and at a secured
 * one. {@code -Dcell=4.2.1,25,secured} names one combination, and {@code -Dcell=25} all with Java 25.
 */
@Tag("system")
@LongRun
class SampleIT {
    @TempDir
    private static Path folder = Path.of(".");

    @AutoClose
    private static InstalledSample sample;

    /** @param java the feature version of the JDK that runs the applications */
    record Cell(String boot, String java, String node) {
        @Override
        public String toString() {
            return "Spring Boot " + boot + ", Java " + java + ", " + node + " node";
        }
    }

    static List<Cell> cells() {
        List<Cell> cells = new ArrayList<>();
        for (String boot : List.of("3.5.16", "4.2.1")) {
            for (String java : List.of("17", "25")) {
                for (String node : List.of("plain", "secured")) {
                    cells.add(new Cell(boot, java, node));
                }
            }
        }
        String wanted = System.getProperty("cell", "");
        return wanted.isEmpty()
                ? cells
                : cells.stream()
                        .filter(cell ->
                                List.of(cell.boot, cell.java, cell.node).containsAll(List.of(wanted.split(",", -1))))
                        .toList();
    }

    @BeforeAll
    static void install() throws IOException {
        sample = new InstalledSample(folder);
    }

    /** Returns the home of a JDK, from a variable such as JAVA17_HOME, or from where Linux distributions install it. */
    private static Optional<Path> jdk(String version) throws IOException {
        if (version.equals("" + Runtime.version().feature())) {
            return Optional.of(Path.of(System.getProperty("java.home")));
        }
        String named = System.getenv("JAVA" + version + "_HOME");
        Path distribution = Path.of("/usr/lib/jvm");
        if (named != null || !Files.isDirectory(distribution)) {
            return Optional.ofNullable(named).map(Path::of);
        }
        try (Stream<Path> homes = Files.list(distribution)) {
            return homes.filter(home -> home.toString().contains("-" + version + "-"))
                    .findFirst();
        }
    }

    @Test
    void on_demand_the_locator_of_the_gateway_adds_a_route_for_a_new_application() throws IOException {
        Path jdk = Path.of(System.getProperty("java.home"));
        int port = Ports.free();
        String locator = "--spring.cloud.gateway.server.webflux.discovery.locator.enabled=true";
        try (SampleProcesses processes = SampleProcesses.plain(jdk, sample.built("3.5.16"), sample.server());
                TestProcess shop = processes.application("shop", port, locator);
                RegistryClient registry = processes.watcher()) {
            shop.awaitLine(Pattern.compile("Started ShopApplication"), Duration.ofMinutes(5));
            // The shop's own registration causes events too, so only the last name is sure to be the sole change.
            for (String name : List.of("EARLY", "LATE")) {
                String path = "/" + name + "/prices/tea";
                HttpTarget.at(port).get(path).expect(404);
                registry.register(
                        Instance.of(name, "1", "localhost", "127.0.0.1", new Port(port, true)), Duration.ofMinutes(1));
                Eventually.asserted(
                        () -> assertThat(HttpTarget.at(port).get(path).text()).isEqualTo("3 EUR"));

                registry.deregister(Duration.ofMinutes(1));
                Eventually.asserted(() -> HttpTarget.at(port).get(path).expect(404));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("cells")
    void no_call_fails_while_instances_come_and_go(Cell cell) throws Exception {
        Path jdk = jdk(cell.java)
                .orElseThrow(() -> new TestAbortedException("JAVA" + cell.java + "_HOME names no JDK " + cell.java));
        Path applications = sample.built(cell.boot);
        try (SampleProcesses processes = cell.node.equals("plain")
                        ? SampleProcesses.plain(jdk, applications, sample.server())
                        : SampleProcesses.secured(
                                jdk,
                                applications,
                                sample.server(),
                                Files.createTempDirectory(folder, "node").resolve("secured"));
                MeasuredRun run = new MeasuredRun(processes)) {
            assertThat(run.outcomes()).allSatisfy(outcome -> {
                System.out.println(cell + ": an instance " + outcome);
                assertThat(outcome.failures()).isEmpty();
            });
        }
    }
}
