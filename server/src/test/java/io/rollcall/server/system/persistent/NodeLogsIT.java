package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The logs of three nodes that start, restart one after the other, replace a member and stop. They have no error and no
 * stack trace, and each warning says what to do: a busy machine causes some.
 */
@Tag("system")
class NodeLogsIT {
    /** What a node prints for the person who started it, and the test kit when the process ends. */
    private static final Pattern OTHERS = Pattern.compile(
            "Rollcall page: .*|Eureka clients: .*|Data directory: .*|Node . of a cluster.*|\\(the output ends: .*");

    private static final Pattern LINE = Pattern.compile("\\S+Z (INFO |WARN ) \\w+ - (.+)");
    private static final Pattern ADVICE = Pattern.compile("chmod 600|If this happens often, give|check that|check it"
            + "|Do most members run|[Ll]ook at|clients register again|It will copy them later");

    @TempDir
    Path folder = Path.of(".");

    private final List<String> lines = new ArrayList<>();

    @Test
    void regular_operation_logs_nothing_that_alarms_without_need() throws IOException {
        Path settings = Files.writeString(folder.resolve("rollcall.yaml"), "log.format: text\n");
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .with("config=" + settings)
                .start()) {
            new LedgerEntry("entry", 1).awaitPut(cluster.a);
            Files.writeString(settings, "log.format: json\n");
            for (RollcallProcess node : cluster.nodes) {
                stop(node);
                node.started();
            }
            assertThat(lines).hasSizeGreaterThan(10).allSatisfy(NodeLogsIT::assertCalmText);

            lines.clear();
            replaceMember(cluster);
            cluster.nodes.forEach(this::stop);
            assertThat(lines).hasSizeGreaterThan(10).allSatisfy(NodeLogsIT::assertCalmJson);
        }
    }

    private void replaceMember(ProcessCluster cluster) {
        changeMembers(cluster.a, "remove c", "a", "b");
        stop(cluster.c);
        RollcallProcess d = cluster.replace(cluster.c, "d");
        changeMembers(cluster.a, "add " + cluster.members().member("d"), "a", "b", "d");
        d.awaitReady();
    }

    /** The command fails if there is an election meanwhile, and may have had its effect all the same. */
    private static void changeMembers(RollcallProcess at, String command, String... members) {
        Eventually.asserted(() -> {
            if (!Set.copyOf(at.raft().findValuesAsText("name")).equals(Set.of(members))) {
                assertThatNoException().isThrownBy(() -> at.operate(command));
            }
        });
    }

    /** Stops a node, and keeps what it printed since its start. */
    private void stop(RollcallProcess node) {
        assertThat(node.stop()).as(node::output).isZero();
        node.output().lines().filter(line -> !OTHERS.matcher(line).matches()).forEach(lines::add);
    }

    private static void assertCalmText(String line) {
        assertThat(line).matches(LINE);
        if (line.contains(" WARN ")) {
            assertThat(line).containsPattern(ADVICE);
        }
    }

    private static void assertCalmJson(String line) {
        JsonNode event = JsonText.read(line);
        assertThat(event.path("level").asText()).isIn("INFO", "WARN");
        assertThat(event.has("exception")).as(line).isFalse();
        if (event.path("level").asText().equals("WARN")) {
            assertThat(event.path("message").asText()).containsPattern(ADVICE);
        }
    }
}
