package io.rollcall.replication;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.distro.AntiEntropy;
import io.rollcall.replication.distro.Synchronizer;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.NamesakeProbe;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerLink;
import io.rollcall.replication.peer.PeerLinks;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.peer.WriteSender;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.Forwarded.Result;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link Replica} in step with its peers: sends them this node's own writes, pulls missing ones, and answers
 * their requests. It never forwards another node's writes.
 *
 * <p>Any thread may call its methods. Its state belongs to the loop, but requests of peers are answered on the caller's
 * thread.
 */
public final class PeerReplicator {
    /**
     * The HTTP header, with the value {@code true}, of every request to a peer. The receiver applies such a request and
     * does not replicate it again.
     */
    public static final String REPLICATION_HEADER = "X-Replication";

    private static final Duration FINISH_POLL = Duration.ofMillis(10);

    private final Replica replica;
    private final Loop loop;
    private final RandomGenerator random;
    private final ReplicatorSettings settings;
    private final PeerLinks links;
    private final WriteSender writes;
    private final Synchronizer synchronizer;
    private final AntiEntropy antiEntropy;
    private final PeerRequestHandler requests;
    /** Set while this node is fenced. */
    private @Nullable NamesakeProbe namesake;

    private volatile boolean configured;
    private volatile List<ClusterView.Peer> peers = List.of();

    /**
     * @param delivery reports whether this node has notified its watchers. It must return quickly
     * @param acknowledged called on the loop, for each write and peer, with the nanoseconds since this node accepted it
     */
    public PeerReplicator(
            Replica replica,
            PeerTransport transport,
            Loop loop,
            RandomGenerator random,
            ReplicatorSettings settings,
            Function<PeerRequest.DeliveryQuery, PeerAnswer.Watching> delivery,
            LongConsumer acknowledged) {
        this.replica = replica;
        this.loop = loop;
        this.random = random;
        this.settings = settings;
        this.links = new PeerLinks(replica, transport, loop, random, settings.outboxBound());
        this.writes = new WriteSender(replica, links, loop, settings.outboxAwayAfter(), acknowledged);
        this.synchronizer = new Synchronizer(replica, links, loop, settings.syncTimeout());
        this.antiEntropy = new AntiEntropy(replica, links, loop);
        this.requests = new PeerRequestHandler(replica, links, synchronizer, loop, settings.partBytes(), delivery);
        RenewalForwarder renewals = new RenewalForwarder(this, links, loop, settings.forwardTimeout());
        replica.peering()
                .onOutgoing(
                        write -> {
                            // Without peers nothing is queued: a peer that joins later copies all records.
                            if (configured) {
                                writes.offer(write);
                            }
                        },
                        renewals::offer,
                        (home, claims) -> loop.execute(() -> claim(home, claims)));
    }

    /** Acts on the home's answer to a forwarded renewal; null if there is none. */
    void homeAnswered(InstanceKey key, @Nullable Result answer) {
        switch (answer) {
            case Result.Renewed _ -> replica.counters().count(ReplicationCounter.FORWARD_RENEWED);
            case Result.NotFound _ -> {
                // 404: the peer lacks the instance, or has an older one. It gets the full registration.
                replica.counters().count(ReplicationCounter.FORWARD_UNKNOWN);
                replica.peering().takeOver(key, ReplicationCounter.TAKEOVER_UNKNOWN);
            }
            case Result.Conflict conflict -> {
                // 409: the peer has a newer copy, which replaces the one here.
                replica.counters().count(ReplicationCounter.FORWARD_NEWER);
                replica.peering().takeOverNewer(key, conflict.stored());
            }
            case null, default -> replica.peering().takeOver(key, ReplicationCounter.TAKEOVER_UNANSWERED);
        }
    }

    private void claim(NodeId home, PeerRequest.Claims claims) {
        PeerLink link = links.answering(home);
        if (link == null) {
            replica.peering().claimsAnswered(home, claims, null);
        } else {
            links.send(link, claims, answer -> replica.peering().claimsAnswered(home, claims, answer));
        }
    }

    /** Starts the first sync and the regular rounds. Call {@link #peers} first if there are any peers. */
    public void start() {
        if (configured) {
            replica.peering().synced(false);
        }
        loop.execute(() -> {
            if (configured) {
                synchronizer.begin();
            }
            repeat(settings.summaryInterval(), this::round);
            loop.after(
                    jittered(settings.digestInterval()), () -> repeat(settings.digestInterval(), antiEntropy::round));
        });
    }

    /** See {@link Synchronizer#leaveClientsToCallers}. Only the loop may call it. */
    public boolean leaveClientsToCallers() {
        return synchronizer.leaveClientsToCallers();
    }

    private void repeat(Duration interval, Runnable round) {
        if (!links.isStopped()) {
            loop.after(jittered(interval), () -> repeat(interval, round));
            round.run();
        }
    }

    /** Varies an interval by up to a tenth, so that the rounds of many nodes do not coincide. */
    private Duration jittered(Duration interval) {
        return Duration.ofNanos((long) (interval.toNanos() * (0.9 + 0.2 * random.nextDouble())));
    }

    private void round() {
        replica.peering().linked(links.nodes());
        if (replica.fenced().isEmpty()) {
            writes.summarize();
            // Such a peer takes over the instances that renew there. Their former homes must learn that within a lease.
            links.anyThatOnlyAnswers().ifPresent(synchronizer::pullFrom);
        } else if (replica.isSynced()) {
            returnWhenAlone();
        }
        refreshView();
    }

