package io.rollcall.replication;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.distro.PullSource;
import io.rollcall.replication.distro.Reconciler;
import io.rollcall.replication.distro.Synchronizer;
import io.rollcall.replication.peer.PeerLinks;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Answers the requests of peers on the threads that received them. */
final class PeerRequestHandler {
    /** How long a pull waits for missing writes of other nodes: those nodes have probably sent them here as well. */
    private static final Duration ON_THEIR_WAY = Duration.ofMillis(300);

    private final Replica replica;
    private final PeerLinks links;
    private final Synchronizer synchronizer;
    private final Loop loop;
    private final int partBytes;
    private final Function<PeerRequest.DeliveryQuery, PeerAnswer.Watching> delivery;
    private volatile UnaryOperator<String> inquiries = question -> "";

    PeerRequestHandler(
            Replica replica,
            PeerLinks links,
            Synchronizer synchronizer,
            Loop loop,
            int partBytes,
            Function<PeerRequest.DeliveryQuery, PeerAnswer.Watching> delivery) {
        this.replica = replica;
        this.links = links;
        this.synchronizer = synchronizer;
        this.loop = loop;
        this.partBytes = partBytes;
        this.delivery = delivery;
    }

    void onInquiry(UnaryOperator<String> answerer) {
        inquiries = answerer;
    }

    byte[] answer(PeerRequest.Kind kind, byte[] request) throws MalformedMessageException {
        FromPeer<PeerRequest> from = PeerCodec.decodeRequest(kind, request);
        replica.holds().met(from.release());
        PeerAnswer answer = replica.fenced()
                .<PeerAnswer>map(PeerAnswer.Declined::new)
                .orElseGet(() -> answer(kind, from.sender(), from.message()));
        String name = from.sender().name();
        long newest = replica.peering().newestIncarnation(name);
        return PeerCodec.encodeFor(from.release(), replica.self(), newest, answer);
    }

    private PeerAnswer answer(PeerRequest.Kind kind, NodeId sender, PeerRequest request) {
        links.requested(sender);
        return switch (kind) {
            case BATCH -> receive(sender, (PeerRequest.Batch) request);
            case PULL ->
                replica.peering()
                        .callLocked(parts -> new PullSource(parts).part((PeerRequest.Pull) request, partBytes));
            case DIGEST ->
                replica.peering().callLocked(parts -> {
                    parts.state.agreeOnDigestKey(((PeerRequest.Digest) request).key());
                    return new Reconciler(parts).root();
                });
            case BUCKETS ->
                replica.peering().callLocked(parts -> new Reconciler(parts).list((PeerRequest.Buckets) request));
            case REPAIR ->
                replica.peering().callLocked(parts -> new Reconciler(parts).repair((PeerRequest.Repair) request));
            case FORWARD -> replica.peering().renewForwarded(sender, (PeerRequest.Forward) request);
            case CLAIM -> replica.peering().judgeClaims(sender, (PeerRequest.Claims) request);
            case INQUIRY -> new PeerAnswer.Insight(inquiries.apply(((PeerRequest.Inquiry) request).question()));
            case TOLD -> delivery.apply((PeerRequest.DeliveryQuery) request);
        };
    }

    private PeerAnswer receive(NodeId sender, PeerRequest.Batch batch) {
        for (OutboxItem item : batch.items()) {
            if (item instanceof OutboxItem.Summary summary) {
                links.summarized(sender, summary);
                synchronizer.meet(sender);
            }
        }
        PeerStreams.Received received = replica.peering().receive(sender, batch);
        Vector missing = received.lacking();
        if (received.gap()) {
            loop.execute(() -> synchronizer.pullFrom(sender));
        } else if (!missing.reached().isEmpty()) {
            loop.after(ON_THEIR_WAY, () -> {
                if (!replica.peering().lacking(missing).reached().isEmpty()) {
                    synchronizer.pullFrom(sender);
                }
            });
        }
        return new PeerAnswer.Taken(received.unknownContents());
    }
}
