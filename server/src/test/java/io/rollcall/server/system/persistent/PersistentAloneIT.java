package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.PersistentCluster;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a real node without peers. The first persistent entry starts its Raft engine. After a restart, its first
 * answer contains all entries.
 */
@Tag("system")
class PersistentAloneIT {
    /** Exceeds the time that the first write may wait for the engine. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @TempDir
    Path folder = Path.of(".");

    private final int port = Ports.free();

    @AutoClose
    private final ClusterNode node = new ClusterNode("alone", "127.0.0.1:" + port, List.of(), List.of());

    private void start(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "--port",
                String.valueOf(port),
                "--data-dir",
                folder.resolve("data").toString()));
        arguments.addAll(List.of(more));
        node.configure(arguments);
        node.start();
    }

    private List<String> engineThreads() {
        return ProcessPorts.threads(node.pid()).stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).matches(".*(raft|grpc|alone@|alone-).*"))
                .toList();
    }

    @Test
    void the_first_persistent_entry_starts_the_raft_engine() {
        assumeTrue(ProcessPorts.areKnown(), "no /proc");
        start();
        node.awaitReady();
        FleetInstance ephemeral = FleetInstance.of("eph", Duration.ofSeconds(90));
        assertThat(ephemeral.register(node)).isEqualTo(204);
        LedgerEntry first = new LedgerEntry("x", 1);
        first.readConsistently(node, PATIENCE).expect(404);
        assertThat(ProcessPorts.listening(node.pid())).containsExactly(port);
        assertThat(engineThreads()).isEmpty();
        assertThat(folder.resolve("data")).doesNotExist();
        assertThat(node.raft().path("state").asText()).isEqualTo("ASLEEP");

        HttpAnswer answer = first.put(node, PATIENCE);
        System.out.println("the first persistent entry: " + answer.took().toMillis() + " ms");
        assertThat(answer.status()).as(node::output).isEqualTo(200);
        assertThat(PersistentCluster.shown(node)).containsEntry("x", first);
        assertThat(ProcessPorts.listening(node.pid())).hasSize(2);
        assertThat(engineThreads()).isNotEmpty();
        assertThat(ephemeral.renew(node)).isEqualTo(200);
    }

    @Test
    void after_a_kill_each_list_contains_the_acknowledged_entries() {
        start();
        node.awaitReady();
        Map<String, LedgerEntry> written = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            LedgerEntry entry = new LedgerEntry("i" + i % 40, i);
            assertThat(entry.put(node, PATIENCE).status()).as(node::output).isEqualTo(200);
            written.put(entry.id(), entry);
        }
        node.kill();

        // Reading the log takes longer than this time-out, which must not apply to it.
        start("--sync.timeout", "100ms");
        List<Integer> before = new ArrayList<>();
        Eventually.until("it is ready", () -> {
            boolean ready = node.isReady();
            Map<String, LedgerEntry> shown = PersistentCluster.shown(node);
            HttpAnswer one = node.trySend("GET", "/api/v1/instances/LEDGER/i0", "", PATIENCE);
            before.add(one.status());
            assertThat(one.status()).isNotEqualTo(404);
            if (shown != null) {
                assertThat(shown).isEqualTo(written);
            }
            assertThat(ready && shown == null).as("ready, and shows nothing").isFalse();
            return ready;
        });
        assertThat(before).as("looks before it was ready").contains(503);
        assertThat(Files.isDirectory(folder.resolve("data").resolve("alone"))).isTrue();
    }
}
