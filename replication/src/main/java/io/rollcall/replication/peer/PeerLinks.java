package io.rollcall.replication.peer;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LinkedNodes;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Releases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links to all configured addresses. Their answers determine the state of each link. */
public final class PeerLinks {
    private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

    /** With more peers than this, a summary goes to {@link #SUMMARIES_TO_SOME} random peers, which relay its beats. */
    private static final int SUMMARIES_TO_ALL = 11;

    private static final int SUMMARIES_TO_SOME = 3;

    /** A peer that answers but has sent no request for this long cannot reach this node. */
    public static final Duration SILENT_AFTER = Duration.ofSeconds(10);

    /** After this time without a request, an answering peer has missed two summaries, and may have writes to fetch. */
    private static final Duration PULL_AFTER = Duration.ofSeconds(3);

    /** Interval of attempts at an address that leads to this node itself or to a node with another address. */
    private static final Duration RETRY_EXCLUDED = Duration.ofSeconds(15);

    private final Replica replica;
    private final PeerTransport transport;
    private final Loop loop;
    private final RandomGenerator random;
    private final int outboxBound;
    private final TreeMap<PeerAddress, PeerLink> links = new TreeMap<>();
    /** Time of the last request of each node, by name. Thread-safe. */
    private final ConcurrentHashMap<String, Long> lastRequests = new ConcurrentHashMap<>();

    /** This node's last write that each node has merged, by name, according to its last summary. Thread-safe. */
    private final ConcurrentHashMap<String, Long> mergedThere = new ConcurrentHashMap<>();

    private boolean stopped;

    public PeerLinks(Replica replica, PeerTransport transport, Loop loop, RandomGenerator random, int outboxBound) {
        this.replica = replica;
        this.transport = transport;
        this.loop = loop;
        this.random = random;
        this.outboxBound = outboxBound;
    }

    public void configure(Set<PeerAddress> addresses) {
        links.keySet().retainAll(addresses);
        addresses.forEach(address -> links.computeIfAbsent(address, added -> new PeerLink(added, outboxBound)));
    }

    boolean isConfigured(PeerLink link) {
        return links.get(link.address) == link;
    }

    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    Collection<PeerLink> all() {
        return links.values();
    }

    public List<PeerLink> matching(Predicate<PeerLink> condition) {
        List<PeerLink> matching = new ArrayList<>(links.size());
        for (PeerLink link : links.values()) {
            if (condition.test(link)) {
                matching.add(link);
            }
        }

        return matching;
    }

    public PeerLink random(List<PeerLink> some) {
        return some.get(random.nextInt(some.size()));
    }

    /** Returns a link to a node, preferably one that answers: the node may have moved to another address. */
    public @Nullable PeerLink to(String name) {
        PeerLink found = null;
        for (PeerLink link : matching(each -> each.leadsTo(name))) {
            if (link.isAnswering()) {
                return link;
            }
            found = link;
        }
        return found;
    }

    /** Returns the link to a node if that answers, and this node still sends. */
    public @Nullable PeerLink answering(NodeId node) {
        PeerLink link = to(node.name());
        return link != null && link.isAnswering() && !stopped ? link : null;
    }

    List<PeerLink> forSummary() {
        long now = loop.nanos();
        List<PeerLink> all = matching(link -> link.isPeer() || link.isDue(now - RETRY_EXCLUDED.toNanos()));
        if (all.size() <= SUMMARIES_TO_ALL) {
            return all;
        }
        List<PeerLink> some = new ArrayList<>();
        for (int i = 0; i < SUMMARIES_TO_SOME; i++) {
            some.add(all.remove(random.nextInt(all.size())));
        }
        return some;
    }

    /** Records a request of a peer. Any thread may call it. */
    public void requested(NodeId sender) {
        if (!sender.name().equals(replica.self().name())) {
            lastRequests.put(sender.name(), loop.nanos());
        }
    }

