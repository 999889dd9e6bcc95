package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces nodes of the first release by this release, one after the other. Their configuration has a setting that the
 * first release misread.
 */
@Tag("system")
class SettingsOfTheFirstReleaseIT {
    private static final LedgerEntry ENTRY = new LedgerEntry("kept", 7);

    @TempDir
    Path folder = Path.of(".");

    private static void awaitWrite(int status, RollcallProcess node, String method, String path) {
        String body = method.equals("PUT") ? ENTRY.json() : "";
        Eventually.until(status + " for " + method + " " + path, () -> node.status(method, path, body) == status);
    }

    @Test
    void a_node_keeps_its_name_its_group_and_its_data() throws IOException {
        Path data = folder.resolve("data");
        Path file = Files.writeString(
                folder.resolve("rollcall.yaml"), "name: 0123\nraft.cluster: 007\ndata-dir: " + data + "\n");
        try (RollcallProcess earlier =
                new RollcallProcess("config=" + file).of(RollcallJar.FIRST).started()) {
            awaitWrite(200, earlier, "PUT", ENTRY.path() + "?ephemeral=false");
        }

        try (RollcallProcess node = new RollcallProcess("config=" + file).started()) {
            node.awaitStatus(200, ENTRY.path());

            assertThat(node.output())
                    .contains("write this line into the file: name: \"83\"")
                    .contains("write this line into the file: raft.cluster: \"7\"");
        }
        try (Stream<Path> names = Files.list(data)) {
            assertThat(names).containsExactly(data.resolve("83"));
        }

        Files.writeString(file, "name: \"83\"\nraft.cluster: \"7\"\ndata-dir: " + data + "\n");
        try (RollcallProcess node = new RollcallProcess("config=" + file).started()) {
            node.awaitStatus(200, ENTRY.path());

            assertThat(node.output()).doesNotContain("first release");
        }
    }

    @Test
    void a_cluster_whose_secret_has_a_byte_order_mark_is_upgraded_node_by_node() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "\uFEFF0123456789abcdef0123456789abcdef\r\n");
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            RollcallProcess one = cluster.a.of(RollcallJar.FIRST);
            RollcallProcess two = cluster.b;
            cluster.nodes.remove(cluster.c);
            cluster.with("peers=" + one.url() + "," + two.url(), "cluster-secret-file=" + secret)
                    .start();

            awaitWrite(204, one, "PUT", ENTRY.path());
            two.awaitStatus(200, ENTRY.path());
            awaitWrite(204, two, "DELETE", ENTRY.path());
            one.awaitStatus(404, ENTRY.path());

            one.of(RollcallJar.CURRENT).restart();
            awaitWrite(204, one, "PUT", ENTRY.path());
            two.awaitStatus(200, ENTRY.path());
        }
    }
}
