package io.rollcall.replication.replica.cluster;

import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.state.LinkedNodes;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.SilentHomes;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.Part.HomeAge;
import io.rollcall.replication.wire.Silence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of the other nodes: which are alive, how many of their writes are missing here, and which of them keep
 * instances by self-preservation. The nodes exchange this state in summaries.
 */
public final class ClusterStatus {
    /** With more nodes than this, beats take several rounds to reach all of them. */
    private static final int MANY = 20;

    private final ReplicaState state;
    private final Vouches vouches;
    private final SilentHomes silentHomes;
    private final Coverage coverage;
    private final NodeIdentity identity;
    private final RecordTable table;
    private final Map<NodeId, List<NodeId>> preservedBy = new HashMap<>();
    private final TreeMap<NodeId, Long> knownSeq = new TreeMap<>();
    private boolean hasReachedAllPeers = true;

    public ClusterStatus(ReplicaState state, SilentHomes silentHomes, Coverage coverage, NodeIdentity identity) {
        this.state = state;
        this.silentHomes = silentHomes;
        this.coverage = coverage;
        this.identity = identity;
        this.vouches = state.vouches();
        this.table = state.table();
    }

    public OutboxItem.Summary summary(Set<NodeId> preserved) {
        List<OutboxItem.Summary.Progress> writers = new ArrayList<>();
        for (NodeId writer : table.writers()) {
            long beat = writer.equals(table.self()) ? identity.beat() : vouches.beat(writer);
            writers.add(new OutboxItem.Summary.Progress(
                    writer, table.reached(writer), beat, silentHomes.of(writer), sinceVouched(writer)));
        }
        return new OutboxItem.Summary(writers, coverage.retired(), List.copyOf(preserved));
    }

    private Duration sinceVouched(NodeId home) {
        long vouchedAt = vouches.vouchedAt(home);
        return !vouches.knows(home)
                        || vouches.isAlive(home, state.now(), beatTimeout())
                        || state.stays().has(home)
                ? Duration.ZERO
                : Duration.ofNanos(state.now() - vouchedAt);
    }

    /** Processes a peer's summary, and returns the peer's progress with each writer. */
    Vector receive(NodeId sender, OutboxItem.Summary summary) {
        if (summary.preserved().isEmpty()) {
            preservedBy.remove(sender);
        } else {
            preservedBy.put(sender, summary.preserved());
        }
        identity.retire(summary.retired());
        Duration timeout = beatTimeout();
        TreeMap<NodeId, Long> progress = new TreeMap<>();
        for (OutboxItem.Summary.Progress writer : summary.writers()) {
            NodeId id = writer.writer();
            if (id.equals(table.self())) {
                identity.reported(id, writer.seq(), writer.beat());
                continue;
            }
            if (id.name().equals(table.self().name())) {
                identity.namesakeReported(id, writer.beat());
            }
            if (coverage.isRetired(id)) {
                continue;
            }
            if (id.equals(sender)) {
                // The sender becomes known, even if it has written nothing yet.
                table.reach(id, 0);
            }
            progress.put(id, writer.seq());
            knownSeq.merge(id, writer.seq(), Math::max);
            // A relay's beat also rises when that relay merges the last writes of a home that died long ago.
            Duration recent = writer.sinceVouched().isZero() ? timeout : Duration.ZERO;
            vouches.heard(sender, id, writer.beat(), writer.seq(), table.reached(id), state.now(), recent);
            if (!writer.sinceVouched().isZero() && !state.stays().has(id)) {
                vouches.dateBack(id, writer.beat(), before(writer.sinceVouched()));
            }
            silentHomes.reported(id, writer.silence(), writer.beat());
        }
        return new Vector(progress);
    }

    /**
     * Notes the homes that a peer has heard, and returns those that are no longer remembered for that reason. The peer's
     * records must be merged first, or instances that it has removed would be listed.
     */
    List<NodeId> heardByPeer(PeerAnswer.Part part) {
        part.report().heard().reached().forEach(state.stays()::heardByPeer);
        List<NodeId> heard = state.stays().endHeard();
        for (HomeAge each : part.homes()) {
            if (heard.contains(each.home())) {
                vouches.correct(each.home(), each.beat(), before(each.sinceVouched()));
                silentHomes.reported(each.home(), each.silence(), each.beat());
            } else if (part.report().heard().reached().containsKey(each.home())) {
                state.stays().missedFor(each.home(), each.sinceVouched(), each.silence() == Silence.RELEASED);
            }
        }
        return heard;
    }

    private long before(Duration age) {
        return Math.max(state.now() - age.toNanos(), 1);
    }

