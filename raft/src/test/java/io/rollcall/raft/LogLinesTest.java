package io.rollcall.raft;

import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import io.rollcall.raft.engine.EntryMachine;
import io.rollcall.raft.group.GroupSurvey;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Expected trouble is one line in plain words. Only a bug has a stack trace. */
@Tag("system")
class LogLinesTest {
    private final Path directory;

    LogLinesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void a_full_disk_is_one_warning_that_names_the_directory() {
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.rollcall.raft");
        try (Stores stores = new Stores(directory)) {
            RaftStore store = stores.start("a");
            committed(store, register("x"));
            EntryMachine machine = store.engine().orElseThrow().machine();
            log.addAppender(logged);
            machine.notifyLogFailed(new IOException("No space left on " + directory), null);
            Eventually.until(
                    "another engine runs",
                    () -> store.engine().filter(now -> now.machine() != machine).isPresent());
        } finally {
            log.detachAppender(logged);
        }
        // Other tests may log at the same time.
        assertThat(logged.list)
                .filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.WARN)
                        && text(event).contains(directory.toString()))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.getFormattedMessage())
                            .isEqualTo("persistent entries: the log could not be written (No space left on " + directory
                                    + "). Look at the disk of " + directory.resolve("a")
                                    + "; the engine starts again");
                    assertThat(event.getThrowableProxy()).isNull();
                });
    }

    private static String text(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return event.getFormattedMessage() + (thrown == null ? "" : thrown.getMessage());
    }

    @Test
    void another_member_that_does_not_answer_is_explained_without_texts_of_the_network_library() {
        assertThat(GroupSurvey.reason(new IOException("INTERNAL: c@group-A73CB6362EC7: raftStorage is uninitialized.")))
                .isEqualTo("it is still starting");
        try (Stores stores = new Stores(directory, 3)) {
            RaftStore alone = stores.start("n0");
            Eventually.until("it says whom it waits for", () -> alone.status()
                    .why()
                    .endsWith("only 1 of 3 can be reached: n1 (cannot connect: does it run?),"
                            + " n2 (cannot connect: does it run?)"));
        }
    }
}
