package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.clients.OperatorView;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the writers and the operator did, and the lists that follow from it. It never asks a node.
 *
 * <p>Each change has a deadline. Until then, a reader may have the state before or after it. A fault postpones the
 * deadlines that have not passed, and none that have. A node that was down may lack the changes of that time, until it meets
 * a peer that has them.
 */
final class Truth {
    /** Seconds in which a change reaches every reader while there is no fault. A reader looks once a second. */
    static final int LAG = 3;

    /** Seconds in which the other nodes learn which instances a node holds. */
    private static final int HELD_REPORT = 3;

    private static final long OPEN = Long.MAX_VALUE;

    private final LongSupplier second;
    private final Map<String, Facts> byAddress = new LinkedHashMap<>();
    private final List<Deadline> deadlines = new ArrayList<>();

    /** For each outdated node, the second up to which the deadlines bind it. */
    private final Map<VirtualNode, Long> currentUntil = new HashMap<>();

    private final Set<VirtualNode> restartedCutOff = new HashSet<>();
    private boolean isDisturbed;
    private boolean mayRemember;
    private long lastFaultAt = -1;

    /** The history of one instance. */
    private static final class Facts {
        private final InstanceWriter writer;
        private Deadline listed;
        private @Nullable Drain drain;
        private @Nullable End end;

        /** For each node, the last renewal on its side of any split. */
        private final Map<VirtualNode, Renewal> renewals = new HashMap<>();

        /** The nodes that have missed the renewals in this fault, and may therefore skip the instance. */
        private final Set<VirtualNode> skippers = new HashSet<>();

        /** The nodes that may have become the home by the last registration, each with the number of its run. */
        private final Map<VirtualNode, Integer> homes = new HashMap<>();

        private boolean hasChangedSides;
        private boolean mayHaveLostDrain;

        /** Whether no node may keep the lease: the home has ended, and no renewal makes another node the home. */
        boolean mayLackHome() {
            return writer.kind == InstanceWriter.Kind.LONG_LEASE
                    && homes.entrySet().stream()
                            .anyMatch(home ->
                                    home.getKey().isDown() || home.getKey().starts() != home.getValue());
        }

        Facts(InstanceWriter writer, Deadline listed) {
            this.writer = writer;
            this.listed = listed;
        }
    }

    /** A drain that {@code node} has confirmed in the second {@code at}. */
    private record Drain(VirtualNode node, long at, Deadline everywhere) {}

    /** @param starts identifies the run of the node */
    private record Renewal(long at, int starts) {}

    /** The end of an instance. If the nodes may hold it after {@code expired}, callers get it until {@code unused}. */
    private record End(ListRule rule, Deadline expired, Deadline unused) {
        End(ListRule rule, Deadline gone) {
            this(rule, gone, gone);
        }

        boolean mayBeHeld() {
            return !expired.equals(unused);
        }
    }

    private final class Deadline {
        private long at;
        private int secondsAfterFault;

        Deadline(int seconds, int secondsAfterFault) {
            this.at = isDisturbed ? OPEN : second.getAsLong() + seconds;
            this.secondsAfterFault = secondsAfterFault;
            deadlines.add(this);
        }

        boolean hasPassed() {
            return second.getAsLong() >= at;
        }

        boolean binds(VirtualNode node) {
            return hasPassed() && at <= currentUntil.getOrDefault(node, OPEN);
        }
    }

    Truth(LongSupplier second) {
        this.second = second;
    }

    private Facts of(InstanceWriter writer) {
        return Objects.requireNonNull(byAddress.get(writer.address));
    }

    void started(InstanceWriter writer) {
        Deadline listed = new Deadline(LAG, 0);
        if (writer.kind == InstanceWriter.Kind.NATIVE && currentUntil.size() > 1) {
            // With two nodes down, a persistent entry has to wait for a majority.
            listed.at = OPEN;
        }
        byAddress.put(writer.address, new Facts(writer, listed));
    }

    /**
     * In a split, the instance renews at a side that it did not use before. Its old side cannot tell this from a death,
     * and may leave it out until the split is over.
     */
    void changedSides(InstanceWriter writer) {
        of(writer).listed = new Deadline(LAG, 0);
        of(writer).hasChangedSides = true;
    }

    void drained(InstanceWriter writer, VirtualNode node) {
        of(writer).drain = new Drain(node, second.getAsLong(), new Deadline(LAG, 0));
    }

    boolean isDrained(InstanceWriter writer) {
        return of(writer).drain != null;
    }

    /** Whether the instance has no drain that one of these nodes may lack. */
    boolean isAnyDrainKnown(InstanceWriter writer, List<VirtualNode> nodes) {
        Drain drain = of(writer).drain;
        return drain == null || nodes.stream().allMatch(drain.everywhere::binds);
    }

    /** One of these nodes has confirmed the cancel. In a fault, that node may not have received a new instance yet. */
    void cancelled(InstanceWriter writer, List<VirtualNode> nodes) {
        int afterFault = nodes.stream().allMatch(of(writer).listed::binds) ? 0 : writer.staysSeconds();
        of(writer).end = new End(ListRule.TRUE_LIST_SOON, new Deadline(LAG, afterFault));
    }

