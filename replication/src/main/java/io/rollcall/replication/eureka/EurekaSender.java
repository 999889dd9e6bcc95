package io.rollcall.replication.eureka;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.state.LiveInstance;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the changes of this node's clients to one Eureka server, in Eureka's batches and with Eureka's retry rules. One
 * batch is in flight at a time. What happens next depends on the answer:
 * <ul>
 * <li>503, or no answer in time: the batch is repeated after {@link #CONGESTION_PAUSE}
 * <li>unreachable: the batch is repeated after a growing delay
 * <li>refused: the batch is dropped, because the server would refuse it again
 * </ul>
 *
 * <p>A later heartbeat repairs most lost changes: the server answers 404, and the sender sends the registration. Changes
 * that heartbeats cannot repair are sent again with the next renewal of the instance. Confined to the loop.
 */
final class EurekaSender {
    private static final Logger log = LoggerFactory.getLogger(EurekaSender.class);

    /** How long a change of status or a cancel is retried. */
    private static final Duration CHANGE_EXPIRY = Duration.ofSeconds(30);

    /** Minimum time between two log lines about refused items. */
    private static final Duration MIN_LOG_INTERVAL = Duration.ofMinutes(1);

    private static final Duration CONGESTION_PAUSE = Duration.ofSeconds(1);
    /** After a longer outage, the server's full registry is compared again. */
    private static final Duration COMPARE_AGAIN_AFTER = Duration.ofSeconds(30);

    private final Replica replica;
    private final EurekaTransport transport;
    private final Loop loop;
    private final RandomGenerator random;
    private final long batchDelay;
    final ServerStatus server;
    private final LostChanges lost;
    private final TargetQueue queue;

    private TargetQueue.@Nullable Batch inFlight;
    private long nextPump = Long.MAX_VALUE;
    private long notBefore = Long.MIN_VALUE;
    private boolean stopped;
    /** Set at shutdown. */
    private @Nullable Runnable whenIdle;

    private long nextItemLog = Long.MIN_VALUE;

    EurekaSender(
            PeerAddress address,
            Replica replica,
            EurekaTransport transport,
            Loop loop,
            RandomGenerator random,
            EurekaPeerSettings settings) {
        this.replica = replica;
        this.transport = transport;
        this.loop = loop;
        this.random = random;
        this.batchDelay = settings.batchDelay().toNanos();
        this.server = new ServerStatus(address, EurekaPeerView.Link.NEW);
        this.lost = new LostChanges(server, settings.bound());
        this.queue = new TargetQueue(settings.bound(), replica::get, lost);
    }

    /** Queues a change by a client. {@link #pump} sends it. */
    void offer(ClientChange change) {
        LiveInstance instance = change.instance();
        boolean repairs = change.kind() == ClientChange.Kind.RENEWED && lost.remove(instance.key());
        TargetState target = repairs ? TargetState.everythingOf(instance) : TargetState.of(change);
        offer(instance.key(), target, instance.encoded().lease());
    }

    private void offer(InstanceKey key, TargetState target, LeaseTerms lease) {
        long now = loop.nanos();
        // A heartbeat is useless once the next one is due.
        Duration worth = target.isChange() ? CHANGE_EXPIRY : Duration.ofSeconds(lease.renewalSeconds());
        queue.offer(new TargetQueue.Entry(key, target, now, now + worth.toNanos()));
    }

    /** Queues the differences that a full comparison found, behind all other changes. */
    void compared(List<TargetQueue.Entry> differences) {
        lost.compared();
        server.compared("");
        queue.backlog(differences);
        pump();
    }

    /** Whether the server accepts batches, and only a full comparison can find what it may lack. */
    boolean needsComparison() {
        return lost.needsComparison() && server.isUp();
    }

    /** Sends the next batch if it is due, otherwise schedules it. */
    void pump() {
        if (stopped || inFlight != null) {
            return;
        }
        long now = loop.nanos();
        long due = queue.due(now, whenIdle == null ? batchDelay : 0);
        if (due == Long.MAX_VALUE) {
            if (whenIdle != null) {
                whenIdle.run();
            }
            return;
        }
        long at = Math.max(due, notBefore);
        if (at > now) {
            // Timers are not cancelled: one that comes too early does nothing.
            if (at < nextPump || nextPump <= now) {
                nextPump = at;
                loop.after(Duration.ofNanos(at - now), this::pump);
            }
            return;
        }
        TargetQueue.Batch batch = queue.take(now);
        if (batch.items().isEmpty()) {
            pump();
            return;
        }
        inFlight = batch;
        server.batches++;
        batch.items().forEach(item -> server.items.merge(item.action(), 1L, Long::sum));
        transport.send(server.address, batch.items(), sent -> loop.execute(() -> answered(batch, sent)));
    }

    @SuppressWarnings("ReferenceEquality") // a transport may repeat the reply to an earlier batch with equal items
    private void answered(TargetQueue.Batch batch, EurekaTransport.Sent sent) {
        if (stopped || batch != inFlight) {
            return;
        }
        inFlight = null;
        server.bytesSent += sent.bytesSent();
        server.bytesReceived += sent.bytesReceived();
        EurekaReply reply = sent.reply();
        if (reply instanceof EurekaReply.Accepted accepted) {
            accepted(batch, accepted.results());
        } else if (reply instanceof EurekaReply.Congested congested) {
            server.count("congested");
            server.failed(EurekaPeerView.Link.CONGESTED, congested.why(), loop.nanos());
            repeat(batch, CONGESTION_PAUSE);
        } else if (reply instanceof EurekaReply.Unreachable unreachable) {
            server.count("unreachable");
            server.failed(EurekaPeerView.Link.DOWN, unreachable.why(), loop.nanos());
            repeat(batch, server.retryDelay(random));
        } else if (reply instanceof EurekaReply.Refused refused) {
            server.refusals.merge(refused.status(), 1L, Long::sum);
            drop(batch, "it rejected a batch with " + refused.status() + ": " + refused.why());
        } else if (reply instanceof EurekaReply.Garbled garbled) {
            server.count("unreadableReplies");
            drop(batch, "its response to a batch cannot be read: " + garbled.why());
        }
        pump();
    }

    private void repeat(TargetQueue.Batch batch, Duration pause) {
        queue.putBack(batch.entries());
        notBefore = loop.nanos() + pause.toNanos();
    }

    private void drop(TargetQueue.Batch batch, String why) {
        server.failed(EurekaPeerView.Link.REFUSING, why, loop.nanos());
        batch.entries().forEach(lost::add);
    }

    private void accepted(TargetQueue.Batch batch, List<EurekaReply.Result> results) {
        List<EurekaItem> items = batch.items();
        if (results.size() != items.size()) {
            server.count("wrongLengthReplies");
            drop(batch, "it responded to " + items.size() + " items with " + results.size() + " results");
            return;
        }
        if (server.accepted(loop.nanos()).compareTo(COMPARE_AGAIN_AFTER) > 0) {
            lost.requireComparison();
        }
        for (int i = 0; i < results.size(); i++) {
            if (!results.get(i).isSuccess()) {
                itemFailed(items.get(i), results.get(i));
            }
        }
    }

    private void itemFailed(EurekaItem item, EurekaReply.Result result) {
        int status = result.status();
        server.itemFailures.merge(item.action() + " " + status, 1L, Long::sum);
        boolean heartbeat = item instanceof EurekaItem.Heartbeat;
        LiveInstance stored = heartbeat && status == 404 ? replica.get(item.key()) : null;
        if (stored != null) {
            server.count("registeredAnew");
            offer(item.key(), TargetState.REGISTER, stored.encoded().lease());
        } else if (heartbeat && status == 409) {
            // Ignore an equal copy, which contains no newer change of the client, and a copy that cannot be parsed.
            boolean adopted = result.theirs()
                    .filter(theirs ->
                            theirs.key().equals(item.key()) && replica.peering().adoptNewer(theirs))
                    .isPresent();
            server.count(adopted ? "pulledBack" : "conflictsIgnored");
        } else if (loop.nanos() >= nextItemLog) {
            nextItemLog = loop.nanos() + MIN_LOG_INTERVAL.toNanos();
            log.info(
                    "Eureka server {} responded with {} to {} of {}; further failures within a minute are only counted",
                    server.address,
                    status,
                    item.action().toLowerCase(Locale.ROOT),
                    item.key());
        }
    }

    /** Sends all queued changes without waiting for a full batch, and runs {@code then} whenever none is left. */
    void finish(Runnable then) {
        whenIdle = then;
        pump();
    }

    void stop() {
        stopped = true;
    }

    EurekaPeerView view(EurekaPeerView.Comparison comparison) {
        int queued = queue.size() + (inFlight == null ? 0 : inFlight.entries().size());
        return server.view(loop.nanos(), queued, comparison);
    }
}
