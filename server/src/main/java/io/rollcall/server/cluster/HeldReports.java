package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Exchanges {@link HeldReport}s with the peers, because only an instance's home knows that it holds it. Nothing is sent
 * unless the summaries say that some node holds instances. Confined to its loop, except for {@link #answer}.
 */
final class HeldReports {

    /** A node whose last beat is older may have ended, and its summaries say nothing. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    /** The summaries of all peers have reached a new node after this many updates. */
    private static final int FIRST_UPDATES = 5;

    /**
     * Asks a peer for its report. The parameter lists the stamps of the reports that the asking node already has.
     */
    static final PeerQuestion<String, HeldReport> QUESTION =
            new PeerQuestion<>("nacos-held", TextCodec.of(stamps -> stamps, Optional::of), HeldReport.CODEC);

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
        /** The home runs and may hold instances, but its report is outdated or incomplete. */
        UNREPORTED,
        SILENT
    }

    private final Peers peers;
    private final Loop loop;

    /** The report of a home that is silent or has ended stays while this node lists its instances. */
    private final Map<NodeId, HeldReport> others = new HashMap<>();

    /** For each other node that may hold instances, the questions in a row that it has not answered although it ran. */
    private final Map<NodeId, Integer> unanswered = new HashMap<>();

    private Map<NodeId, Contact> contacts = Map.of();
    private volatile HeldReport own = HeldReport.NONE;
    private long reports;
    private long updates;
    private boolean isAsking;

    HeldReports(Peers peers, Loop loop) {
        this.peers = peers;
        this.loop = loop;
    }

    /** Updates this node's report of its held instances, if they have changed. */
    void report(HeldKeys heldHere, Predicate<StoredName> isHeldWhole) {
        HeldReport now = HeldReport.of(stampStart(peers.view().self()) + ++reports + ">", heldHere, isHeldWhole);
        if (!now.hasContentOf(own)) {
            own = now;
        }
    }

    /**
     * Asks the peers for newer reports without waiting, and returns the latest known report of each home.
     *
     * @param isInUse tests whether a node is still the home of any instance in its report
     */
    Map<NodeId, HeldReport> update(BiPredicate<NodeId, HeldReport> isInUse) {
        ClusterView view = peers.view();
        updates++;
        others.entrySet().removeIf(known -> {
            Optional<KnownNode> home = view.nodes().stream()
                    .filter(node -> node.id().equals(known.getKey()) && isHeard(node))
                    .findFirst();
            return !home.map(node -> mayHold(node, view))
                    .orElseGet(() -> isInUse.test(known.getKey(), known.getValue()));
        });
        List<NodeId> holding = view.nodes().stream()
                .filter(node -> mayHold(node, view)
                        && !node.id().name().equals(view.self().name()))
                .map(KnownNode::id)
                .toList();
        unanswered.keySet().retainAll(holding);
        holding.forEach(node -> unanswered.putIfAbsent(node, 0));
        if (!isAsking && !holding.isEmpty()) {
            ask();
        }
        Map<NodeId, HeldReport> all = new HashMap<>(others);
        all.put(view.self(), own);
        contacts = view.nodes().stream()
                .collect(Collectors.toMap(
                        KnownNode::id, node -> contact(node, all.getOrDefault(node.id(), HeldReport.NONE))));
        return all;
    }

    /**
     * Third nodes relay the beats of a node that cannot call this one, but not whether it holds instances. Its instances
     * must not count as confirmed without a report, so it is asked whenever another node holds some.
     */
    private static boolean mayHold(KnownNode node, ClusterView view) {
        return node.preserved()
                || (view.nodes().stream().anyMatch(KnownNode::preserved)
                        && view.peers().stream()
                                .filter(peer -> peer.node().equals(Optional.of(node.id())))
                                .noneMatch(peer ->
                                        peer.link() == ClusterView.Link.UP || peer.life() == ClusterView.Life.CALLING));
    }

    /** As of the last update. A node without an entry has ended. */
    Map<NodeId, Contact> contacts() {
        return contacts;
    }

    private Contact contact(KnownNode node, HeldReport report) {
        if (node.sinceVouched().orElse(SILENT_AFTER).compareTo(SILENT_AFTER) >= 0) {
            return Contact.SILENT;
        }
        return report.isTooLong() || unanswered.getOrDefault(node.id(), 0) >= OUTDATED_AFTER
                ? Contact.UNREPORTED
                : Contact.CURRENT;
    }

    /** Whether updates are needed even if no peer's summary announces held instances. */
    boolean hasWork() {
        return updates <= FIRST_UPDATES || isAsking || !others.isEmpty() || !unanswered.isEmpty();
    }

    private boolean isHeard(KnownNode node) {
        return updates > FIRST_UPDATES
                && node.sinceVouched().filter(age -> age.compareTo(RECENT) < 0).isPresent();
    }

    private static String stampStart(NodeId node) {
        return "<" + node.name().hashCode() + "." + node.incarnation() + ".";
    }

    /** Takes what a third node knows of a home, until that home reports itself. */
    void assume(NodeId home, Set<InstanceKey> held) {
        others.putIfAbsent(home, new HeldReport("", HeldKeys.copyOf(held), false, Set.of()));
    }

    private void ask() {
        isAsking = true;
        String known = others.values().stream().map(HeldReport::stamp).sorted().collect(Collectors.joining());
        peers.questions().ask(QUESTION, known, loop::execute, this::received);
    }

    private void received(PeerAnswers<HeldReport> answers) {
        isAsking = false;
        List<KnownNode> nodes = peers.view().nodes();
        for (KnownNode node : nodes) {
            if (answers.byNode().containsKey(node.id().name())) {
                unanswered.replace(node.id(), 0);
            } else if (isHeard(node)) {
                // The last report of a node that has stopped stays valid.
                unanswered.computeIfPresent(node.id(), (same, count) -> count + 1);
            }
        }
        for (HeldReport report : answers.byNode().values()) {
            nodes.stream()
                    .map(KnownNode::id)
                    .filter(node -> report.stamp().startsWith(stampStart(node)))
                    .forEach(node -> others.put(node, report));
        }
    }

    /**
     * Returns this node's report for a peer, or {@link HeldReport#NONE} if the peer already has it. Any thread may call
     * this.
     */
    Optional<HeldReport> answer(String knownStamps) {
        return Optional.of(own).map(report -> knownStamps.contains(report.stamp()) ? HeldReport.NONE : report);
    }
}
