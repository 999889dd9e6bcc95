package io.rollcall.server.liveness;

import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.PortFindings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Exchanges {@link HeldReport}s with the peers, because only an instance's home knows that it holds it. Nothing is sent
 * unless the summaries say that some node holds instances. Guarded by {@link ClusterHolds}, except for the answers.
 */
final class HeldReports {

    /** A node whose last beat is older may have ended, and its summaries say nothing. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    /** The links of a new node are up after this many ticks. Earlier questions may go unanswered. */
    private static final int FIRST_TICKS = 5;

    /**
     * Asks a peer for its report. The parameter lists the stamps of the reports that the asking node already has.
     */
    static final PeerQuestion<String, HeldReport> QUESTION =
            new PeerQuestion<>("nacos-held", TextCodec.of(stamps -> stamps, Optional::of), HeldReport.CODEC);

    /**
     * Asks the other peers for the report of a home that does not answer this node. The parameter is the stamp of the known
     * report, or the start of that home's stamps.
     */
    static final PeerQuestion<String, HeldReport> RELAY =
            new PeerQuestion<>("held-at", TextCodec.ofLine(stamp -> stamp, Optional::of), HeldReport.CODEC);

    /** A home that has been silent for this long says nothing about its instances. Leases last 15 s or more by default. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(8);

    /**
     * A report is outdated after this many questions in a row without an answer. That must happen within half of a short
     * lease, because the home's held instances look confirmed until then.
     */
    private static final int OUTDATED_AFTER = 3;

    /** This node's knowledge of the leases of a home. */
    enum Contact {
        /** Each lease that the home does not report is running. */
        CURRENT,

        /** The home runs, but has not reported since its silence or this node's start. Its instances keep their holds. */
        AWAITED,
        /** The home runs and may hold instances, but does not answer. Its instances keep their holds. */
        UNANSWERED,
        /** The home holds more instances than its report can name. */
        INCOMPLETE,
        SILENT
    }

    private final Supplier<Peers> peers;

    /** The other nodes that are not silent. */
    private final Map<NodeId, Home> homes = new HashMap<>();

    private Map<NodeId, Contact> contacts = Map.of();
    private volatile HeldReport own = HeldReport.NONE;

    /** The reports of the homes that answer this node. A relayed one is not passed on, or two nodes could keep it alive. */
    private volatile Map<NodeId, HeldReport> direct = Map.of();

    private long reports;
    private long ticks;
    private boolean isAsking;

    private static final class Home {
        HeldReport report = HeldReport.NONE;
        boolean isAwaited = true;
        boolean mustBeAsked;
        boolean hasAnswered;
        boolean isAskedThroughPeers;

        /** The questions in a row that neither the node nor a peer has answered, although the node ran. */
        int unanswered;

        /** A report ends only by a newer one or after failed questions, because a summary may be older than the report. */
        void update(boolean mayHold, boolean isAnyHeld) {
            if (!mayHold && unanswered >= OUTDATED_AFTER) {
                report = HeldReport.NONE;
            }
            isAwaited &= isAnyHeld && unanswered < OUTDATED_AFTER;
            mustBeAsked = mayHold || isAwaited || !report.hasContentOf(HeldReport.NONE);
            unanswered = mustBeAsked ? unanswered : 0;
        }

        Contact contact() {
            if (report.isTooLong()) {
                return Contact.INCOMPLETE;
            }
            if (unanswered >= OUTDATED_AFTER) {
                return Contact.UNANSWERED;
            }
            return isAwaited ? Contact.AWAITED : Contact.CURRENT;
        }
    }

    HeldReports(Supplier<Peers> peers) {
        this.peers = peers;
    }

    /** Updates this node's report of its held instances, if they have changed. */
    void report(HeldKeys heldHere, PortFindings findings, Predicate<StoredName> isHeldWhole) {
        ClusterView view = peers.get().view();
        long afterWrite = heldHere.containsAll(own.keys()) ? own.afterWrite() : lastWrite(view.self(), view);
        HeldReport now =
                HeldReport.of(stampStart(view.self()) + ++reports + ">", afterWrite, heldHere, findings, isHeldWhole);
        if (!now.hasContentOf(own)) {
            own = now;
        }
    }

