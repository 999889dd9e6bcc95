package io.rollcall.raft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.history.Linearizability;
import io.rollcall.raft.history.Operation;
import io.rollcall.raft.processes.HistoryRun.Result;
import io.rollcall.raft.processes.StoreProcess.Reads;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Histories of a register are linearizable in spite of losses, pauses, partitions and faulty disks, and the check finds stale reads
 * that a test provokes. {@code -Dhistories=200} sets the number of histories, {@code -Dseed=4711} the first seed.
 */
@Tag("system")
class HistoriesTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int MANY = 10;
    private static final int READS = 8;
    private static final List<Fault> ANY = List.of(
            Fault.PAUSE_LEADER,
            Fault.CUT_LEADER,
            Fault.KILL_LEADER,
            Fault.KILL_ALL,
            Fault.LOSE_POWER,
            Fault.HANG_DISK,
            Fault.HANG_LEADER_DISK);

    /** By default, each fault occurs at least once. */
    private static final int HISTORIES = Integer.getInteger("histories", ANY.size());

    private final Processes processes;
    private final ExecutorService asking = Executors.newFixedThreadPool(READS);

    @RegisterExtension
    final TestExecutionExceptionHandler reporting = this::report;

    HistoriesTest(@TempDir Path directory) {
        this.processes = new Processes(directory);
    }

    @BeforeEach
    void start() {
        processes.startAll();
    }

    /** Saves the output and thread dumps of the members, which are lost when the members end. */
    private void report(ExtensionContext test, Throwable failure) throws Throwable {
        Path whole = Path.of("target", "histories", test.getRequiredTestMethod().getName());
        throw new AssertionError(failure.getMessage() + processes.report(whole), failure);
    }

    @AfterEach
    void close() {
        processes.close();
        asking.shutdownNow();
    }

    @Test
    void every_history_is_explained_by_one_order_and_nothing_acknowledged_is_lost() throws Exception {
        processes.answerReads(Reads.BY_BARRIER);
        for (int i = 0; i < HISTORIES; i++) {
            Result result = new HistoryRun(processes, SEED + i, ANY).run();
            requireExplained(result);
            if (HISTORIES > MANY && (i + 1) % MANY == 0) {
                System.out.println((i + 1) + " of " + HISTORIES + " histories, the last: " + result);
            }
        }
        // A history may write too few log entries for a snapshot, so the wait adds some.
        Processes.await().alias("the members take snapshots on the faulty disk").until(() -> {
            processes.ask(processes.leader(), "write filler v 0");
            return processes.ids().stream()
                    .flatMap(id -> processes.status(id).stream())
                    .anyMatch(status -> status.snapshotIndex() > 0);
        });
    }

    private static void requireExplained(Result result) throws IOException {
        if (!result.unexplained().isEmpty()) {
            Path file = Path.of("target", "histories", "seed-" + result.seed() + ".txt");
            result.recording().write(file, List.of(result.toString(), "no order explains " + result.unexplained()));
            throw new AssertionError("no order explains " + result.unexplained() + " in " + result + "; see "
                    + file.toAbsolutePath() + "; again with -Dhistories=1 -Dseed=" + result.seed());
        }
    }

    @Test
    void a_leader_that_was_stopped_answers_no_stale_read() {
        processes.answerReads(Reads.BY_BARRIER);
        assertThat(Linearizability.holds(readOfStoppedLeader("kept", leader -> {})))
                .isTrue();
    }

    @Test
    void a_stale_read_of_a_leader_that_was_stopped_is_found() {
        processes.answerReads(Reads.AT_ONCE);
        // Without its links, it cannot learn of the change before it answers.
        assertThat(Linearizability.holds(readOfStoppedLeader(
                        "stale", leader -> processes.disturb(leader, link -> link.drop(TcpProxy.Way.values())))))
                .isFalse();
    }

    /** Stops the leader, changes the key through the others, sends reads to the old leader, and resumes it. */
    private List<Operation> readOfStoppedLeader(String key, Consumer<String> beforeItResumes) {
        List<Operation> history = new ArrayList<>();
        String leader = processes.leader();
        history.add(write(leader, key, "old"));
        processes.signal(leader, "STOP");
        List<CompletableFuture<@Nullable String>> reads = new ArrayList<>();
        long invoked;
        try {
            String next = processes.leaderAmong(processes.idsBut(leader));
            history.add(write(next, key, "new"));
            beforeItResumes.accept(leader);
            invoked = System.nanoTime();
            // The resumed leader may answer the first of these reads before it notices its long pause.
            for (int i = 0; i < READS; i++) {
                reads.add(CompletableFuture.supplyAsync(() -> processes.ask(leader, "read " + key), asking));
            }
        } finally {
            processes.signal(leader, "CONT");
        }
        for (CompletableFuture<@Nullable String> read : reads) {
            String said = read.join();
            if (said != null && !said.equals("fail")) {
                String[] words = said.split(" ", -1);
                history.add(Operation.read(invoked, System.nanoTime(), words.length > 1 ? words[1] : null));
            }
        }
        return history;
    }

    private Operation write(String member, String key, String value) {
        long invoked = System.nanoTime();
        processes.awaitDone(member, "write " + key + " " + value + " 0");
        return Operation.write(invoked, System.nanoTime(), value);
    }

    @Test
    @LongRun
    void stale_reads_that_are_planted_are_found_in_histories() throws Exception {
        processes.answerReads(Reads.AT_ONCE);
        for (int i = 0; i < MANY; i++) {
            Result result =
                    new HistoryRun(processes, SEED - 1 - i, List.of(Fault.PAUSE_LEADER, Fault.CUT_LEADER)).run();
            if (!result.unexplained().isEmpty()) {
                System.out.println("planted stale reads found in history " + (i + 1) + ", " + result);
                return;
            }
        }
        throw new AssertionError("the check found no stale read in ten histories");
    }
}