    /** Records how far a peer has merged this node's writes. Any thread may call it. */
    public void summarized(NodeId sender, OutboxItem.Summary summary) {
        mergedThere.put(sender.name(), summary.seqOf(replica.self()));
    }

    /** Returns the nodes that the links lead to. */
    public LinkedNodes nodes() {
        return new LinkedNodes(
                nodesOf(PeerLink::isPeer),
                nodesOf(PeerLink::isAnswering),
                matching(link -> link.node() == null).isEmpty());
    }

    private Set<NodeId> nodesOf(Predicate<PeerLink> condition) {
        Set<NodeId> nodes = new HashSet<>();
        for (PeerLink link : links.values()) {
            NodeId node = link.node();
            if (node != null && condition.test(link)) {
                nodes.add(node);
            }
        }

        return nodes;
    }

    public List<ClusterView.Peer> view() {
        long now = loop.nanos();
        List<ClusterView.Peer> view = new ArrayList<>(links.size());
        for (PeerLink link : links.values()) {
            view.add(link.view(mergedThere.getOrDefault(link.name(), 0L), life(link), now));
        }

        return List.copyOf(view);
    }

    private ClusterView.Life life(PeerLink link) {
        Long lastRequest = lastRequests.get(link.name());
        if (link.isRefusing() && replica.peering().livingPeers().stream().noneMatch(name -> mayLeadTo(link, name))) {
            return ClusterView.Life.DEAD;
        }
        return lastRequest != null && link.wasFailingAt(lastRequest) && isRequesting(link.name())
                ? ClusterView.Life.CALLING
                : ClusterView.Life.UNKNOWN;
    }

    /**
     * Whether a link may lead to the named node. A link that has never answered may lead to any node that has no link
     * yet.
     */
    private boolean mayLeadTo(PeerLink link, String name) {
        return link.node() == null ? to(name) == null : link.leadsTo(name);
    }

    private boolean isRequesting(String name) {
        return hasRequested(name, SILENT_AFTER, loop.nanos());
    }

    private boolean hasRequested(String name, Duration within, long before) {
        Long last = lastRequests.get(name);
        // In a large cluster, two nodes exchange messages less often.
        long seldom = links.size() > SUMMARIES_TO_ALL ? links.size() / SUMMARIES_TO_SOME : 1;
        return last != null && before - last <= within.toNanos() * seldom;
    }

    /** Returns one of the peers that go on answering, but have stopped sending requests. */
    public Optional<NodeId> anyThatOnlyAnswers() {
        List<PeerLink> found = matching(link -> link.isAnswering()
                && !link.leadsTo(replica.self().name())
                && !hasRequested(link.name(), PULL_AFTER, link.answeredAt()));
        return found.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(random(found).node());
    }

    /** Sends a request. {@code whenDone} runs on the loop, with the answer of that kind, or null if there is none. */
    public void send(PeerLink link, PeerRequest request, Consumer<@Nullable FromPeer<PeerAnswer>> whenDone) {
        PeerRequest.Kind kind = request.kind();
        NodeId self = replica.self();
        byte[] bytes = PeerCodec.encode(self, request);
        PeerTransport.Request encoded =
                release -> release >= Releases.CURRENT ? bytes : PeerCodec.encodeFor(release, self, request);
        link.sent(kind, bytes.length);
        transport.send(link.address, kind, encoded, reply -> {
            // Decoded outside the loop, which may still be merging the previous part.
            Decoded decoded = decode(kind, reply);
            loop.execute(() -> {
                if (reply instanceof PeerReply.Answered answered) {
                    link.received(kind, answered.answer().length);
                }
                // Replication works without claims and inquiries. Their results do not change the link's state, so that
                // their failure cannot delay replication.
                if (kind != PeerRequest.Kind.CLAIM && kind != PeerRequest.Kind.INQUIRY) {
                    link.largeMessages.ended(kind, bytes.length, reply, loop.nanos());
                    update(link, kind, reply, decoded);
                }
                // Always called: a pull or digest round that never ended would block all later ones.
                whenDone.accept(isConfigured(link) ? decoded.answer : null);
            });
        });
    }