    /** Returns a fenced node to service, beginning with a sync, once the other process of its name has ended. */
    private void returnWhenAlone() {
        NamesakeProbe probe = namesake == null ? new NamesakeProbe(replica, links, loop) : namesake;
        if (probe.isGone()) {
            namesake = null;
            replica.peering().synced(false);
            synchronizer.begin();
        } else {
            namesake = probe;
            probe.round();
        }
    }

    /**
     * Ends this node's outgoing traffic once the peers that answer have taken its writes. A write that was confirmed to
     * a client may still wait in an outbox and would be lost with this process. Requests of peers are still answered.
     *
     * @param whenEnded called once, on the loop, with the number of writes not taken by then, summed over the peers
     */
    public void finish(Duration patience, IntConsumer whenEnded) {
        long deadline = loop.nanos() + patience.toNanos();
        loop.execute(() -> finish(deadline, whenEnded));
    }

    private void finish(long deadline, IntConsumer whenEnded) {
        writes.flush();
        long now = loop.nanos();
        int left = links.matching(link -> link.isWorthWaitingFor(now)).stream()
                .mapToInt(link -> link.outbox.queued())
                .sum();
        if (left == 0
                || now >= deadline
                || links.isStopped()
                || replica.fenced().isPresent()) {
            links.stop();
            whenEnded.accept(left);
        } else {
            loop.after(FINISH_POLL, () -> finish(deadline, whenEnded));
        }
    }

    /** Sets the addresses of the peers. They may include this node itself, and several addresses of one node. */
    public void peers(Set<PeerAddress> addresses) {
        Set<PeerAddress> now = Set.copyOf(addresses);
        configured |= !now.isEmpty();
        loop.execute(() -> {
            links.configure(now);
            refreshView();
        });
    }

    /** Returns the encoded answer to a request of a peer. Blocks only for the replica's lock. */
    public byte[] answer(PeerRequest.Kind kind, byte[] request) throws MalformedMessageException {
        return requests.answer(kind, request);
    }

    /**
     * Sends a request to every peer. A peer that is not answering is not asked but still appears in the result, because
     * it may have watchers that this node does not know.
     *
     * @param whenAll called on the loop with each peer's answer by node name; empty for a peer that did not answer
     */
    public <A extends PeerAnswer> void askAll(
            PeerRequest request, Class<A> type, Consumer<Map<String, Optional<A>>> whenAll) {
        loop.execute(() -> {
            TreeMap<String, Optional<A>> answers = new TreeMap<>();
            links.matching(link -> link.isPeer() && !link.isAnswering())
                    .forEach(link -> answers.put(link.name(), Optional.empty()));
            List<PeerLink> answering = links.isStopped() ? List.of() : links.matching(PeerLink::isAnswering);
            if (answering.isEmpty()) {
                whenAll.accept(answers);
                return;
            }
            AtomicInteger open = new AtomicInteger(answering.size());
            for (PeerLink link : answering) {
                links.send(link, request, answer -> {
                    answers.put(link.name(), Optional.ofNullable(answer).map(from -> type.cast(from.message())));
                    if (open.decrementAndGet() == 0) {
                        whenAll.accept(answers);
                    }
                });
            }
        });
    }

    /**
     * Sets the function that answers a peer's questions about this node's state. It runs on the thread that receives
     * the question, and returns an empty string if it has no answer.
     */
    public void onInquiry(UnaryOperator<String> answerer) {
        requests.onInquiry(answerer);
    }

    /** Brings the links in {@link #view} up to date, which are otherwise as old as the last round. Then runs the task on the loop. */
    public void refreshView(Runnable then) {
        loop.execute(() -> {
            refreshView();
            then.run();
        });
    }

    private void refreshView() {
        peers = links.view();
    }

    /** Returns the name of the synchronized node from which the first sync has copied all records. */
    public Optional<String> copiedFrom() {
        return synchronizer.copiedFrom();
    }

    /** Whether the first sync has ended by its time-out. */
    public boolean hasSyncTimedOut() {
        return synchronizer.hasTimedOut();
    }

    /** Whether any peer has sent its records since this node started. */
    public boolean hasPulled() {
        return synchronizer.hasPulled();
    }

    public ClusterView view() {
        String why = notReadyBecause();
        List<KnownNode> nodes = new ArrayList<>();
        for (KnownNode node : replica.peering().nodes()) {
            nodes.add(node.id().equals(replica.self()) ? 0 : nodes.size(), node);
        }

        return new ClusterView(
                replica.self(),
                why.isEmpty(),
                why,
                replica.fenced().isPresent(),
                nodes,
                peers,
                replica.counters().byLabel());
    }

    /**
     * Returns why clients must not be sent to this node; empty if they may. A node without reachable peers is ready,
     * because some clients may reach no other node. A node is not ready while peers answer it but cannot reach it: it
     * would keep showing instances that they have removed.
     */
    public String notReadyBecause() {
        if (replica.fenced().isPresent()) {
            return replica.fenced().get();
        }
        if (!replica.isSynced()) {
            return "the first sync has not ended";
        }
        Duration silence = PeerLinks.SILENT_AFTER;
        List<ClusterView.Link> states = new ArrayList<>();
        for (ClusterView.Peer peer : peers) {
            states.add(peer.link());
        }

        boolean unreachable = states.contains(ClusterView.Link.ONE_WAY) && !states.contains(ClusterView.Link.UP);
        return unreachable && loop.nanos() - synchronizer.endedAt() > silence.toNanos()
                ? "peers respond to this node, but nothing came from them for " + silence.toSeconds() + " s"
                : "";
    }
}
