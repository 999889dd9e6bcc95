package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code rollcall demo --nodes 3}: three processes that start and end together. */
@Tag("system")
class DemoClusterIT {

    private static final Pattern NODE = Pattern.compile("node ([abc]) +pid (\\d+) +(http://localhost:\\d+/)");

    @TempDir
    Path folder = Path.of(".");

    private final List<Long> pids = new ArrayList<>();
    private final List<String> pages = new ArrayList<>();
    private TestProcess demo;

    @BeforeEach
    void start() {
        // The nodes inherit the variable. They start faster without the second compiler.
        List<String> launcher = List.of("env", "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1");
        demo = RollcallJar.CURRENT.start(
                Path.of("."), launcher, List.of("-Djava.io.tmpdir=" + folder), List.of("demo", "--nodes", "3"));
        // The demo prints this when all nodes are ready, which takes minutes on a busy machine.
        demo.awaitLine(Pattern.compile("Ctrl-C"), Duration.ofMinutes(4));
        Matcher nodes = NODE.matcher(demo.output());
        while (nodes.find()) {
            pids.add(Long.parseLong(nodes.group(2)));
            pages.add(nodes.group(3));
        }
    }

    @AfterEach
    void end() {
        demo.kill();
        pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    private static boolean lives(long pid) {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    private static String get(String uri) {
        return HttpTarget.of(uri).trySend("GET", "", "", Eventually.PATIENCE).text();
    }

    private List<Path> secrets() throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".secret")).toList();
        }
    }

    @Test
    void three_nodes_show_the_whole_fleet_and_end_with_the_demo() throws IOException {
        assertThat(pids).hasSize(3).doesNotHaveDuplicates().allMatch(DemoClusterIT::lives);
        assertThat(Files.getPosixFilePermissions(secrets().get(0))).hasSize(2);
        for (String page : pages) {
            Eventually.until(() -> get(page + "api/v1/applications").matches(".*\"instances\":5\\d.*"));
            assertThat(get(page)).contains("<title>Rollcall</title>");
        }
        for (String page : pages) {
            Eventually.asserted(
                    () -> assertThat(get(page + "ns/staging/eureka/apps/CART")).contains("cart-"));
            Eventually.asserted(
                    () -> assertThat(get(page + "api/v1/applications/ORDERS")).contains("rollcall.weight"));
            Eventually.asserted(() ->
                    assertThat(get(page + "api/v1/instances/ORDERS-DB/db-1")).containsPattern("CHECKED|ELSEWHERE"));
        }

        assertThat(demo.stop()).isZero();
        Eventually.until(() -> pids.stream().noneMatch(DemoClusterIT::lives));
        assertThat(secrets()).isEmpty();
    }

    @Test
    void the_demo_reports_a_dead_node_and_the_others_run_until_the_demo_is_killed() {
        ProcessHandle.of(pids.get(1)).ifPresent(ProcessHandle::destroyForcibly);

        demo.awaitLine(
                Pattern.compile("Node b .pid " + pids.get(1) + ". has ended with code 137"), Eventually.PATIENCE);
        assertThat(get(pages.get(0) + "health/live")).contains("UP");
        assertThat(get(pages.get(2) + "health/live")).contains("UP");

        demo.kill();
        Eventually.until(() -> pids.stream().noneMatch(DemoClusterIT::lives));
        Eventually.until(() -> secrets().isEmpty());
    }
}