    /** Either an answer, or why there is none that can be used. */
    private record Decoded(@Nullable FromPeer<PeerAnswer> answer, String failure, PeerReply.Cause cause) {
        Decoded(@Nullable FromPeer<PeerAnswer> answer, String failure) {
            this(answer, failure, PeerReply.Cause.OTHER);
        }
    }

    private static Decoded decode(PeerRequest.Kind kind, PeerReply reply) {
        if (!(reply instanceof PeerReply.Answered answered)) {
            return new Decoded(null, "");
        }
        try {
            FromPeer<PeerAnswer> answer = PeerCodec.decodeAnswer(kind, answered.answer());
            return answer.message() instanceof PeerAnswer.Declined declined
                    ? new Decoded(null, "it declined: " + declined.why(), PeerReply.Cause.SAME_NAME)
                    : new Decoded(answer, "");
        } catch (MalformedMessageException malformed) {
            return new Decoded(null, "its response is no message: " + malformed.getMessage());
        }
    }

    private void update(PeerLink link, PeerRequest.Kind kind, PeerReply reply, Decoded decoded) {
        if (reply instanceof PeerReply.Failed failure) {
            NodeId node = link.node();
            if (failure.cause() == PeerReply.Cause.REFUSED && link.refused() && node != null) {
                replica.peering().peerRefusedConnection(node);
            }
            failed(link, kind, failure, Duration.ZERO);
        } else if (reply instanceof PeerReply.Busy busy) {
            failed(link, kind, new PeerReply.Failed("it is busy: " + busy.why()), busy.retryAfter());
        } else if (decoded.answer == null) {
            failed(link, kind, new PeerReply.Failed(decoded.failure, decoded.cause), Duration.ZERO);
        } else {
            answered(link, decoded.answer);
        }
    }

    private void answered(PeerLink link, FromPeer<PeerAnswer> answer) {
        NodeId sender = answer.sender();
        replica.holds().met(answer.release());
        if (link.answered(sender, answer.release(), loop.nanos())) {
            log.info("{} at {} responds again", sender, link.address);
        }
        if (sender.equals(replica.self())) {
            link.exclude(ClusterView.Link.SELF, "the address leads to this node itself", loop.nanos());
        } else if (hasLowerAddress(sender, link)) {
            link.exclude(ClusterView.Link.DUPLICATE, "another address leads to the same node", loop.nanos());
        } else if (isRequesting(sender.name())) {
            link.state(ClusterView.Link.UP, "");
        } else {
            link.state(
                    ClusterView.Link.ONE_WAY,
                    sender.name().equals(replica.self().name())
                            ? "another process with this node's name, " + sender.name() + ", runs there"
                            : sender.name() + " responds but sends no requests to this node: is this node's address in"
                                    + " its `peers`, and can it be reached from there?");
        }
        if (answer.newestOfReceiver() > replica.self().incarnation()) {
            NodeId namesake = new NodeId(replica.self().name(), answer.newestOfReceiver());
            replica.peering().namesakeReported(namesake);
        }
    }

    /** Whether another link with a lower address leads to the same node and answers. */
    private boolean hasLowerAddress(NodeId node, PeerLink link) {
        for (PeerLink other : links.values()) {
            if (other.address.compareTo(link.address) < 0 && other.isAnswering() && node.equals(other.node())) {
                return true;
            }
        }

        return false;
    }

    void failed(PeerLink link, PeerRequest.Kind kind, String why) {
        failed(link, kind, new PeerReply.Failed(why), Duration.ZERO);
    }

    private void failed(PeerLink link, PeerRequest.Kind kind, PeerReply.Failed failure, Duration retryAfter) {
        boolean isNews = link.failed(kind, failure, retryAfter, loop.nanos(), random.nextDouble());
        if (link.runsOlderRelease()) {
            log.warn("this node does not replicate with {}: {}", link.address, failure.why());
        } else if (isNews) {
            log.info("{} does not respond: {}", link.address, failure.why());
        }
    }
}
