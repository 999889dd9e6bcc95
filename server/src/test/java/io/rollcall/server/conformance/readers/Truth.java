package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.DirectWriter;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.crashes.ConnectModel;
import io.rollcall.server.conformance.readers.crashes.Crash;
import io.rollcall.server.conformance.readers.crashes.HomeModel;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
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

    /** The default of {@code health.allow} covers the addresses from which registrations have come. */
    private final Set<String> allowedTargets = new HashSet<>();

    /** How many instances have ended or were drained in this fault. A skip outlasts such a loss. */
    private int lostInFault;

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

        /** For each node, the second of the last renewal that ended a hold there. */
        private final Map<VirtualNode, Long> holdEnds = new HashMap<>();

        /** The nodes that have missed the renewals in this fault, and may therefore skip the instance. */
        private final Set<VirtualNode> skippers = new HashSet<>();

        private final HomeModel home;

        /** Null if no node may connect to the instance. */
        private final @Nullable ConnectModel connects;

        /** Whether the client has stopped without sending a cancel. */
        private boolean hasCrashed;

        private boolean hasChangedSides;
        private boolean mayHaveLostDrain;

        /** Whether no node may keep the lease: the home has ended, and no renewal makes another node the home. */
        boolean mayLackHome() {
            return writer.kind == InstanceWriter.Kind.LONG_LEASE && home.mayHaveStopped();
        }

        boolean isFoundDead() {
            return connects != null && connects.isHeld();
        }

        boolean isProvenDead() {
            return connects != null && connects.isHeld() && connects.isConclusive();
        }

        Facts(InstanceWriter writer, Deadline listed, LongSupplier second) {
            home = new HomeModel(second);
            connects = writer instanceof DirectWriter direct ? new ConnectModel(direct, home, second) : null;
            this.writer = writer;
            this.listed = listed;
        }
    }

    /** A drain that {@code node} has confirmed in the second {@code at}. */
    private record Drain(VirtualNode node, long at, Deadline everywhere) {}

    /** @param starts identifies the run of the node */
    private record Renewal(long at, int starts) {}

    /** The end of an instance, or a silence from which its client may return. */
    private static final class End {
        private final ListRule rule;

        /** When the instance has gone, or counts as held. */
        private Deadline expired;

        private boolean mayBeHeld;

        /** The second before which its lease certainly runs. */
        private long leasedUntil;

        private boolean mustStayListed;

        /** For how many seconds it has certainly been held while half of its group renewed. */
        private int waited;

        /** Null until all nodes must skip it. */
        private @Nullable Deadline skipped;

        End(ListRule rule, Deadline expired) {
            this.rule = rule;
            this.expired = expired;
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
        Deadline listed = new Deadline(LAG, writer.lateSeconds());
        if (writer.kind == InstanceWriter.Kind.NATIVE && currentUntil.size() > 1) {
            // With two nodes down, a persistent entry has to wait for a majority.
            listed.at = OPEN;
        }
        byAddress.put(writer.address, new Facts(writer, listed, second));
        if (writer.getsConnects()) {
            allowedTargets.add(writer.address);
        }
    }

    /**
     * In a split, the instance renews at a side that it did not use before. Its old side cannot tell this from a death,
     * and may leave it out until the split is over.
     */
    void changedSides(InstanceWriter writer) {
        of(writer).listed = new Deadline(LAG, writer.lateSeconds());
        of(writer).hasChangedSides = true;
    }

    void drained(InstanceWriter writer, VirtualNode node) {
        lostInFault++;
        of(writer).drain = new Drain(node, second.getAsLong(), new Deadline(LAG, 0));
    }

    /** A list from between the drain and the undrain may still arrive. */
    void drainedBriefly(InstanceWriter writer) {
        of(writer).listed = new Deadline(LAG, 0);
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
        lostInFault++;
        of(writer).end = new End(ListRule.TRUE_LIST_SOON, new Deadline(LAG, afterFault));
    }

    /** The instance has ended without a cancel. After a fault, it may stay for a whole lease. */
    void died(InstanceWriter writer, int staysSeconds) {
        Facts facts = of(writer);
        lostInFault++;
        facts.end = new End(ListRule.DRAINED_AND_DEAD_GO, new Deadline(staysSeconds + LAG, writer.staysSeconds()));
        if (facts.hasCrashed && writer.kind == InstanceWriter.Kind.EUREKA && !isDisturbed) {
            facts.end.leasedUntil = facts.home.lastRenewal() + writer.leaseSeconds;
        }
    }

    /** Must precede the close of the client's connection, and {@link #died}. */
    void crashes(InstanceWriter writer, Crash how) {
        Facts facts = of(writer);
        facts.hasCrashed = true;
        if (facts.connects != null) {
            facts.connects.crashes(how);
        }
    }

    /** The home of the silent instance stops before the lease ends, or has just taken it over from a stopped one. */
    void mustStayListed(InstanceWriter writer) {
        Objects.requireNonNull(of(writer).end).mustStayListed = true;
    }

    void returned(InstanceWriter writer) {
        Facts facts = of(writer);
        facts.end = null;
        facts.hasCrashed = false;
        facts.listed = new Deadline(LAG, 0);
    }

    void sharesAddress(InstanceWriter writer) {
        Objects.requireNonNull(of(writer).connects).shareAddress();
    }

    boolean isSkipped(InstanceWriter writer) {
        return Objects.requireNonNull(of(writer).end).skipped != null;
    }

    /** Runs once a second, before the checks. */
    void tick() {
        boolean mayWait = !isDisturbed && halfRenews();
        for (Facts facts : byAddress.values()) {
            if (facts.end != null) {
                advance(facts, facts.end, mayWait);
            }
        }
    }

    private void advance(Facts facts, End end, boolean mayWait) {
        int lease = facts.writer.leaseSeconds;
        if (isDisturbed && facts.connects != null) {
            facts.connects.interrupt();
        }
        boolean endsByLease = !end.expired.hasPassed() && end.expired.secondsAfterFault > 0;
        end.mayBeHeld |= endsByLease && facts.writer.kind == InstanceWriter.Kind.EUREKA && facts.home.mayHold(lease);
        boolean isHeld = facts.isFoundDead() || (end.mayBeHeld && end.expired.hasPassed());
        end.waited = isHeld && mayWait ? end.waited + 1 : 0;
        int wait = facts.isFoundDead() ? ConnectModel.WAIT : lease / 2;
        if (end.skipped == null && !isDisturbed && (facts.isProvenDead() || end.waited > wait + LAG)) {
            end.skipped = new Deadline(0, 0);
        }
    }

    /** Whether at least half of the group certainly counts as renewing, by docs/internals/crashes.md. */
    boolean halfRenews() {
        int surplus = 0;
        for (Facts facts : byAddress.values()) {
            boolean mayBeUp = facts.drain == null || facts.mayHaveLostDrain;
            if (facts.end == null && facts.drain == null) {
                surplus += facts.mayLackHome() ? -1 : 1;
            } else if (facts.end != null
                    && (facts.end.mayBeHeld || !facts.end.expired.hasPassed())
                    && !facts.isProvenDead()
                    && mayBeUp
                    && (facts.writer.staysSeconds() < InstanceWriter.DAY_SECONDS || facts.mayLackHome())) {
                surplus--;
            }
        }
        return surplus >= 0;
    }

    /** The nodes may hold each dead instance that is still listed. If {@link #halfRenews}, they must skip it after half a lease. */
    void deadMayBeHeld() {
        for (Facts facts : byAddress.values()) {
            End end = facts.end;
            if (end != null && !end.expired.hasPassed()) {
                int left = Math.max(facts.writer.staysSeconds(), (int) (end.expired.at - second.getAsLong()))
                        + HELD_REPORT;
                end.expired = new Deadline(left, facts.writer.staysSeconds());
                end.mayBeHeld = true;
            }
        }
    }

    void heldAreEvicted() {
        for (Facts facts : byAddress.values()) {
            End end = facts.end;
            if (end != null && end.mayBeHeld && end.expired.hasPassed()) {
                end.expired = new Deadline(LAG, facts.writer.staysSeconds());
                end.mayBeHeld = false;
                facts.home.clear();
            }
        }
    }

    void registered(InstanceWriter writer, List<VirtualNode> possibleHomes) {
        Facts facts = of(writer);
        facts.home.registered(possibleHomes);
        if (facts.connects != null) {
            facts.connects.requested(true);
        }
    }

    boolean mayBeHome(InstanceWriter writer, VirtualNode node) {
        return of(writer).home.mayBe(node);
    }

    /** A node has accepted a renewal. */
    void renewed(InstanceWriter writer) {
        Facts facts = of(writer);
        facts.home.renewed(writer.lastNode());
        if (facts.connects != null) {
            facts.connects.requested(false);
            for (Facts other : byAddress.values()) {
                if (other.connects != null) {
                    facts.home.node().ifPresent(other.connects::otherRenewed);
                }
            }
        }
    }

    void refusedRenewal(InstanceWriter writer) {
        of(writer).home.refused();
    }

    /** A registration or a renewal has reached this node's side of any split. */
    void reached(InstanceWriter writer, VirtualNode node) {
        Facts facts = of(writer);
        Renewal last = facts.renewals.put(node, new Renewal(second.getAsLong(), node.starts()));
        if (last != null && second.getAsLong() - last.at >= writer.leaseSeconds) {
            facts.holdEnds.put(node, second.getAsLong());
        }
        if (facts.drain != null
                && last != null
                && node.equals(writer.lastNode())
                && returnsAfterItsLease(facts, last, node)) {
            facts.mayHaveLostDrain = true;
        }
    }

    /**
     * The known issue "A drained instance gets calls again". The side that the client had left has evicted
     * the instance, and takes its registration for that of a new process. A Nacos client has one more minute, unless the
     * node has restarted. A closed gRPC connection counts as an eviction.
     */
    private boolean returnsAfterItsLease(Facts facts, Renewal last, VirtualNode node) {
        InstanceWriter.Kind kind = facts.writer.kind;
        boolean hasRestarted = last.starts != node.starts();
        boolean isGrpc = kind == InstanceWriter.Kind.NACOS_GRPC;
        boolean isNacos = isGrpc || kind == InstanceWriter.Kind.NACOS_HTTP;
        long staysFor = isGrpc ? ClientKind.JAVA.reconnectTime().toSeconds() : facts.writer.leaseSeconds;
        return (kind == InstanceWriter.Kind.EUREKA || (isNacos && hasRestarted))
                && facts.hasChangedSides
                && second.getAsLong() - last.at >= staysFor;
    }

    /**
     * Runs once a second for each node on the larger side of a split. Such a node cannot tell a dead host from the other
     * side. After a restart, it may skip a remembered instance without a wait.
     */
    void missesRenewals(VirtualNode node) {
        for (Facts facts : byAddress.values()) {
            Renewal last = facts.renewals.get(node);
            int lease = facts.writer.staysSeconds();
            if (last != null
                    && second.getAsLong() - last.at >= (last.starts == node.starts() ? lease * 3 / 2 : lease)) {
                facts.skippers.add(node);
            }
            // A home that stops loses the end of a hold which its peers have not read yet.
            if (facts.holdEnds.entrySet().stream()
                    .anyMatch(end -> end.getKey().isDown()
                            && facts.home.mayBe(end.getKey())
                            && second.getAsLong() - end.getValue() <= HELD_REPORT)) {
                facts.skippers.add(node);
            }
            // Only a running home knows that the client also renews on the other side.
            if (facts.writer.kind == InstanceWriter.Kind.NACOS_HTTP
                    && facts.end == null
                    && last != null
                    && second.getAsLong() - last.at >= lease
                    && facts.home.mayHold(lease)) {
                changedSides(facts.writer);
            }
        }
    }

    /** After a split, a node may take over a skip from a peer, until the next renewal ends it. */
    void meets(VirtualNode node, VirtualNode peer) {
        byAddress.values().stream()
                .filter(facts -> facts.skippers.contains(peer))
                .forEach(facts -> facts.skippers.add(node));
    }

    void faultBegins() {
        lostInFault = 0;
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
        Set<String> skipped = list.skipped();
        long skippedLiving = byAddress.values().stream()
                .filter(facts -> skipped.contains(facts.writer.address)
                        && demands(facts, list.node()).isPresent())
                .count();
        if (skippedLiving > usable.size() + lostInFault) {
            throw ListRule.HALF_GET_CALLS.broken(describe(reader, list, isNew) + " that skips " + skipped);
        }
        for (Facts facts : byAddress.values()) {
            boolean isListed = usable.contains(facts.writer.address);
            Optional<ListRule> broken = isListed
                    ? forbids(facts, list.node(), isNew)
                    : demands(facts, list.node())
                            .filter(rule -> !isRightlySkipped(facts, reader, list))
                            .or(() -> demandsSilent(facts, reader, list));
            if (broken.isPresent()) {
                throw broken.get()
                        .broken(describe(reader, list, isNew) + (isListed ? " with " : " without ") + facts.writer);
            }
        }
    }

    /** Returns the rule that a list breaks if it does not offer this silent instance. */
    private Optional<ListRule> demandsSilent(Facts facts, ListReader reader, ListReader.Listing list) {
        boolean isMissing = reader.listsSkipped() && !list.skipped().contains(facts.writer.address);
        boolean isBroken = facts.drain == null && isKept(facts, list.node()) && (isMissing || !maySkipSilent(facts));
        return isBroken ? Optional.of(ListRule.SILENT_STAY) : Optional.empty();
    }

    /** Whether a silent instance certainly has its listing and its drain. */
    private boolean isKept(Facts facts, VirtualNode node) {
        return facts.end != null && facts.listed.binds(node) && (facts.end.mustStayListed || isLeased(facts));
    }

    private boolean isLeased(Facts facts) {
        return facts.end != null && !isDisturbed && second.getAsLong() < facts.end.leasedUntil;
    }

    private boolean maySkipSilent(Facts facts) {
        return !isLeased(facts) || (facts.connects != null && facts.connects.allowsSkip());
    }

    /**
     * Fails if no node may have connected to this address in the last second.
     *
     * @param needsWitness whether a connect has just failed
     */
    void checkConnect(String address, boolean needsWitness) {
        Facts facts = byAddress.get(address);
        boolean isSettled = facts != null
                && !isDisturbed
                && !needsWitness
                && facts.end == null
                && !(facts.connects == null ? facts.writer.getsConnects() : facts.connects.allowsConnect());
        if (isSettled || !allowedTargets.contains(address)) {
            throw ListRule.FEW_CONNECTS.broken(
                    "in second %d, a node connects to %s".formatted(second.getAsLong(), address));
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
            return (end != null && !isKept(facts, node)) || !facts.listed.binds(node);
        }
        boolean getsCalls = state == OperatorView.State.LIVING || state == OperatorView.State.HELD;
        if (getsCalls && forbids(facts, node, false).isPresent()) {
            return false;
        }
        if (end == null) {
            return !state.isHeld();
        }
        return end.expired.binds(node) ? end.mayBeHeld && state.isHeld() : state.isHeld() || !facts.isFoundDead();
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
        if (end != null && !end.mayBeHeld && end.expired.binds(node)) {
            return Optional.of(end.rule);
        }
        if (end != null && end.skipped != null && end.skipped.binds(node)) {
            return Optional.of(ListRule.SKIPPED_GET_NO_CALLS);
        }
        Drain drain = facts.drain;
        // A cancel ends the override, and a late registration may bring the instance back without it.
        if (drain == null || (end != null && !isKept(facts, node)) || facts.mayHaveLostDrain) {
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
