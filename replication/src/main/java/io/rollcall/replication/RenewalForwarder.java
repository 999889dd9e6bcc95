package io.rollcall.replication;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.peer.PeerLink;
import io.rollcall.replication.peer.PeerLinks;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Forwards renewals to the homes of their instances, in batches. The client already has its answer.
 *
 * <p>Any thread may call {@link #offer}; the rest is confined to the replicator's loop.
 */
final class RenewalForwarder {
    /** How long a renewal waits for others to the same home. */
    private static final Duration LINGER = Duration.ofMillis(20);

    private static final int MAX_BATCH = 500;

    private final PeerReplicator replicator;
    private final PeerLinks links;
    private final Loop loop;
    private final Duration timeout;
    private final ConcurrentLinkedQueue<InstanceRecord> offered = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    RenewalForwarder(PeerReplicator replicator, PeerLinks links, Loop loop, Duration timeout) {
        this.replicator = replicator;
        this.links = links;
        this.loop = loop;
        this.timeout = timeout;
    }

    void offer(InstanceRecord renewed) {
        offered.add(renewed);
        if (scheduled.compareAndSet(false, true)) {
            loop.after(LINGER, this::send);
        }
    }

    private void send() {
        scheduled.set(false);
        // Keyed by instance, because one renewal of each is enough.
        Map<NodeId, Map<InstanceKey, PeerRequest.Forward.Renewal>> byHome = new TreeMap<>();
        for (InstanceRecord each = offered.poll(); each != null; each = offered.poll()) {
            byHome.computeIfAbsent(each.version().home(), first -> new LinkedHashMap<>())
                    .put(each.key(), new PeerRequest.Forward.Renewal(each.key(), each.version()));
        }
        byHome.forEach((home, byKey) -> {
            List<PeerRequest.Forward.Renewal> renewals = List.copyOf(byKey.values());
            for (int from = 0; from < renewals.size(); from += MAX_BATCH) {
                int to = Math.min(from + MAX_BATCH, renewals.size());
                send(new PeerRequest.Forward(home, renewals.subList(from, to)));
            }
        });
    }

    private void send(PeerRequest.Forward request) {
        PeerLink link = links.answering(request.home());
        if (link == null) {
            end(request, List.of());
            return;
        }
        // Either the answer or the time-out ends the request, whichever comes first.
        AtomicBoolean open = new AtomicBoolean(true);
        Loop.Timer timer = loop.after(timeout, () -> {
            if (open.getAndSet(false)) {
                end(request, List.of());
            }
        });
        links.send(link, request, answer -> {
            timer.cancel();
            if (open.getAndSet(false)) {
                end(request, answer == null ? List.of() : ((PeerAnswer.Forwarded) answer.message()).results());
            }
        });
    }

    /** @param results empty if there was no answer in time */
    private void end(PeerRequest.Forward request, List<PeerAnswer.Forwarded.Result> results) {
        boolean complete = results.size() == request.renewals().size();
        for (int i = 0; i < request.renewals().size(); i++) {
            InstanceKey key = request.renewals().get(i).key();
            replicator.homeAnswered(key, complete ? results.get(i) : null);
        }
    }
}
