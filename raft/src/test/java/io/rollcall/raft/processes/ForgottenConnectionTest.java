package io.rollcall.raft.processes;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A firewall may drop a connection without an error to either side. The leader must then open another one.
 */
@Tag("system")
class ForgottenConnectionTest {
    private static final int ENTRIES = 30;

    @Test
    void a_leader_whose_connections_for_the_log_are_dead_makes_new_ones(@TempDir Path directory) {
        try (Processes processes = new Processes(directory)) {
            processes.startAll();
            String leader = processes.leader();
            for (int i = 0; i < ENTRIES; i++) {
                processes.awaitDone(leader, "write before v" + i + " 4000");
            }
            processes
                    .idsBut(leader)
                    .forEach(other -> processes.link(leader, other).forgetBusiest());
            for (String member : processes.ids()) {
                processes.awaitDone(member, "write after v 0");
            }
        }
    }
}
