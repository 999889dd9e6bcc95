package io.rollcall.server.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    private static void awaitStatus(int status, RollcallProcess node, String method, String path) {
        String body = method.equals("PUT") ? ENTRY.json() : "";
        Eventually.until(
                method + " " + path + " is answered " + status,
                () -> ShowsInstances.at(node.serviceUrl()).status(method, path, body) == status);
    }

    private static void awaitShown(RollcallProcess node) {
        awaitStatus(200, node, "GET", ENTRY.path());
    }

    @Test
    void a_node_keeps_its_name_its_group_and_its_data() throws IOException {
        Path data = folder.resolve("data");
        Path file = Files.writeString(
                folder.resolve("rollcall.yaml"), "name: 0123\nraft.cluster: 007\ndata-dir: " + data + "\n");
        try (RollcallProcess earlier = RollcallProcess.startReleased("config=" + file)) {
            awaitStatus(200, earlier, "PUT", ENTRY.path() + "?ephemeral=false");
        }

        try (RollcallProcess node = RollcallProcess.start("config=" + file)) {
            awaitShown(node);

            assertThat(node.output())
                    .contains("write this line into the file: name: \"83\"")
                    .contains("write this line into the file: raft.cluster: \"7\"");
        }
        try (Stream<Path> names = Files.list(data)) {
            assertThat(names).containsExactly(data.resolve("83"));
        }

        Files.writeString(file, "name: \"83\"\nraft.cluster: \"7\"\ndata-dir: " + data + "\n");
        try (RollcallProcess node = RollcallProcess.start("config=" + file)) {
            awaitShown(node);

            assertThat(node.output()).doesNotContain("first release");
        }
    }

    @Test
    void a_cluster_whose_secret_has_a_byte_order_mark_is_upgraded_node_by_node() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "\uFEFF0123456789abcdef0123456789abcdef\r\n");
        List<Integer> ports = Ports.free(2);
        String peers = "peers=http://127.0.0.1:" + ports.get(0) + ",http://127.0.0.1:" + ports.get(1);
        String secretFile = "cluster-secret-file=" + secret;
        RollcallProcess one = RollcallProcess.startReleased("name=one", "port=" + ports.get(0), peers, secretFile);
        try (RollcallProcess two = RollcallProcess.start("name=two", "port=" + ports.get(1), peers, secretFile)) {
            awaitStatus(204, one, "PUT", ENTRY.path());
            awaitShown(two);
            awaitStatus(204, two, "DELETE", ENTRY.path());
            awaitStatus(404, one, "GET", ENTRY.path());

            one.stop();
            try (RollcallProcess upgraded =
                    RollcallProcess.start("name=one", "port=" + ports.get(0), peers, secretFile)) {
                awaitStatus(204, upgraded, "PUT", ENTRY.path());
                awaitShown(two);
            }
        } finally {
            one.close();
        }
    }
}
