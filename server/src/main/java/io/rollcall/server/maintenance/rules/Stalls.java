package io.rollcall.server.maintenance.rules;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.cluster.PeerCensus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Notes when a node last left requests unanswered, so that its polling clients may have kept an old list. Thread-safe. */
public final class Stalls {
    /** Clients usually wait this long for an answer. */
    private static final Duration TOLERATED_PAUSE = Duration.ofSeconds(5);

    /** About the same time, because a peer counts as silent only after a time-out. */
    private static final int TOLERATED_CHECKS = 3;

    private final LongSupplier nanos;
    private final Map<String, Integer> silentChecks = new HashMap<>();
    private final Map<String, Long> lastSilent = new HashMap<>();
    private long lastCheck;
    private long lastPause;

    Stalls(LongSupplier nanos) {
        this.nanos = nanos;
        lastCheck = nanos.getAsLong();
        lastPause = lastCheck;
    }

    /** Must be called once a second. A peer that refuses connections does not count, because its clients move at once. */
    synchronized void check(ClusterView view) {
        lastCheck = notePause();
        List<String> silent = PeerCensus.of(view).with(PeerCensus.Contact.NONE);
        silentChecks.keySet().retainAll(silent);
        for (String peer : silent) {
            if (silentChecks.merge(peer, 1, Integer::sum) > TOLERATED_CHECKS) {
                lastSilent.put(peer, lastCheck);
            }
        }
    }

    /** Returns the present time. */
    private long notePause() {
        long now = nanos.getAsLong();
        if (now - lastCheck > TOLERATED_PAUSE.toNanos()) {
            lastPause = now;
        }
        return now;
    }

    /** The time since this node was paused, or since a peer was silent that is not ignored. */
    public synchronized long nanosSinceLast(List<String> ignored) {
        long now = notePause();
        return lastSilent.entrySet().stream()
                .filter(peer -> !ignored.contains(peer.getKey()))
                .mapToLong(peer -> now - peer.getValue())
                .reduce(now - lastPause, Math::min);
    }
}