    /** The instance has ended without a cancel. After a fault, it may stay for a whole lease. */
    void died(InstanceWriter writer, int staysSeconds) {
        of(writer).end = new End(ListRule.DRAINED_AND_DEAD_GO, new Deadline(staysSeconds + LAG, writer.staysSeconds()));
    }

    /** Whether at least half of the group certainly counts as renewing, by the exact rules of docs/dead-hosts.md. */
    boolean halfRenews() {
        int surplus = 0;
        for (Facts facts : byAddress.values()) {
            boolean mayBeUp = facts.drain == null || facts.mayHaveLostDrain;
            if (facts.end == null && facts.drain == null) {
                surplus += facts.mayLackHome() ? -1 : 1;
            } else if (facts.end != null
                    && !facts.end.expired.hasPassed()
                    && mayBeUp
                    && (facts.writer.staysSeconds() <= FaultRun.LEASE || facts.mayLackHome())) {
                surplus--;
            }
        }
        return surplus >= 0;
    }

    /** The nodes may hold each dead instance that is still listed. If {@link #halfRenews}, they must skip it after half a lease. */
    void deadMayBeHeld() {
        boolean mustSkip = halfRenews();
        for (Facts facts : byAddress.values()) {
            End end = facts.end;
            if (end != null && !end.expired.hasPassed()) {
                int left = Math.max(facts.writer.staysSeconds(), (int) (end.expired.at - second.getAsLong()))
                        + HELD_REPORT;
                int untilSkip = mustSkip ? left + facts.writer.leaseSeconds / 2 + LAG : Integer.MAX_VALUE;
                facts.end = new End(end.rule, new Deadline(left, 0), new Deadline(untilSkip, 0));
            }
        }
    }

    void heldAreEvicted() {
        for (Facts facts : byAddress.values()) {
            if (facts.end != null && facts.end.mayBeHeld()) {
                died(facts.writer, facts.end.expired.hasPassed() ? 0 : facts.writer.staysSeconds());
            }
        }
    }

    void registered(InstanceWriter writer, List<VirtualNode> possibleHomes) {
        of(writer).homes.clear();
        possibleHomes.forEach(home -> of(writer).homes.put(home, home.starts()));
    }

    /** A registration or a renewal has reached this node's side of any split. */
    void renewed(InstanceWriter writer, VirtualNode node) {
        Facts facts = of(writer);
        Renewal last = facts.renewals.put(node, new Renewal(second.getAsLong(), node.starts()));
        if (facts.drain != null
                && last != null
                && node.equals(writer.lastNode())
                && returnsAfterItsLease(facts, last)) {
            facts.mayHaveLostDrain = true;
        }
    }

    /**
     * The known issue "A drained instance that kept running is UP again". The side that the client had left has evicted
     * the instance, and takes its registration for that of a new process.
     */
    private boolean returnsAfterItsLease(Facts facts, Renewal last) {
        return facts.writer.kind == InstanceWriter.Kind.EUREKA
                && facts.hasChangedSides
                && second.getAsLong() - last.at >= facts.writer.leaseSeconds;
    }

    /**
     * Runs once a second for each node on the larger side of a split. Such a node cannot tell a dead host from the other
     * side. After a restart, it takes its peers' longest wait for all held instances.
     */
    void missesRenewals(VirtualNode node) {
        for (Facts facts : byAddress.values()) {
            Renewal last = facts.renewals.get(node);
            int lease = facts.writer.staysSeconds();
            if (last != null
                    && second.getAsLong() - last.at >= (last.starts == node.starts() ? lease * 3 / 2 : lease)) {
                facts.skippers.add(node);
            }
        }
    }

    void faultBegins() {
        isDisturbed = true;
        lastFaultAt = second.getAsLong();
        deadlines.stream().filter(deadline -> !deadline.hasPassed()).forEach(deadline -> deadline.at = OPEN);
    }

    /** Nodes may now remember instances that have died lately, for a lease and at least for the restart grace. */
    void lastListsAreUsed() {
        mayRemember = true;
    }

    void lostDisk(VirtualNode node) {
        currentUntil.put(node, -1L);
    }

    /** Until the split ends, the node cannot tell whether the instances of the other side have outlived their leases. */
    void restartsCutOff(VirtualNode node) {
        restartedCutOff.add(node);
    }

    /** The node must now have each change that one of the peers has. */
    void merged(VirtualNode node, List<VirtualNode> peers) {
        peers.forEach(peer -> currentUntil.computeIfPresent(
                node, (same, own) -> Math.max(own, currentUntil.getOrDefault(peer, OPEN))));
    }

