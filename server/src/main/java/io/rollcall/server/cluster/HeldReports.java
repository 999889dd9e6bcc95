package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges {@link HeldReport}s with the peers, because only an instance's home knows that it holds it. Nothing is sent
 * unless the summaries say that a peer holds instances. Confined to its loop, except for {@link #answer}.
 */
final class HeldReports {
    private static final Logger log = LoggerFactory.getLogger(HeldReports.class);

    /** A node whose last beat is older may have ended, and its summaries say nothing. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    /** The summaries of all peers have reached a new node after this many updates. */
    private static final int FIRST_UPDATES = 5;

    /**
     * The stamps that the asker knows follow. A node with neither a Nacos port nor a fallback answers with the empty text.
     * Earlier releases would take a JSON object for a question of the page, and fail.
     */
    private static final String QUESTION = "nacos-held ";

    private static final String UNCHANGED = "unchanged";

    private final Peers peers;
    private final Loop loop;

    /** The report of a home that is silent or has ended stays while this node lists its instances. */
    private final Map<NodeId, HeldReport> others = new HashMap<>();

    private volatile HeldReport own = HeldReport.NONE;
    private long reports;
    private boolean isAsking;

    HeldReports(Peers peers, Loop loop) {
        this.peers = peers;
        this.loop = loop;
    }

    /**
     * Replaces this node's report, asks for newer ones, and returns all known ones by their home.
     *
     * @param isInUse whether this node still lists an instance of a report with that home
     */
    Map<NodeId, HeldReport> update(
            Set<InstanceKey> heldHere, Predicate<String> isHeldWhole, BiPredicate<NodeId, HeldReport> isInUse) {
        ClusterView view = peers.view();
        HeldReport now = HeldReport.of(stampStart(view.self()) + ++reports + ">", heldHere, isHeldWhole);
        if (!now.hasContentOf(own)) {
            own = now;
        }
        others.entrySet().removeIf(known -> {
            Optional<KnownNode> home = view.nodes().stream()
                    .filter(node -> node.id().equals(known.getKey()) && isHeard(node))
                    .findFirst();
            return !home.map(KnownNode::preserved).orElseGet(() -> isInUse.test(known.getKey(), known.getValue()));
        });
        if (!isAsking
                && view.nodes().stream()
                        .anyMatch(node -> node.preserved()
                                && !node.id().name().equals(view.self().name()))) {
            ask();
        }
        Map<NodeId, HeldReport> all = new HashMap<>(others);
        all.put(view.self(), own);
        return all;
    }

    private boolean isHeard(KnownNode node) {
        return reports > FIRST_UPDATES
                && node.sinceVouched().filter(age -> age.compareTo(RECENT) < 0).isPresent();
    }

    private static String stampStart(NodeId node) {
        return "<" + node.name().hashCode() + "." + node.incarnation() + ".";
    }

    /** Takes what a third node knows of a home, until that home reports itself. */
    void assume(NodeId home, Set<InstanceKey> held) {
        others.putIfAbsent(home, new HeldReport("", held, false, Set.of()));
    }

    private void ask() {
        isAsking = true;
        String known = others.values().stream().map(HeldReport::stamp).sorted().collect(Collectors.joining());
        peers.inquire(new PeerRequest.Inquiry(QUESTION + known), answers -> loop.execute(() -> received(answers)));
    }

    private void received(Map<String, Optional<PeerAnswer.Insight>> answers) {
        isAsking = false;
        List<KnownNode> nodes = peers.view().nodes();
        for (HeldReport report : parse(answers)) {
            nodes.stream()
                    .map(KnownNode::id)
                    .filter(node -> report.stamp().startsWith(stampStart(node)))
                    .forEach(node -> others.put(node, report));
        }
    }

    /** Leaves out the answers that are no reports. */
    static List<HeldReport> parse(Map<String, Optional<PeerAnswer.Insight>> answers) {
        List<HeldReport> parsed = new ArrayList<>();
        answers.forEach((node, insight) -> {
            try {
                insight.map(PeerAnswer.Insight::answer)
                        .filter(text -> !text.isEmpty() && !text.equals(UNCHANGED))
                        .map(HeldReport::parse)
                        .ifPresent(parsed::add);
            } catch (MalformedDocumentException | InvalidInstanceException unknown) {
                log.debug("node {} reported its held instances in an unknown form", node, unknown);
            }
        });
        return parsed;
    }

    /** Answers a peer on any thread. Returns the empty text for other questions. */
    String answer(String question) {
        HeldReport report = own;
        if (!question.startsWith(QUESTION) || report.stamp().isEmpty()) {
            return "";
        }
        return question.contains(report.stamp()) ? UNCHANGED : report.text();
    }
}
