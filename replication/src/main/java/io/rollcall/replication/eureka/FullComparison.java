package io.rollcall.replication.eureka;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.EurekaReconciliation;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The full comparison of this node's registry with that of a Eureka server:
 * <ul>
 * <li>instances that only the server has are registered here, as learned from a Eureka server
 * <li>instances of this node's own clients that the server lacks, or has in another state, are sent to it
 * <li>instances that were cancelled here are cancelled there
 * </ul>
 *
 * <p>It is repeated until it succeeds, and again when {@link EurekaSender#needsComparison} asks for it.
 *
 * <p>A server sends nothing until it has this node as a peer, and a batch does not prove which server sent it. So the
 * node always polls the server's list, to learn new instances and renew the copied ones. A poll sends nothing to the
 * server. Confined to the loop.
 */
final class FullComparison {
    private static final Logger log = LoggerFactory.getLogger(FullComparison.class);

    /** Instances compared in one task, so that other tasks can run in between. */
    private static final int CHUNK = 500;

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(30);
    /** Minimum time between two comparisons, and between two polls without copies. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(30);
    /** Minimum time between two polls, however short a lease is. */
    private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(5);

    /** Without copies, a long list is read less often: replication or another node already brings its instances. */
    private static final Duration IDLE_POLL_PER_INSTANCE = Duration.ofMillis(15);

    private final EurekaSender sender;
    private final Replica replica;
    private final EurekaTransport transport;
    private final Loop loop;
    private final int mostInstances;
    private boolean running;
    private boolean isPoll;
    private long pollAt = Long.MAX_VALUE;
    private boolean stopped;
    private int failures;
    private long notBefore = Long.MIN_VALUE;
    private Optional<Long> comparedAt = Optional.empty();
    private int read;
    private int learned;
    private int copied;
    private int offered;
    private String failure = "";

    FullComparison(EurekaSender sender, Replica replica, EurekaTransport transport, Loop loop, int mostInstances) {
        this.sender = sender;
        this.replica = replica;
        this.transport = transport;
        this.loop = loop;
        this.mostInstances = mostInstances;
    }

    boolean hasSucceeded() {
        return comparedAt.isPresent();
    }

    /** Starts a comparison or a poll if one is due. To be called regularly. */
    void round() {
        boolean mayCompare = loop.nanos() >= notBefore;
        boolean isComparisonDue = mayCompare && (!hasSucceeded() || sender.needsComparison());
        boolean isPollDue = loop.nanos() >= pollAt && (mayCompare || failures == 0);
        if (running || stopped || !(isComparisonDue || isPollDue)) {
            return;
        }
        isPoll = !isComparisonDue;
        running = true;
        transport.read(sender.server.address, registry -> loop.execute(() -> began(registry)));
    }

    private void began(EurekaTransport.RegistryCopy registry) {
        if (stopped) {
            return;
        }
        sender.server.bytesReceived += registry.bytesReceived();
        if (registry.failure().isEmpty()) {
            long idle = IDLE_POLL_PER_INSTANCE.toNanos() * registry.instances().size();
            pollAt = loop.nanos() + Math.max(idle, MIN_INTERVAL.toNanos());
            compare(registry.instances(), 0, new HashMap<>());
            return;
        }
        if (failures++ == 0) {
            log.warn("Eureka server {} cannot be read: {}", sender.server.address, registry.failure());
        }
        failure = registry.failure();
        sender.server.compared(failure);
        pause(Duration.ofNanos(Math.min(FIRST_RETRY.toNanos() << Math.min(failures - 1, 10), LONGEST_RETRY.toNanos())));
    }

    private void pause(Duration pause) {
        running = false;
        notBefore = loop.nanos() + pause.toNanos();
    }

    /** @param found the results so far, by instance */
    private void compare(
            List<RegisteredInstance> theirs, int from, Map<InstanceKey, EurekaReconciliation.Result> found) {
        if (stopped) {
            return;
        }
        int to = Math.min(from + CHUNK, theirs.size());
        for (RegisteredInstance each : theirs.subList(from, to)) {
            if (isPoll && !replica.peering().renewsThere(each)) {
                continue;
            }
            EurekaReconciliation.Result result = replica.peering().compare(each);
            boolean isWanted =
                    result == EurekaReconciliation.Result.LACKED_HERE || result == EurekaReconciliation.Result.COPIED;
            if (isWanted && !tryRegister(each)) {
                result = EurekaReconciliation.Result.AGREED;
            }
            found.putIfAbsent(each.key(), result);
        }
        if (to < theirs.size()) {
            loop.execute(() -> compare(theirs, to, found));
        } else {
            end(theirs.size(), found);
        }
    }

    /** Returns false if a limit of the registry refuses the instance. */
    private boolean tryRegister(RegisteredInstance theirs) {
        if (replica.size() >= mostInstances && replica.get(theirs.key()) == null) {
            return false;
        }
        try {
            replica.register(theirs, RequestOrigin.EUREKA_PEER);
            pollUntilRenewed(theirs);
            return true;
        } catch (RegistryFullException | InvalidInstanceException refused) {
            return false;
        }
    }

    private void pollUntilRenewed(RegisteredInstance theirs) {
        LiveInstance copy = replica.get(theirs.key());
        if (copy != null && replica.peering().renewsThere(theirs)) {
            copy.lease().markCopied();
            long interval = Math.max(copy.lease().duration().toNanos() / 3, MIN_POLL_INTERVAL.toNanos());
            pollAt = Math.min(pollAt, loop.nanos() + interval);
        }
    }

    private void end(int all, Map<InstanceKey, EurekaReconciliation.Result> found) {
        read = all;
        learned = Collections.frequency(found.values(), EurekaReconciliation.Result.LACKED_HERE);
        copied = isPoll ? Collections.frequency(found.values(), EurekaReconciliation.Result.COPIED) : 0;
        failures = 0;
        failure = "";
        comparedAt = Optional.of(loop.nanos());
        if (isPoll) {
            running = false;
            sender.server.compared("");
        } else {
            sendDifferences(found);
        }
    }

    private void sendDifferences(Map<InstanceKey, EurekaReconciliation.Result> found) {
        Map<InstanceKey, TargetState> offers = new TreeMap<>();
        found.forEach((key, result) -> {
            if (result == EurekaReconciliation.Result.CANCELLED_HERE) {
                offers.put(key, TargetState.CANCEL);
            }
        });
        for (InstanceKey key : replica.leases().ownInstances()) {
            EurekaReconciliation.Result result = found.get(key);
            boolean agreed =
                    result == EurekaReconciliation.Result.AGREED || result == EurekaReconciliation.Result.LACKED_HERE;
            LiveInstance own = agreed || !Namespace.PUBLIC.contains(key) ? null : replica.get(key);
            if (own != null && !own.lease().isCopied()) {
                boolean differs = result == EurekaReconciliation.Result.OTHER_HERE;
                offers.put(key, differs ? TargetState.everythingOf(own) : TargetState.REGISTER);
            }
        }
        long now = loop.nanos();
        List<TargetQueue.Entry> differences = offers.entrySet().stream()
                .map(offer -> new TargetQueue.Entry(offer.getKey(), offer.getValue(), now, Long.MAX_VALUE))
                .toList();
        offered = differences.size();
        pause(MIN_INTERVAL);
        log.info(
                "Eureka server {} has {} instances; {} of them are new here, and {} are sent to it",
                sender.server.address,
                read,
                learned,
                offered);
        sender.compared(differences);
    }

    void stop() {
        stopped = true;
    }

    EurekaPeerView.Comparison view() {
        return new EurekaPeerView.Comparison(
                comparedAt.map(at -> Duration.ofNanos(loop.nanos() - at)), read, learned, copied, offered, failure);
    }
}