    /** The fault has ended, except at the nodes that stay down. Clients have had their time to recover. */
    void faultIsOver(List<VirtualNode> down) {
        currentUntil.keySet().retainAll(down);
        down.forEach(node -> currentUntil.putIfAbsent(node, lastFaultAt));
        restartedCutOff.clear();
        for (Facts facts : byAddress.values()) {
            facts.skippers.clear();
            facts.hasChangedSides = false;
            if (mayRemember && facts.end != null && facts.end.expired.secondsAfterFault > 0) {
                facts.end.expired.secondsAfterFault =
                        Math.max(facts.writer.staysSeconds(), FaultRun.RESTART_GRACE_SECONDS);
            }
        }
        deadlines.stream()
                .filter(deadline -> deadline.at == OPEN)
                .forEach(deadline -> deadline.at = second.getAsLong() + deadline.secondsAfterFault);
        isDisturbed = false;
        mayRemember = false;
    }

    /**
     * Fails if a reader must not have this list now.
     *
     * @param isNew whether the list has arrived in this second
     */
    void check(ListReader reader, ListReader.Listing list, boolean isNew) {
        if (isDisturbed && !isNew) {
            // The list was checked when it arrived, and its node may have caught up since.
            return;
        }
        Set<String> usable = list.addresses();
        if (!byAddress.keySet().containsAll(usable)) {
            throw ListRule.TRUE_LIST_SOON.broken(describe(reader, list, isNew) + " with an unknown address");
        }
        if (list.skipped().size() > usable.size()) {
            throw ListRule.HALF_GET_CALLS.broken(describe(reader, list, isNew) + " that skips " + list.skipped());
        }
        for (Facts facts : byAddress.values()) {
            boolean isListed = usable.contains(facts.writer.address);
            Optional<ListRule> broken = isListed
                    ? forbids(facts, list.node(), isNew)
                    : demands(facts, list.node()).filter(rule -> !isRightlySkipped(facts, reader, list));
            if (broken.isPresent()) {
                throw broken.get()
                        .broken(describe(reader, list, isNew) + (isListed ? " with " : " without ") + facts.writer);
            }
        }
    }

    /** A skipped instance stays listed, if the protocol has a status for it. */
    private static boolean isRightlySkipped(Facts facts, ListReader reader, ListReader.Listing list) {
        return facts.skippers.contains(list.node())
                && (list.skipped().contains(facts.writer.address) || !reader.listsSkipped());
    }

    /** Fails if a node must not tell this to an operator now. No fault may be running. */
    void check(VirtualNode node, OperatorView view) {
        for (Facts facts : byAddress.values()) {
            OperatorView.State state = view.states().get(facts.writer.address);
            if (!allows(facts, node, state)) {
                throw ListRule.OPERATORS_AGREE.broken(
                        "in second %d, %s shows %s as %s".formatted(second.getAsLong(), node, facts.writer, state));
            }
        }
    }

    private boolean allows(Facts facts, VirtualNode node, OperatorView.@Nullable State state) {
        End end = facts.end;
        if (demands(facts, node).isPresent()) {
            return state == OperatorView.State.LIVING;
        }
        if (state == null) {
            return end != null || !facts.listed.binds(node);
        }
        boolean getsCalls = state == OperatorView.State.LIVING || state == OperatorView.State.HELD;
        if (getsCalls && forbids(facts, node, false).isPresent()) {
            return false;
        }
        return end == null ? !state.isHeld() : !end.expired.binds(node) || (end.mayBeHeld() && state.isHeld());
    }

    private Optional<ListRule> demands(Facts facts, VirtualNode node) {
        boolean mayHaveExpired = restartedCutOff.contains(node)
                && second.getAsLong() > lastFaultAt + facts.writer.staysSeconds()
                && facts.writer.node().filter(node::equals).isEmpty();
        if (facts.end != null || facts.drain != null || !facts.listed.binds(node) || mayHaveExpired) {
            return Optional.empty();
        }
        return Optional.of(facts.listed.at <= lastFaultAt ? ListRule.LIVING_STAY : ListRule.TRUE_LIST_SOON);
    }

    private Optional<ListRule> forbids(Facts facts, VirtualNode node, boolean isNew) {
        End end = facts.end;
        if (end != null && end.unused.binds(node)) {
            return Optional.of(end.rule);
        }
        Drain drain = facts.drain;
        // A cancel ends the override, and a late registration may bring the instance back without it.
        if (drain == null || end != null || facts.mayHaveLostDrain) {
            return Optional.empty();
        }
        // A push or a long poll that arrives in the next second may be older than the drain.
        boolean nodeHasIt =
                isNew && node.equals(drain.node) && second.getAsLong() > drain.at + 1 && !drain.everywhere.hasPassed();
        if (nodeHasIt || drain.everywhere.binds(node)) {
            return Optional.of(isNew ? ListRule.DRAINED_AND_DEAD_GO : ListRule.TRUE_LIST_SOON);
        }
        return Optional.empty();
    }

    private String describe(ListReader reader, ListReader.Listing list, boolean isNew) {
        return "in second %d, %s %s from %s a list of %d"
                .formatted(
                        second.getAsLong(),
                        reader.getClass().getSimpleName(),
                        isNew ? "got" : "still has",
                        list.node(),
                        list.addresses().size());
    }
}
