package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.Silence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a home (the node that keeps an instance's lease) is dead or only silent, once it has stopped
 * confirming its instances. It counts as dead only if it refused a connection or was restarted right after its last
 * confirmation. After any other fault it counts as silent. Its clients may then still renew there, or wait for an
 * answer, which takes minutes with Spring's defaults. The instances of a silent home therefore stay listed for
 * {@link ReplicaSettings#silentHome} after its last confirmation.
 *
 * <p>A node judges only the homes among its peers. Every node also adopts the judgements of other nodes, so that nodes
 * without a link to the home, and nodes that start later, list the same instances.
 *
 * <p>Guarded by the {@code Replica}'s lock, but any thread may ask for the {@link #report}.
 */
public final class SilentHomes {
    public static final long NOT_SILENT = Long.MIN_VALUE;

    private static final Logger log = LoggerFactory.getLogger(SilentHomes.class);

    /**
     * How long other nodes may still relay the beats of a home that has stopped. A beat within this time does not prove
     * that the home is running.
     */
    private static final Duration LATE_BEATS = Duration.ofSeconds(10);

    /** A peer that missed more of the last beats of a home than this cannot judge its end, and is ignored. */
    static final long SAME_BEAT = 10;

    private final ReplicaState state;
    private final Vouches vouches;
    private final long limitNanos;
    private final ConcurrentSkipListMap<NodeId, Found> found = new ConcurrentSkipListMap<>();
    /** The last silence of each home that has answered again, until its time limit is over. */
    private final Map<NodeId, Ended> ended = new TreeMap<>();
    /** Homes that the log has reported, because some instances are listed only due to their silence. */
    private final Set<NodeId> reported = new TreeSet<>();
    /**
     * For each node, when the evidence arrived that it has stopped. A later sign of life cancels that evidence, because
     * a refused connection may also come from a firewall.
     */
    private final Map<NodeId, Long> stopped = new TreeMap<>();

    private LinkedNodes linked = LinkedNodes.NONE;

    private @Nullable MoveRequests moveRequests;

    /** Whether {@link #found} has changed since the last tick. */
    private boolean changed;

    /** A sign of life after {@code asOf} ends the silence. */
    private record Found(Silence silence, long since, long asOf) {}

    private record Ended(long since, long at) {}

    /** When this node asked all its clients to move. An unstable link repeats the request within one fault. */
    public record MoveRequests(long firstAt, long lastAt) {}

    public SilentHomes(ReplicaState state) {
        this.state = state;
        this.vouches = state.vouches();
        this.limitNanos = state.settings().silentHome().toNanos();
    }

    public void linked(LinkedNodes nodes) {
        linked = nodes;
        stopped.keySet().removeAll(nodes.answering());
    }

    /**
     * Records evidence that a node's process has ended. The evidence is ignored if the node has already been silent for
     * longer than {@link #LATE_BEATS}, because a host that hung may be restarted while its clients still wait for it.
     */
    public void seemsStopped(NodeId home) {
        if (state.now() - vouches.vouchedAt(home) <= LATE_BEATS.toNanos()) {
            stop(home);
        }
    }

    private void stop(NodeId home) {
        stopped.put(home, state.now());
        end(home, "its process has ended");
    }

    /** Whether there is evidence that the process of a home has ended, and its beats have ceased. */
    public boolean hasStopped(NodeId home) {
        return stopped.containsKey(home)
                && !vouches.isAlive(home, state.now(), state.settings().homeDeadAfter());
    }

    /** Processes the state of a home that another node sent. {@code beat} is the last one that reached that node. */
    public void reported(NodeId home, Silence silence, long beat) {
        Found known = found.get(home);
        long now = state.now();
        if (silence == Silence.NONE
                || limitNanos == 0
                || stopped.containsKey(home)
                || (known != null && known.silence.compareTo(silence) >= 0)
                || beat + SAME_BEAT < vouches.beat(home)
                || now > limitOf(home)
                || vouches.isAlive(home, now, state.settings().homeDeadAfter())) {
            return;
        }
        if (silence == Silence.RELEASED) {
            release(home, now, "an operator released them at another node");
        } else if (silence == Silence.HELD) {
            find(home, silence, now);
        } else if (!linked.answering().contains(home) && !missedItsEnd(home, beat)) {
            stop(home);
        }
    }

    /**
     * Whether another node has received later beats of a stopped home than this node has. If this node accepted the
     * stop, it would hide the home's instances before their clients have had time to move.
     */
    private boolean missedItsEnd(NodeId home, long lastBeat) {
        return isJudgedHere(home) && vouches.beat(home) + SAME_BEAT < lastBeat;
    }

    /** The state of a home as this node sends it to others. */
    public Silence of(NodeId home) {
        Found known = found.get(home);
        if (known != null) {
            return known.silence;
        }
        return hasStopped(home) && state.now() <= limitOf(home) ? Silence.STOPPED : Silence.NONE;
    }

    public List<NodeId> held() {
        List<NodeId> held = new ArrayList<>();
        found.forEach((home, known) -> {
            if (known.silence == Silence.HELD) {
                held.add(home);
            }
        });
        return held;
    }

    /**
     * Returns when the silence of a node began, or {@link #NOT_SILENT}. A silence still counts for {@code graceNanos}
     * after the node has answered again.
     */
    public long silentSince(NodeId node, long graceNanos) {
        long now = state.now();
        Found known = found.get(node);
        if (known != null) {
            return now <= heldUntil(node) ? known.since : NOT_SILENT;
        }
        Ended last = ended.get(node);
        return last != null && now - last.at <= graceNanos ? last.since : NOT_SILENT;
    }

    public Stream<NodeId> peers() {
        return linked.known().stream();
    }

    /** Records that the renewals of a lease may go to any peer from now on. */
    public void addRoutesToPeers(Lease lease) {
        peers().sorted().forEach(peer -> lease.renewsThrough(peer, state.now()));
    }

    public void askedClientsToMove() {
        long now = state.now();
        long firstAt = moveRequests != null && now - moveRequests.lastAt <= limitNanos ? moveRequests.firstAt : now;
        moveRequests = new MoveRequests(firstAt, now);
    }

    public @Nullable MoveRequests moveRequests() {
        return moveRequests;
    }

    /** Whether any peer is silent by {@link #silentSince}. */
    public boolean hasSilentPeer(long graceNanos) {
        return peers().anyMatch(peer -> silentSince(peer, graceNanos) != NOT_SILENT);
    }

    /** Whether any node is silent or was silent recently. If not, callers can skip {@link #silentSince}. */
    public boolean hasRecentSilence() {
        return !found.isEmpty() || !ended.isEmpty();
    }

    /** Until when the instances of a home stay listed because of its silence; 0 if it is not silent, or was released. */
    long heldUntil(NodeId home) {
        Found known = found.get(home);
        return known != null && known.silence == Silence.HELD ? limitOf(home) : 0;
    }

    /** Returns until when an instance is listed if nothing changes: while it counts as alive, or its home is silent. */
    long listedUntil(NodeId home, Lease lease) {
        return Math.max(state.stays().aliveUntil(home, lease), heldUntil(home));
    }

    private long limitOf(NodeId home) {
        return vouches.vouchedAt(home) + limitNanos;
    }

    /** Stops listing the instances of all silent homes until the home is alive again. */
    public void release() {
        long now = state.now();
        held().forEach(home -> release(home, now, "an operator released them"));
    }

    private void release(NodeId home, long now, String why) {
        find(home, Silence.RELEASED, now);
        logEnd(home, why);
    }

    private void find(NodeId home, Silence silence, long asOf) {
        found.put(home, new Found(silence, vouches.vouchedAt(home), asOf));
        changed = true;
    }

    private void end(NodeId home, String why) {
        if (found.remove(home) != null) {
            changed = true;
            logEnd(home, why);
        }
    }

    /** The earliest time at which a home may become silent. Returns the current time while a silence is tracked. */
    long dueAt() {
        long now = state.now();
        return changed || !found.isEmpty()
                ? now
                : vouches.oldestVouch(now - limitNanos, now)
                        + state.settings().homeDeadAfter().toNanos();
    }

    /** Begins and ends silences. Returns whether any silence began or ended since the last tick. */
    boolean tick() {
        long now = state.now();
        found.forEach((home, known) -> {
            if (vouches.vouchedAt(home) > known.asOf) {
                if (known.silence == Silence.HELD) {
                    ended.put(home, new Ended(known.since, now));
                }
                end(home, "the node answers again");
            } else if (now > limitOf(home)) {
                end(home, "the time of self-preservation.silent-home is over, and they are hidden");
            } else if (reported.contains(home) && state.homes().of(home) == 0) {
                logEnd(home, "all have renewed at another node or were cancelled");
            }
        });
        stopped.entrySet()
                .removeIf(each -> vouches.heardAt(each.getKey()) > each.getValue() + LATE_BEATS.toNanos()
                        || (now > limitOf(each.getKey()) && state.homes().of(each.getKey()) == 0));
        for (NodeId home : vouches.silent(now, state.settings().homeDeadAfter())) {
            if (now <= limitOf(home) && isJudgedHere(home)) {
                judge(home, now);
            }
        }
        ended.values().removeIf(last -> now - last.since > limitNanos);
        boolean since = changed;
        changed = false;
        return since;
    }

    /**
     * Whether this node decides if a home is dead. It cannot do so for a node that is no longer its peer, because it
     * sends no requests there.
     */
    private boolean isJudgedHere(NodeId home) {
        return linked.known().contains(home) || (vouches.heardAt(home) != 0 && linked.mayInclude(home.name()));
    }

    private void judge(NodeId home, long now) {
        if (vouches.newest(home.name()) > home.incarnation() || linked.hasSuccessorOf(home)) {
            seemsStopped(home);
        }
        if (!stopped.containsKey(home) && !found.containsKey(home)) {
            find(home, Silence.HELD, now);
        }
    }

    void logListed(HomeCounts listed) {
        for (NodeId home : listed.all()) {
            if (reported.add(home)) {
                state.count(ReplicationCounter.HOME_HELD);
                log.warn(
                        "{}. Instances that stay listed until {}, unless they renew at another node: {}."
                                + " If they are gone, rollcall evict --all-namespaces hides them at once",
                        reason(home),
                        wall(limitOf(home)),
                        listed.of(home));
            }
        }
    }

    private void logEnd(NodeId home, String why) {
        if (reported.remove(home)) {
            int left = state.homes().of(home) - state.live().hiddenOf(home);
            log.info(
                    "this node no longer holds the instances of node {}, of which {} are left: {}",
                    home.name(),
                    left,
                    why);
        }
    }

    private String reason(NodeId home) {
        return "node " + home.name() + " has been silent since " + wall(vouches.vouchedAt(home))
                + " and is not known to be dead, so its clients may still use it or wait for it";
    }

    private Instant wall(long nanos) {
        return state.wall().instant().plusNanos(nanos - state.now()).truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * The time until an instance appears as held in the {@link #report}; empty if its home is not silent. Any thread
     * may call this.
     */
    public Optional<Duration> untilHeld(InstanceKey key) {
        LiveInstance instance = found.isEmpty() ? null : state.live().listed(key);
        InstanceRecord record = instance == null ? null : state.table().live(key);
        if (instance == null || record == null || heldUntil(record.version().home()) == 0) {
            return Optional.empty();
        }
        long aliveUntil = state.stays().aliveUntil(record.version().home(), instance.lease());
        return Optional.of(Duration.ofNanos(Math.max(0, aliveUntil + 1 - state.now())));
    }

    /** Whether a listed instance is remembered, and its home is not silent. Any thread may call this. */
    public boolean isOnlyRemembered(InstanceKey key) {
        LiveInstance instance = state.live().listed(key);
        InstanceRecord record =
                instance != null && instance.isRemembered() ? state.table().live(key) : null;
        return record != null && heldUntil(record.version().home()) == 0;
    }

    /** The instances that are listed only because their home is silent. Any thread may call this. */
    public List<Protection.SilentHome> report() {
        List<NodeId> held = held();
        if (held.isEmpty()) {
            return List.of();
        }
        long now = state.now();
        TreeMap<NodeId, List<InstanceKey>> listed = new TreeMap<>();
        for (LiveInstance instance : state.live().allListed()) {
            InstanceRecord record = state.table().live(instance.key());
            NodeId home = record == null ? null : record.version().home();
            if (home != null && held.contains(home) && state.stays().aliveUntil(home, instance.lease()) < now) {
                listed.computeIfAbsent(home, first -> new ArrayList<>()).add(instance.key());
            }
        }
        List<Protection.SilentHome> report = new ArrayList<>();
        listed.forEach((home, keys) -> report.add(new Protection.SilentHome(
                home.name(), wall(vouches.vouchedAt(home)), wall(limitOf(home)), reason(home), keys)));
        return report;
    }
}
