package io.rollcall.server.liveness.crashes;

import static io.rollcall.server.liveness.crashes.Evidence.SECOND;

import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Knows when this node has reached any port. A failed connect says something about its instance only if another port has
 * accepted at that time, because otherwise the network may have failed. Confined to the detector's loop.
 */
final class Witnesses {
    /** A connect sends its second SYN after a second, so it fails only if its port was unreachable for longer than this. */
    private static final long AFTER_START = SECOND / 2;

    private static final long KEPT = 8 * SECOND;
    private static final long PRECISION = SECOND / 10;
    private static final int ASKED_AT_ONCE = 3;
    private static final int MOST_VISITED = 200;

    private final ClientRequests requests;
    private final Replica replica;

    /** When the accepted connects of the last seconds began. */
    private final NavigableSet<Long> accepted = new TreeSet<>();

    private Iterator<TrackedInstance> candidates = Collections.emptyIterator();
    private Iterator<InstanceRecord> strangers = Collections.emptyIterator();
    private long nextAskAt;

    Witnesses(ClientRequests requests, Replica replica) {
        this.replica = replica;
        this.requests = requests;
    }

    void accepted(long startedAt) {
        if (accepted.subSet(startedAt - PRECISION, true, startedAt, true).isEmpty()) {
            accepted.add(startedAt);
            accepted.headSet(startedAt - KEPT).clear();
        }
    }

    /** Whether a port has accepted between {@code since} and a failed connect that began at {@code startedAt}. */
    boolean confirm(long since, long startedAt) {
        Long last = accepted.floor(startedAt + AFTER_START);
        return last != null && last >= Math.max(since, startedAt - KEPT);
    }

    /**
     * Connects to a few instances that seem well, because a kept connection gets no regular probe. A failure means nothing.
     * The caller must hold the monitor of no instance.
     */
    void ask(ConnectQueue connects) {
        if (requests.now() < nextAskAt) {
            return;
        }
        nextAskAt = requests.now() + AFTER_START - PRECISION;
        if (!candidates.hasNext()) {
            candidates = requests.all().iterator();
        }
        int asked = 0;
        for (int visited = 0; visited < MOST_VISITED && asked < ASKED_AT_ONCE && candidates.hasNext(); visited++) {
            TrackedInstance each = candidates.next();
            synchronized (each) {
                if (each.target != null && each.source != null && each.evidence.seemsWell()) {
                    asked += connects.connect(each.target, each.source, result -> {}) ? 1 : 0;
                }
            }
        }
        if (asked == 0) {
            askElsewhere(connects);
        }
    }

    /** A node that has just restarted, or whose instances were all on one host, has no witness of its own. */
    private void askElsewhere(ConnectQueue connects) {
        if (!strangers.hasNext()) {
            Set<NodeId> homes = new HashSet<>(replica.holds().heardHomes());
            homes.remove(replica.self());
            strangers = replica.holds()
                    .coveredAt(homes)
                    .filter(record -> record.hold().isClear())
                    .iterator();
        }
        for (int asked = 0; asked < ASKED_AT_ONCE && strangers.hasNext(); asked++) {
            InstancePort target = InstancePort.of(strangers.next().requireEncoded());
            if (target != null) {
                // The record says that its home had permission, so the instance counts as its own registrar.
                connects.connect(target, target.address(), result -> {});
            }
        }
    }
}
