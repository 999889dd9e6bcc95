package io.rollcall.raft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.TcpProxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One history: eight clients perform a thousand operations on a few keys. The leader is lost at least once, and at
 * least one outcome stays unknown. The seed determines the faults, but not the timing of the processes.
 *
 * <p>Each operation needs a permit. Clients get many permits before and after a fault, and few during it, so that
 * enough operations are left for the time after the repair.
 */
final class HistoryRun {
    static final int OPERATIONS = 1_000;
    private static final int CLIENTS = 8;
    private static final int KEYS = 4;
    private static final int MOST_FAULTS = 6;
    private static final long MOST_SECONDS = 60;
    private static final long SLOWLY_NANOS = 100_000_000;

    private final Processes processes;
    private final long seed;
    private final List<Fault> leaderFaults;
    private final Random random;
    private final HistoryLog recording = new HistoryLog();
    private final Semaphore permits = new Semaphore(0);
    private final List<String> keys;
    private final List<HistoryClient> clients;
    private final List<Fault> faults = new ArrayList<>();
    private int given;

    /** @param leaderFaults faults that hit the leader. Consecutive seeds begin with each of them in turn */
    HistoryRun(Processes processes, long seed, List<Fault> leaderFaults) {
        this.processes = processes;
        this.seed = seed;
        this.leaderFaults = leaderFaults;
        // Mixes the seed, because neighbouring seeds begin with similar numbers.
        this.random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
        this.keys = IntStream.range(0, KEYS).mapToObj(i -> "h" + seed + "-" + i).toList();
        this.clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new HistoryClient(processes, recording, permits, i, keys, random.nextLong()))
                .toList();
    }

    /**
     * The result of a history.
     *
     * @param faults the injected faults in order
     * @param unexplained keys whose history is not linearizable
     */
    record Result(long seed, List<Fault> faults, HistoryLog recording, List<String> unexplained) {
        @Override
        public String toString() {
            return "history " + seed + ": " + faults + ", " + recording.size() + " operations, " + recording.unknown()
                    + " of unknown outcome";
        }
    }

    Result run() throws InterruptedException {
        List<Thread> threads = clients.stream()
                .map(client -> new Thread(client, "history client"))
                .toList();
        threads.forEach(Thread::start);
        try {
            play();
        } finally {
            clients.forEach(HistoryClient::end);
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(faults).as("the leader was lost").anyMatch(Fault::hitsLeader);
        assertThat(recording.unknown()).as("an outcome is unknown").isPositive();
        readAll();
        Result result = new Result(seed, faults, recording, recording.unexplained());
        if (result.unexplained().isEmpty()) {
            awaitEqual();
        }
        return result;
    }

    private void play() {
        give(150 + random.nextInt(200));
        trickle(0, () -> recording.size() >= 100);
        if (random.nextInt(3) == 0) {
            strike(Fault.CUT_FOLLOWER);
        }
        strike(leaderFaults.get(Math.floorMod(seed, leaderFaults.size())));
        while ((recording.unknown() == 0 || random.nextInt(6) == 0) && faults.size() < MOST_FAULTS) {
            strike(leaderFaults.get(random.nextInt(leaderFaults.size())));
        }
        give(OPERATIONS - given);
        trickle(0, () -> recording.size() >= OPERATIONS);
    }

    private void give(int count) {
        given += count;
        permits.release(count);
    }

    /**
     * Waits for a condition and hands out single permits meanwhile: the first {@code most} quickly, the rest slowly.
     * The rest may be needed if clients that get answers use up the first ones, while the condition requires a request
     * without an answer.
     */
    private void trickle(int most, BooleanSupplier until) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(MOST_SECONDS);
        int last = Math.min(OPERATIONS - 200, given + most);
        long next = System.nanoTime();
        while (!until.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("history " + seed + " stands still, after " + faults + " and "
                        + recording.size() + " operations: "
                        + processes.ids().stream().map(processes::status).toList());
            }
            if (given < last) {
                give(1);
                next = System.nanoTime() + SLOWLY_NANOS;
            } else if (most > 0 && given < OPERATIONS - 200 && System.nanoTime() > next) {
                give(1);
                next += SLOWLY_NANOS;
            }
            rest();
        }
    }

    private static void rest() {
        LockSupport.parkNanos(4_000_000);
    }

    private void strike(Fault fault) {
        faults.add(fault);
        String leader = processes.leader();
        List<String> others = processes.idsBut(leader);
        long struck = System.nanoTime();
        switch (fault) {
            case PAUSE_LEADER -> {
                processes.signal(leader, "STOP");
                try {
                    trickle(100, () -> hasLeader(others) && hasUnknown());
                    goOnWithoutIt();
                } finally {
                    processes.signal(leader, "CONT");
                }
            }
            case CUT_LEADER -> {
                processes.disturb(leader, manner());
                trickle(100, () -> hasLeader(others) && hasUnknown());
                goOnWithoutIt();
                processes.heal();
            }
            case CUT_FOLLOWER -> {
                processes.disturb(others.get(random.nextInt(others.size())), manner());
                int until = recording.size() + 50;
                trickle(80, () -> recording.size() >= until);
                processes.heal();
            }
            case KILL_LEADER -> {
                hang(leader);
                processes.kill(leader);
                trickle(100, () -> hasLeader(others));
                processes.startMissing();
            }
            case KILL_ALL -> {
                processes.killAll();
                processes.startMissing();
            }
            case LOSE_POWER -> {
                processes.killAll();
                processes.losePower(processes.ids());
                processes.startMissing();
            }
            case HANG_LEADER_DISK -> {
                processes.hangDisk(leader);
                trickle(10, () -> hasLeader(others));
                goOnFor(50, 500);
                processes.kill(leader);
                processes.losePower(List.of(leader));
                processes.startMissing();
            }
            case HANG_DISK -> hangDisk(leader, others);
        }
        trickle(50, () -> hasLeader(processes.ids()));
        trickle(20, () -> recording.firstChangeAfter(struck).isPresent());
        trickle(20, processes::areAllRunning);
    }

    private void hangDisk(String leader, List<String> followers) {
        int choice = random.nextInt(2);
        String hanging = followers.get(choice);
        processes.disturb(followers.get(1 - choice), TcpProxy::cut);
        processes.hangDisk(hanging);
        long hung = System.nanoTime();
        // Each new connection makes the leader repeat the entries that the follower has only in its memory.
        for (int i = 0; i < 12; i++) {
            goOnFor(4, 200);
            processes.link(leader, hanging).reset();
        }
        // Later changes may overwrite a lost one before any client reads it.
        boolean isAcknowledged = recording.firstChangeAfter(hung).isPresent();
        processes.kill(leader);
        processes.kill(hanging);
        processes.losePower(List.of(leader, hanging));
        processes.heal();
        processes.start(hanging);
        trickle(100, () -> hasLeader(followers));
        processes.startMissing();
        assertThat(isAcknowledged)
                .as("a change was acknowledged while only one disk worked")
                .isFalse();
    }

    /** Lets the clients go on, so that they ask the isolated member for values that have changed meanwhile. */
    private void goOnWithoutIt() {
        goOnFor(150, 200 + random.nextInt(1_000));
    }

    private void goOnFor(int operations, long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        trickle(operations, () -> System.nanoTime() > end);
    }

    /** Drops all data without an error, or refuses connections so that both sides notice at once. */
    private Consumer<TcpProxy> manner() {
        return random.nextBoolean() ? link -> link.drop(TcpProxy.Way.values()) : TcpProxy::cut;
    }

    /** Suspends half of the members for a moment before they are killed. */
    private void hang(String id) {
        if (random.nextBoolean()) {
            processes.signal(id, "STOP");
            goOnFor(20, random.nextInt(200));
        }
    }

    private boolean hasUnknown() {
        return recording.unknown() > 0;
    }

    private boolean hasLeader(List<String> some) {
        return processes.findLeader(some).isPresent();
    }

    /** Reads every key at every member, because the final values must fit the history too. */
    private void readAll() {
        for (HistoryClient client : clients.subList(0, 3)) {
            keys.forEach(key -> Processes.await().until(() -> client.read(key)));
        }
    }

    /** Waits until all members have the same entries and none is damaged. */
    private void awaitEqual() {
        Processes.await().until(() -> {
            Set<String> seen = new HashSet<>();
            processes.ids().forEach(id -> seen.add(String.valueOf(processes.ask(id, "all"))));
            return seen.size() == 1 && seen.stream().noneMatch(all -> all.contains("=broken") || all.equals("null"));
        });
    }
}
