package io.rollcall.replication.replica.state;

import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.Silence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a home (the node that keeps an instance's lease) is dead or only silent, once it has stopped
 * confirming its instances. It counts as dead only if it refused a connection or was restarted right after its last
 * confirmation. After any other fault it counts as silent. Its clients may then still renew there, or wait for an
 * answer, which takes minutes with Spring's defaults. {@link HomeHolds} keeps the instances listed.
 *
 * <p>A node judges only the homes among its peers. Every node also adopts the judgements of other nodes, so that nodes
 * without a link to the home, and nodes that start later, list the same instances.
 *
 * <p>Guarded by the {@code Replica}'s lock, but any thread may ask which homes are silent, and for their time limits.
 */
public final class SilentHomes {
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
    private final long startedAt;
    private final ConcurrentSkipListMap<NodeId, Found> found = new ConcurrentSkipListMap<>();
    /** The last silence of each home that has answered again, until its time limit is over. */
    private final Map<NodeId, Ended> ended = new TreeMap<>();
    /** Since when each peer has answered no request of this node. */
    private final Map<NodeId, Long> unanswered = new TreeMap<>();

    /** When an operator released the instances of each home. A later confirmation by the home ends that. */
    private final Map<NodeId, Long> released = new TreeMap<>();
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
        this.startedAt = state.now();
    }

    public void linked(LinkedNodes nodes) {
        linked = nodes;
        stopped.keySet().removeAll(nodes.answering());
        nodes.known().forEach(peer -> unanswered.putIfAbsent(peer, state.now()));
        unanswered.keySet().retainAll(nodes.known());
        unanswered.keySet().removeAll(nodes.answering());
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
        end(home);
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
        if (silence == Silence.RELEASED && known == null && holdsAfterStop(home)) {
            // The beat does not matter here: a node that started after the home's end has heard none.
            release(home);
            return;
        }
        if (silence == Silence.NONE
                || limitNanos == 0
                || stopped.containsKey(home)
                || (silence != Silence.STOPPED && isReleased(home))
                || (known != null && known.silence.compareTo(silence) >= 0)
                || beat + SAME_BEAT < vouches.beat(home)
                || now > limitOf(home)
                || vouches.isAlive(home, now, state.settings().homeDeadAfter())) {
            return;
        }
        if (silence == Silence.RELEASED) {
            release(home);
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
        if (isReleased(home)) {
            return Silence.RELEASED;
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

    /** Returns when the silence of a node began. A silence still counts for {@code graceNanos} after the node has answered. */
    public OptionalLong silentSince(NodeId node, long graceNanos) {
        long now = state.now();
        Found known = found.get(node);
        if (known != null) {
            return isSilent(node) && now <= limitOf(node) ? OptionalLong.of(known.since) : OptionalLong.empty();
        }
        Ended last = ended.get(node);
        return last != null && now - last.at <= graceNanos ? OptionalLong.of(last.since) : OptionalLong.empty();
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
        return peers().anyMatch(peer -> silentSince(peer, graceNanos).isPresent());
    }

    /** Whether a node is silent by {@link #silentSince}, and already was when this node started. */
    public boolean hasStartedInSilence(long graceNanos) {
        return Stream.concat(found.keySet().stream(), ended.keySet().stream())
                .flatMapToLong(node -> silentSince(node, graceNanos).stream())
                .anyMatch(since -> since < startedAt);
    }

    /** Whether any node is silent or was silent recently. If not, callers can skip {@link #silentSince}. */
    public boolean hasRecentSilence() {
        return !found.isEmpty() || !ended.isEmpty();
    }

    /** Whether the instances of a home stay listed because of its silence, which lasts until {@link #limitOf}. */
    boolean isSilent(NodeId home) {
        Found known = found.get(home);
        return known != null && known.silence == Silence.HELD;
    }

    /** Whether the instances of a stopped or remembered home may be held, which lasts until {@link #limitAfterStop}. */
    boolean holdsAfterStop(NodeId home) {
        return limitNanos > 0
                && isGone(home)
                && !isReleased(home)
                && state.stays().mayHold(home)
                && state.now() <= limitAfterStop(home);
    }

    /** Whether a home is remembered, has stopped, or has a successor. */
    private boolean isGone(NodeId home) {
        if (state.stays().has(home)) {
            return true;
        }
        NodeId self = state.table().self();
        return !home.equals(self)
                && !vouches.isAlive(home, state.now(), state.settings().homeDeadAfter())
                && (stopped.containsKey(home)
                        || home.name().equals(self.name())
                        || vouches.newest(home.name()) > home.incarnation());
    }

    long limitAfterStop(NodeId home) {
        return state.stays().holdBeganAt(home) + limitNanos;
    }

    long limitOf(NodeId home) {
        return vouches.vouchedAt(home) + limitNanos;
    }

    /** Stops holding the instances of a home until it is alive again. */
    void release(NodeId home) {
        if (found.containsKey(home) || !isGone(home)) {
            find(home, Silence.RELEASED, state.now());
        }
        released.putIfAbsent(home, state.now());
        state.stays().endHold(home);
        changed = true;
    }

    boolean isReleased(NodeId home) {
        return released.containsKey(home);
    }

    private void find(NodeId home, Silence silence, long asOf) {
        found.put(home, new Found(silence, vouches.vouchedAt(home), asOf));
        changed = true;
    }

    private void end(NodeId home) {
        changed |= found.remove(home) != null;
    }

    /** The earliest time at which a home may become silent. Returns the current time while a silence is tracked. */
    long dueAt() {
        long now = state.now();
        if (changed || !found.isEmpty()) {
            return now;
        }
        long oldestVouch = vouches.known().stream()
                .filter(home -> !stopped.containsKey(home))
                .mapToLong(vouches::vouchedAt)
                .filter(at -> at >= now - limitNanos)
                .reduce(now, Math::min);
        return oldestVouch + state.settings().homeDeadAfter().toNanos();
    }

    /** Begins and ends silences. Returns whether any silence began or ended since the last tick. */
    boolean tick() {
        long now = state.now();
        found.forEach((home, known) -> {
            if (vouches.vouchedAt(home) > known.asOf) {
                if (known.silence == Silence.HELD) {
                    ended.put(home, new Ended(known.since, now));
                }
                end(home);
            } else if (now > limitOf(home)) {
                end(home);
            }
        });
        released.entrySet()
                .removeIf(each ->
                        vouches.vouchedAt(each.getKey()) > each.getValue() || now > limitAfterStop(each.getKey()));
        stopped.entrySet()
                .removeIf(each -> vouches.heardAt(each.getKey()).stream()
                                .anyMatch(at -> at > each.getValue() + LATE_BEATS.toNanos())
                        || (now > limitOf(each.getKey()) && state.homes().of(each.getKey()) == 0));
        for (NodeId home : vouches.silent(now, state.settings().homeDeadAfter())) {
            if (now <= limitOf(home) && isJudgedHere(home)) {
                judge(home, now);
            }
        }
        unanswered.forEach(this::noteOneWayLink);
        ended.values().removeIf(last -> now - last.since > limitNanos);
        boolean since = changed;
        changed = false;
        return since;
    }

    /**
     * A peer that this node hears but cannot call may lack its takeovers, and then forwards no renewals. For the
     * routes of leases, that counts as a silence which has just ended.
     */
    private void noteOneWayLink(NodeId peer, long since) {
        long heardAt = vouches.vouchedAt(peer);
        if (heardAt - since > state.settings().homeDeadAfter().toNanos() && !stopped.containsKey(peer)) {
            ended.put(peer, new Ended(since, heardAt));
        }
    }

    /**
     * Whether this node decides if a home is dead. It cannot do so for a node that is no longer its peer, because it
     * sends no requests there.
     */
    private boolean isJudgedHere(NodeId home) {
        return linked.known().contains(home) || (vouches.heardAt(home).isPresent() && linked.mayInclude(home.name()));
    }

    private void judge(NodeId home, long now) {
        if (vouches.newest(home.name()) > home.incarnation() || linked.hasSuccessorOf(home)) {
            seemsStopped(home);
        }
        if (!stopped.containsKey(home) && !found.containsKey(home) && !isReleased(home)) {
            find(home, Silence.HELD, now);
        }
    }
}
