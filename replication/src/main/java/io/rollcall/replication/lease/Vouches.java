package io.rollcall.replication.lease;

import io.rollcall.replication.record.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Records which homes are alive, and when each last vouched for its instances. Each node numbers its rounds of
 * summaries. Only these numbers, called beats, prove life, so a relay cannot make a dead home look
 * alive. A home is alive when a higher beat of it arrives, directly or through a relay. It has vouched when this node
 * has also merged everything that the home had written by that beat; otherwise a vouch could renew instances that the
 * home has already removed.
 *
 * <p>Guarded by the {@link io.rollcall.replication.replica.Replica}'s lock, except that any thread may ask when a home vouched.
 * Times are nanoseconds of the {@link ActiveClock}.
 */
public final class Vouches {
    /** The minimum validity of a vouch, even for a shorter lease, because summaries may be late. */
    private static final Duration SHORTEST_VOUCH = Duration.ofSeconds(10);

    private final ConcurrentSkipListMap<NodeId, Home> homes = new ConcurrentSkipListMap<>();

    /** The last beat of each home that each node reported. */
    private final Map<Report, LastBeat> lastBeats = new HashMap<>();

    private record Report(NodeId sender, NodeId home) {}

    private record LastBeat(long beat, long at) {}

    private record Pending(long seq, long beat, long at) {}

    private static final class Home {
        /** Whether only the name is known, so that another node's knowledge replaces the times here. */
        private boolean guessed = true;

        /** The highest known beat. */
        private long beat;

        /**
         * The highest beat that proved the home alive and whose writes are all merged here. Only this beat is relayed:
         * a receiver with the same progress as this node would wrongly count a higher one as a vouch.
         */
        private long shown;

        private long aliveAt;
        private volatile long vouchedAt;
        /** The oldest vouch whose writes are not all merged yet. */
        private @Nullable Pending pending;

        Home(long now) {
            aliveAt = now;
            vouchedAt = now;
        }
    }

    /** Adds an unknown home as if it had vouched now, so that it has one lease to send a sign of life. */
    public void add(NodeId home, long now) {
        homes.computeIfAbsent(home, unknown -> new Home(now));
    }

    /**
     * Adds an unknown home as another node reports it. The highest beat wins, and for equal beats the earlier time:
     * otherwise each restart of a node would extend the leases of a dead home.
     */
    public void add(NodeId home, long beat, long vouchedAt) {
        Home known = homes.computeIfAbsent(home, unknown -> new Home(vouchedAt));
        if (known.guessed) {
            boolean later = beat > known.beat;
            known.beat = Math.max(known.beat, beat);
            known.aliveAt = later ? vouchedAt : Math.min(known.aliveAt, vouchedAt);
            known.vouchedAt = later ? vouchedAt : Math.min(known.vouchedAt, vouchedAt);
        }
    }

    /**
     * Takes the earlier time that a summary gives for the highest known beat of a home, if this node has never heard that
     * home. A node that cannot pull has no other source, and would count from its own start.
     */
    public void dateBack(NodeId home, long beat, long vouchedAt) {
        Home known = homes.get(home);
        if (known != null && beat == known.beat) {
            add(home, beat, vouchedAt);
        }
    }

    /** Replaces the times that a last list has given to a home by those of a peer that has heard the home. */
    public void correct(NodeId home, long beat, long vouchedAt) {
        Home known = homes.computeIfAbsent(home, unknown -> new Home(vouchedAt));
        known.beat = Math.max(known.beat, beat);
        known.vouchedAt = known.shown == 0 ? vouchedAt : Math.max(known.vouchedAt, vouchedAt);
        known.aliveAt = known.guessed ? vouchedAt : Math.max(known.aliveAt, vouchedAt);
    }

    /**
     * Processes the entry for one home in a summary. A beat that the home itself sends proves that it is alive. A
     * relayed beat proves this only if the same node reported a lower one within {@code timeout}: the first summary
     * after a partition may contain an old beat of a home that died long ago. {@code reached} is the home's last write
     * that this node has merged, {@code seq} the last one at that beat.
     */
    public void heard(NodeId sender, NodeId home, long beat, long seq, long reached, long now, Duration timeout) {
        Home known = homes.computeIfAbsent(home, unknown -> new Home(now));
        LastBeat before = lastBeats.put(new Report(sender, home), new LastBeat(beat, now));
        if (beat <= known.beat) {
            return;
        }
        known.beat = beat;
        boolean rising = before != null && before.beat < beat && now - before.at <= timeout.toNanos();
        if (!rising && !sender.equals(home)) {
            return;
        }
        known.guessed = false;
        known.aliveAt = now;
        if (seq <= reached) {
            known.shown = beat;
            known.vouchedAt = now;
            known.pending = null;
        } else if (known.pending == null) {
            known.pending = new Pending(seq, beat, now);
        }
    }

    /** Completes a pending vouch once this node has merged the home's writes up to it. */
    public void reached(NodeId home, long seq) {
        Home known = homes.get(home);
        if (known != null && known.pending != null && seq >= known.pending.seq) {
            known.shown = Math.max(known.shown, known.pending.beat);
            known.vouchedAt = Math.max(known.vouchedAt, known.pending.at);
            known.pending = null;
        }
    }

    /** The highest beat by which a home has vouched here, 0 if it has not vouched yet. */
    public long beat(NodeId home) {
        Home known = homes.get(home);
        return known == null ? 0 : known.shown;
    }

    public boolean knows(NodeId home) {
        return homes.containsKey(home);
    }

    /** An unknown home counts as having vouched at the beginning of the clock, which no lease reaches back to. */
    public long vouchedAt(NodeId home) {
        Home known = homes.get(home);
        return known == null ? 0 : known.vouchedAt;
    }

    /** Returns the time before which no instance of a home has to be hidden, whatever its lease. */
    public long aliveUntil(NodeId home) {
        return vouchedAt(home) + SHORTEST_VOUCH.toNanos();
    }

    /** Returns until when an instance counts as alive, by the vouches of its home or by its own renewals here. */
    public long aliveUntil(NodeId home, Lease lease) {
        long vouchedAt = Math.max(vouchedAt(home), lease.formerVouchAt());
        return Math.max(Math.max(vouchedAt + lease.duration().toNanos(), aliveUntil(home)), lease.dueAt());
    }

    /**
     * When a beat last showed that the given node was alive; empty if that node is known only from records or from a copy
     * of the registry.
     */
    public OptionalLong heardAt(NodeId home) {
        Home known = homes.get(home);
        return known == null || known.guessed ? OptionalLong.empty() : OptionalLong.of(known.aliveAt);
    }

    public boolean isAlive(NodeId home, long now, Duration limit) {
        Home known = homes.get(home);
        return now - (known == null ? 0 : known.aliveAt) <= limit.toNanos();
    }

    /** The latest known incarnation of a name, 0 if none. */
    public long newest(String name) {
        NodeId last = homes.floorKey(new NodeId(name, Long.MAX_VALUE));
        return last != null && last.name().equals(name) ? last.incarnation() : 0;
    }

    public List<NodeId> silent(long now, Duration limit) {
        List<NodeId> silent = new ArrayList<>();
        homes.forEach((id, home) -> {
            if (now - home.vouchedAt > limit.toNanos()) {
                silent.add(id);
            }
        });
        return silent;
    }

    public List<NodeId> known() {
        return List.copyOf(homes.keySet());
    }

    public void forget(NodeId home) {
        homes.remove(home);
        lastBeats.keySet().removeIf(report -> report.home.equals(home) || report.sender.equals(home));
    }
}
