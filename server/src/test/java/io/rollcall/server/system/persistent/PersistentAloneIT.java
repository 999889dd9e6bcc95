package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Needs;
import java.io.IOException;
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

    private final Path data;

    @AutoClose
    private final RollcallProcess node;

    PersistentAloneIT(@TempDir Path folder) {
        data = folder.resolve("data");
        node = new RollcallProcess("name=alone", "data-dir=" + data);
    }

    private List<String> engineThreads() throws IOException {
        return ProcessPorts.threads(node.process().pid()).stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).matches(".*(raft|grpc|alone@|alone-).*"))
                .toList();
    }

    @Test
    void the_first_persistent_entry_starts_the_raft_engine() throws IOException {
        Needs.that(ProcessPorts.areKnown(), "they read /proc. Run them on Linux");
        node.started();
        FleetInstance ephemeral = FleetInstance.of("eph", Duration.ofSeconds(90));
        assertThat(ephemeral.register(node)).isEqualTo(204);
        LedgerEntry first = new LedgerEntry("x", 1);
        first.readConsistently(node).expect(404);
        assertThat(ProcessPorts.listening(node.process().pid())).containsExactly(node.port());
        assertThat(engineThreads()).isEmpty();
        assertThat(data.resolve("alone")).doesNotExist();
        assertThat(node.raft().path("state").asText()).isEqualTo("ASLEEP");

        HttpAnswer answer = first.put(node);
        assertThat(answer.status()).as(node::output).isEqualTo(200);
        assertThat(LedgerEntry.shown(node)).containsEntry("x", first);
        assertThat(ProcessPorts.listening(node.process().pid())).containsExactly(node.port());
        assertThat(engineThreads()).isNotEmpty();
        assertThat(ephemeral.renew(node)).isEqualTo(200);
    }

    @Test
    void after_a_kill_each_list_contains_the_acknowledged_entries() {
        node.started();
        Map<String, LedgerEntry> written = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            LedgerEntry entry = new LedgerEntry("i" + i % 40, i);
            entry.awaitPut(node);
            written.put(entry.id(), entry);
        }
        // A node can be ready before it answers the first look.
        Eventually.until("a look before it is ready", () -> killAndLook(written).contains(503));
        assertThat(data.resolve("alone")).isDirectory();
    }

    /** Checks each list until the restarted node is ready, and returns the statuses of the reads of one entry. */
    private List<Integer> killAndLook(Map<String, LedgerEntry> written) {
        node.kill();
        // Reading the log takes longer than this time-out, which must not apply to it.
        node.with("sync.timeout=100ms").start();
        List<Integer> before = new ArrayList<>();
        Eventually.until("it is ready", () -> {
            boolean ready = node.isReady();
            Map<String, LedgerEntry> shown = LedgerEntry.shown(node);
            HttpAnswer one = node.trySend("GET", "/api/v1/instances/LEDGER/i0", "", ShowsInstances.PATIENCE);
            before.add(one.status());
            assertThat(one.status()).isNotEqualTo(404);
            if (shown != null) {
                assertThat(shown).isEqualTo(written);
            }
            assertThat(ready && shown == null).as("ready, and shows nothing").isFalse();
            return ready;
        });
        return before;
    }
}
