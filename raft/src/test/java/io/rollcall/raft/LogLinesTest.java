package io.rollcall.raft;

import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.engine.EntryMachine;
import io.rollcall.raft.group.GroupSurvey;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expected trouble is one line in plain words. Only a bug has a stack trace. */
@Tag("system")
class LogLinesTest {
    private final Path directory;

    LogLinesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void a_full_disk_is_one_warning_that_names_the_directory() {
        try (RaftLogLines logged = new RaftLogLines();
                Stores stores = new Stores(directory)) {
            RaftStore store = stores.start("a");
            committed(store, register("x"));
            EntryMachine machine = store.engine().orElseThrow().machine();
            machine.notifyLogFailed(new IOException("No space left on " + directory), null);
            Eventually.until(
                    "another engine runs",
                    () -> store.engine().filter(now -> now.machine() != machine).isPresent());

            assertThat(logged.lines())
                    .filteredOn(line -> line.matches("(?s)(WARN|ERROR).*") && line.contains(directory.toString()))
                    .containsExactly("WARN persistent entries: the log could not be written (No space left on "
                            + directory + "). Look at the disk of " + directory.resolve("a")
                            + "; the engine starts again");
        }
    }

    @Test
    void another_member_that_does_not_answer_is_explained_without_texts_of_the_network_library() {
        assertThat(GroupSurvey.reason(new IOException("INTERNAL: c@group-A73CB6362EC7: raftStorage is uninitialized.")))
                .isEqualTo("it is still starting");
        try (Stores stores = new Stores(directory, 3)) {
            RaftStore alone = stores.start("n0");
            Eventually.until(
                    "it says whom it waits for",
                    () -> alone.status()
                            .why()
                            .endsWith("only 1 of 3 can be reached: n1 (cannot connect: does it run?),"
                                    + " n2 (cannot connect: does it run?)"));
        }
    }
}
