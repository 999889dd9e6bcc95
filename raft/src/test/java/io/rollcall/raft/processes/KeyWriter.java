package io.rollcall.raft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of its keys, so it knows the possible values of each. It writes some keys repeatedly and others once,
 * because old entries must survive too.
 */
final class KeyWriter implements Runnable {
    private static final int KEYS = 20;
    private static final int MOST_FILLER = 4_000;

    private final Processes processes;
    private final int number;
    private final String member;
    private final Random random;
    private final Map<String, Stored> keys = new TreeMap<>();
    /** The read lock is held while a write is in flight. */
    private final ReadWriteLock gate = new ReentrantReadWriteLock(true);

    private int written;
    private long acknowledged;
    private volatile boolean over;

    KeyWriter(Processes processes, int number, long seed) {
        this.processes = processes;
        this.number = number;
        this.member = processes.ids().get(number % processes.ids().size());
        this.random = new Random(seed + number);
    }

    /** The last acknowledged value of a key, and the later values with an unknown outcome. */
    private static final class Stored {
        private @Nullable String acknowledged;
        private final List<String> maybe = new ArrayList<>();

        private boolean allows(@Nullable String value) {
            return value == null ? acknowledged == null : value.equals(acknowledged) || maybe.contains(value);
        }
    }

    @Override
    public void run() {
        while (!over) {
            boolean asked;
            gate.readLock().lock();
            try {
                asked = write();
            } finally {
                gate.readLock().unlock();
            }
            if (!asked) {
                LockSupport.parkNanos(5_000_000);
            }
        }
    }

    private boolean write() {
        String value = "v" + ++written;
        String key = "w" + number + (random.nextInt(10) == 0 ? "-once" + written : "-" + random.nextInt(KEYS));
        String said = processes.ask(member, "write " + key + " " + value + " " + random.nextInt(MOST_FILLER));
        if (said != null && !said.equals("unknown") && !said.startsWith("done")) {
            return false;
        }
        synchronized (this) {
            Stored stored = keys.computeIfAbsent(key, unseen -> new Stored());
            if (said != null && said.startsWith("done")) {
                acknowledged++;
                stored.acknowledged = value;
                stored.maybe.clear();
            } else {
                stored.maybe.add(value);
            }
        }
        return true;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    /** Waits for the write in flight and blocks further ones until {@link #goOn}. */
    void pause() {
        gate.writeLock().lock();
    }

    void goOn() {
        gate.writeLock().unlock();
    }

    void end() {
        over = true;
    }

    /**
     * Compares the entries of the members with the acknowledged writes. Unknown outcomes are settled at this point: the
     * members that received these writes were killed, so no write can take effect later.
     */
    synchronized void requireIn(Map<String, String> entries) {
        keys.forEach((key, stored) -> {
            @Nullable String value = entries.get(key);
            assertThat(stored.allows(value))
                    .as(
                            "%s holds %s; acknowledged was %s, then perhaps %s",
                            key, value, stored.acknowledged, stored.maybe)
                    .isTrue();
            stored.acknowledged = value;
            stored.maybe.clear();
        });
        assertThat(entries.keySet().stream().filter(key -> key.startsWith("w" + number + "-")))
                .allMatch(keys::containsKey);
    }
}