    /**
     * Returns the latest known report of each home that is not silent.
     *
     * @param isAnyHeld whether this node knows of a hold, which only the report of its home can end
     */
    Map<NodeId, HeldReport> update(boolean isAnyHeld) {
        ClusterView view = peers.get().view();
        Map<NodeId, HeldReport> all = new HashMap<>(Map.of(view.self(), own));
        contacts = new HashMap<>(Map.of(view.self(), own.isTooLong() ? Contact.INCOMPLETE : Contact.CURRENT));
        for (KnownNode node : view.nodes()) {
            if (isHeardWithin(SILENT_AFTER, node)
                    && !node.id().name().equals(view.self().name())) {
                Home home = homes.computeIfAbsent(node.id(), first -> new Home());
                home.update(node.preserved(), isAnyHeld);
                all.put(node.id(), home.report);
                contacts.put(node.id(), home.contact());
            }
        }
        homes.keySet().retainAll(all.keySet());
        direct = homes.entrySet().stream()
                .filter(each -> each.getValue().hasAnswered
                        && !each.getValue().report.stamp().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().report));
        return all;
    }

    /** As of the last update. A node without an entry is silent, or has ended. */
    Map<NodeId, Contact> contacts() {
        return contacts;
    }

    /** The other nodes that were not silent at the last update. */
    Set<NodeId> heard() {
        return homes.keySet();
    }

    /** The homes that have something to report. This node names its peers too, because they may not reach each other. */
    Set<NodeId> reporting(NodeId self) {
        Map<NodeId, HeldReport> known = new HashMap<>(direct);
        known.put(self, own);
        known.values().removeIf(HeldReport.NONE::hasContentOf);
        return known.keySet();
    }

    /** Whether ticks are needed even if no peer's summary announces held instances. */
    boolean hasWork() {
        return ticks <= FIRST_TICKS || isAsking;
    }

    private static boolean isHeardWithin(Duration time, KnownNode node) {
        return node.sinceVouched().filter(age -> age.compareTo(time) < 0).isPresent();
    }

    /** Returns the last write of a node that this node has merged. */
    private static long lastWrite(NodeId id, ClusterView view) {
        return view.nodes().stream()
                .filter(node -> node.id().equals(id))
                .mapToLong(KnownNode::seq)
                .reduce(0, Math::max);
    }

    /** An eviction ends a hold too. If the report counted before that write, the dead instance would get calls. */
    private static boolean isAheadOfWrites(HeldReport report, NodeId home, ClusterView view) {
        return report.stamp().startsWith(stampStart(home)) && report.afterWrite() > lastWrite(home, view);
    }

    private static String stampStart(NodeId node) {
        return "<" + node.name().hashCode() + "." + node.incarnation() + ".";
    }

    /** Asks the peers for newer reports if necessary, without waiting. Call it once a second. */
    void ask(Executor mergesAnswers) {
        ticks++;
        if (!isAsking && homes.values().stream().anyMatch(home -> home.mustBeAsked)) {
            isAsking = true;
            String known = homes.values().stream()
                    .map(home -> home.report.stamp())
                    .sorted()
                    .collect(Collectors.joining());
            peers.get().questions().ask(QUESTION, known, mergesAnswers, answers -> received(answers, mergesAnswers));
        }
    }

    private void received(PeerAnswers<HeldReport> answers, Executor mergesAnswers) {
        isAsking = false;
        ClusterView view = peers.get().view();
        for (KnownNode node : view.nodes()) {
            Home home = homes.get(node.id());
            HeldReport answer = answers.byNode().get(node.id().name());
            if (home == null) {
                continue;
            }
            home.hasAnswered = answer != null;
            if (answer != null && isAheadOfWrites(answer, node.id(), view)) {
                home.unanswered = 0;
            } else if (answer != null) {
                // The answer may come from a later incarnation.
                boolean isNew = answer.stamp().startsWith(stampStart(node.id()));
                home.report = isNew ? answer : home.report;
                home.isAwaited &= !isNew
                        && view.peers().stream().noneMatch(peer -> peer.node().equals(Optional.of(node.id())));
                home.unanswered = 0;
            } else if (home.mustBeAsked) {
                home.unanswered += ticks > FIRST_TICKS && isHeardWithin(RECENT, node) ? 1 : 0;
                askThroughPeers(node.id(), home, mergesAnswers);
            }
        }
    }

    private void askThroughPeers(NodeId id, Home home, Executor mergesAnswers) {
        if (home.isAskedThroughPeers) {
            return;
        }
        home.isAskedThroughPeers = true;
        String known = home.report.stamp().isEmpty() ? stampStart(id) : home.report.stamp();
        peers.get().questions().ask(RELAY, known, mergesAnswers, answers -> {
            home.isAskedThroughPeers = false;
            ClusterView view = peers.get().view();
            for (HeldReport answer : answers.byNode().values()) {
                if (!isAheadOfWrites(answer, id, view)) {
                    home.report = answer.isNewerThan(home.report) ? answer : home.report;
                    home.isAwaited = false;
                }
                home.unanswered = 0;
            }
        });
    }

    /** Like {@link #answer}, but for another home; empty unless that home answers this node. */
    Optional<HeldReport> relay(String knownStamp) {
        return direct.entrySet().stream()
                .filter(each -> knownStamp.startsWith(stampStart(each.getKey())))
                .map(each -> each.getValue().stamp().equals(knownStamp) ? HeldReport.NONE : each.getValue())
                .findFirst();
    }

    /**
     * Returns this node's report for a peer, or {@link HeldReport#NONE} if the peer already has it. Any thread may call
     * this.
     */
    Optional<HeldReport> answer(String knownStamps) {
        return Optional.of(own).map(report -> knownStamps.contains(report.stamp()) ? HeldReport.NONE : report);
    }
}