    /** @param remembered the homes whose ages the peer has only from a last list */
    void receive(List<HomeAge> reported, Set<NodeId> remembered) {
        for (HomeAge each : reported) {
            NodeId home = each.home();
            if (home.equals(table.self())) {
                continue;
            }
            if (!coverage.isRetired(home)
                    && !remembered.contains(home)
                    && !state.stays().has(home)) {
                vouches.add(home, each.beat(), before(each.sinceVouched()));
                silentHomes.reported(home, each.silence(), each.beat());
            }
            if (home.name().equals(table.self().name())) {
                identity.namesakeReported(home, each.beat());
            }
        }
    }

    /** Whether another live node reports that it keeps the instances of {@code home} by self-preservation. */
    public boolean isPreservedElsewhere(NodeId home) {
        long now = state.now();
        preservedBy.keySet().removeIf(sender -> !vouches.isAlive(sender, now, Duration.ofMinutes(1)));
        for (List<NodeId> preserved : preservedBy.values()) {
            if (preserved.contains(home)) {
                return true;
            }
        }

        return false;
    }

    void merged(NodeId writer, long seq) {
        if (!writer.equals(table.self())) {
            table.reach(writer, seq);
            vouches.reached(writer, table.reached(writer));
        }
    }

    public void tick() {
        knownSeq.keySet().removeIf(coverage::isRetired);
    }

    /** Whether a home sent a sign of life so recently that renewals need not move its instances. */
    public boolean isAlive(NodeId home) {
        Duration limit = state.settings().homeDeadAfter();
        // In a large cluster, other nodes relay the beats, which takes longer.
        boolean large = current().size() > MANY;
        return vouches.isAlive(home, state.now(), large ? limit.multipliedBy(3).dividedBy(2) : limit);
    }

    public List<String> livingPeers() {
        return current().stream()
                .filter(node -> !node.equals(table.self()) && isAlive(node))
                .map(NodeId::name)
                .toList();
    }

    /**
     * Whether the cluster may be partitioned: some node's beats have stopped, but that node may still accept writes.
     */
    public boolean mayBeSplit() {
        return current().stream().anyMatch(node -> !node.equals(table.self()) && !isAlive(node) && !hasStopped(node));
    }

    /**
     * Whether something shows that this node may lack writes of its peers. Even without such a sign, it lacks the writes
     * that are on their way.
     */
    public boolean seemsBehind() {
        return lacksKnownWrites() || !identity.isSynced() || missesAPeer();
    }

    private boolean lacksKnownWrites() {
        for (Map.Entry<NodeId, Long> known : knownSeq.entrySet()) {
            if (known.getValue() > table.reached(known.getKey())) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #mayBeSplit}, but also counts a peer that has never answered, and that no record may name. */
    public boolean missesAPeer() {
        return !hasReachedAllPeers || mayBeSplit();
    }

    public void linked(LinkedNodes nodes) {
        hasReachedAllPeers = nodes.complete();
        silentHomes.linked(nodes);
    }

    /** Whether all nodes are alive, and this node has their writes. After a partition, the beats arrive first. */
    public boolean isCurrentWithAll() {
        return !lacksKnownWrites() && current().stream().allMatch(node -> node.equals(table.self()) || isAlive(node));
    }

    /** Returns the latest known incarnation of a node's name, 0 if none. */
    public long newestIncarnation(String name) {
        NodeId self = table.self();
        return name.equals(self.name()) ? self.incarnation() : vouches.newest(name);
    }

    /** Whether the process of a home has ended. False for a silent one, which may run beyond a partition. */
    public boolean hasStopped(NodeId home) {
        return isFormerIncarnation(home) || silentHomes.hasStopped(home);
    }

    public boolean isFormerIncarnation(NodeId home) {
        return home.name().equals(table.self().name()) || vouches.newest(home.name()) > home.incarnation();
    }

    /** The time within which a beat of every node arrives, even if some summaries are lost or relayed. */
    Duration beatTimeout() {
        return Duration.ofSeconds(Math.max(10, current().size()));
    }

    /** Returns every known node, without former incarnations. */
    private Collection<NodeId> current() {
        Map<String, NodeId> newest = new TreeMap<>();
        // Later incarnations follow earlier ones.
        table.writers().forEach(writer -> newest.put(writer.name(), writer));
        return newest.values();
    }

    public List<KnownNode> nodes(Set<NodeId> preserved) {
        long now = state.now();
        List<KnownNode> states = new ArrayList<>();
        for (NodeId node : current()) {
            boolean own = node.equals(table.self());
            long vouched = own ? now : vouches.vouchedAt(node);
            long reached = table.reached(node);
            states.add(new KnownNode(
                    node,
                    own || vouches.knows(node) ? Optional.of(Duration.ofNanos(now - vouched)) : Optional.empty(),
                    reached,
                    own ? 0 : Math.max(knownSeq.getOrDefault(node, 0L) - reached, 0),
                    state.homes().of(node),
                    state.live().hiddenOf(node),
                    preserved.contains(node) || isPreservedElsewhere(node)));
        }
        return states;
    }
}
