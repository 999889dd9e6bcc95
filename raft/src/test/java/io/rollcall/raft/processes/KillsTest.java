package io.rollcall.raft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.processes.Processes.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills all members at random moments while clients write. Mostly their disks lose what was not forced, and in every third
 * round the disks of both followers hang before. After each restart, all acknowledged writes are present and
 * no entry is damaged. {@code -Dkills=50} sets the number of rounds.
 */
@Tag("system")
class KillsTest {
    private static final int KILLS = Integer.getInteger("kills", 2);
    private static final long SEED = Long.getLong("seed", 1);
    private static final int WRITERS = 6;

    private final Random random = new Random(SEED);
    private final Processes processes;
    private final List<KeyWriter> writers;
    private int lostFiles;

    KillsTest(@TempDir Path directory) {
        processes = new Processes(directory);
        writers = IntStream.range(0, WRITERS)
                .mapToObj(i -> new KeyWriter(processes, i, SEED))
                .toList();
    }

    @Test
    void nothing_acknowledged_is_lost_and_no_entry_is_half_there_however_often_all_are_killed() throws Exception {
        List<Thread> threads =
                writers.stream().map(writer -> new Thread(writer, "key writer")).toList();
        try (processes) {
            processes.startAll();
            threads.forEach(Thread::start);
            for (int i = 0; i < KILLS; i++) {
                long before = acknowledged();
                Processes.await().until(() -> acknowledged() > before);
                rest(random.nextInt(1_500));
                boolean hangs = i % 3 == 0;
                if (hangs) {
                    hangFollowers();
                }
                killAll();
                if (hangs || random.nextInt(4) > 0) {
                    lostFiles += processes.losePower(processes.ids());
                }
                if (random.nextInt(4) == 0) {
                    processes.startMissing();
                    rest(random.nextInt(3_000));
                    killAll();
                }
                check();
                if (KILLS > 10 && (i + 1) % 10 == 0) {
                    System.out.println((i + 1) + " of " + KILLS + " kills of all, " + acknowledged()
                            + " writes acknowledged, all there");
                }
            }
        } finally {
            writers.forEach(KeyWriter::end);
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(lostFiles).as("files that lost what was not forced").isPositive();
    }

    private long acknowledged() {
        return writers.stream().mapToLong(KeyWriter::acknowledged).sum();
    }

    private static void rest(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** The new connections make the leader repeat the entries that the followers have only in their memory. */
    private void hangFollowers() {
        String leader = processes.leader();
        processes.idsBut(leader).forEach(processes::hangDisk);
        List<Long> before = writers.stream().map(KeyWriter::acknowledged).toList();
        for (int i = 0; i < 10; i++) {
            rest(200);
            processes
                    .idsBut(leader)
                    .forEach(follower -> processes.link(leader, follower).reset());
        }
        for (int i = 0; i < WRITERS; i++) {
            // The write that was in flight may be on two disks.
            assertThat(writers.get(i).acknowledged() - before.get(i))
                    .as("writes acknowledged while only one disk worked")
                    .isLessThanOrEqualTo(1);
        }
    }

    /** Kills all members at the same moment or one after the other. */
    private void killAll() {
        if (random.nextBoolean()) {
            List<String> order = new ArrayList<>(processes.ids());
            Collections.shuffle(order, random);
            for (String id : order.subList(0, 2)) {
                processes.kill(id);
                rest(random.nextInt(300));
            }
        }
        processes.killAll();
    }

    private void check() {
        writers.forEach(KeyWriter::pause);
        try {
            processes.startAll();
            for (String id : processes.ids()) {
                Processes.await().until(() -> !Objects.equals(processes.ask(id, "read w0-0"), "fail"));
            }
            Set<Map<String, String>> seen = new HashSet<>();
            processes.ids().forEach(id -> seen.add(entries(id)));
            assertThat(seen).as("what the members hold, at %s", statuses()).hasSize(1);
            Map<String, String> entries = seen.iterator().next();
            assertThat(entries).doesNotContainValue("broken");
            writers.forEach(writer -> writer.requireIn(entries));
        } finally {
            writers.forEach(KeyWriter::goOn);
        }
    }

    private List<Status> statuses() {
        return processes.ids().stream()
                .map(id -> processes.status(id).orElseThrow())
                .toList();
    }

    private Map<String, String> entries(String id) {
        Map<String, String> entries = new TreeMap<>();
        // On a busy machine, the first answer may come too late.
        String said = Processes.await().until(() -> processes.ask(id, "all"), Objects::nonNull);
        for (String entry : said.substring(said.indexOf(' ') + 1).split(" ", -1)) {
            entries.put(
                    entry.substring(0, entry.indexOf('=')),
                    entry.substring(entry.indexOf('=') + 1, entry.lastIndexOf(':')));
        }
        return entries;
    }
}
