package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.PortFindings;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects to each instance of this node's earlier process that has not returned, shortly before its stay ends.
 * After an outage, Spring's clients may wait minutes before they renew. It also finds those whose address another
 * instance has registered. Confined to the detector's loop after the load.
 */
final class RememberedPorts {
    /** Enough for a connect, and for its result to reach the peers. Each waiting instance adds a millisecond. */
    private static final Duration LEAD = Duration.ofSeconds(10);

    /** Only a connect without an answer is repeated, because a network is often busy after an outage. */
    private static final int TRIES = 3;

    private final Replica replica;
    private final PortClaims claims;
    private final ConnectQueue connects;
    private final BiConsumer<InstanceKey, String> history;
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
    private PortFindings findings = PortFindings.NONE;

    /** The seconds for which clients have been able to return. */
    private long reviews;

    private static final class Awaited {
        final PortFile.Row row;
        final PortClaims.Watch claims;
        boolean isConnecting;
        int triesLeft = TRIES;

        boolean accepts;

        volatile boolean hasRival;

        Awaited(PortFile.Row row, PortClaims.Watch claims) {
            this.row = row;
            this.claims = claims;
        }
    }

    RememberedPorts(
            Replica replica, PortClaims claims, ConnectQueue connects, BiConsumer<InstanceKey, String> history) {
        this.replica = replica;
        this.claims = claims;
        this.connects = connects;
        this.history = history;
    }

    void load(List<PortFile.Row> rows) {
        rows.forEach(row -> awaited.add(new Awaited(row, claims.watch(null, row.target()))));
    }

    /** Queues the connects that are due, and returns whether the findings have changed. Call it once a second. */
    boolean review(Holds holds, Runnable onRemoval) {
        Duration lead = LEAD.plusMillis(awaited.size());
        reviews++;
        PortFindings before = findings;
        Map<InstanceKey, HoldReason> held = new HashMap<>();
        Set<InstanceKey> now = new HashSet<>();
        for (Iterator<Awaited> all = awaited.iterator(); all.hasNext(); ) {
            Awaited each = all.next();
            InstanceKey rival = each.claims.rivalOf(each.row.key(), -1);
            if (!isAwaited(each)) {
                all.remove();
                claims.release(each.claims);
                connects.remove(each);
                onRemoval.run();
            } else if (rival != null) {
                if (!each.hasRival) {
                    each.hasRival = true;
                    onRemoval.run();
                }
                if (findings.held().get(each.row.key()) == HoldReason.ADDRESS_REUSED
                        || hasLostAddress(each.row, rival)) {
                    held.put(each.row.key(), HoldReason.ADDRESS_REUSED);
                } else if (endsWithin(each.row.key(), Duration.ZERO)) {
                    held.put(each.row.key(), HoldReason.NOT_RETURNED);
                }
            } else if (each.triesLeft < TRIES || endsWithin(each.row.key(), lead)) {
                // The port counts as open until a connect has ended, which is slow under load.
                boolean isPresumed = each.triesLeft == TRIES
                        && holds.reason(each.row.key())
                                .filter(HoldReason::isConclusive)
                                .isEmpty();
                if (isPresumed || each.accepts) {
                    now.add(each.row.key());
                } else if (endsWithin(each.row.key(), Duration.ZERO)) {
                    held.put(each.row.key(), HoldReason.NOT_RETURNED);
                }
                if (each.triesLeft > 0 && !each.isConnecting) {
                    connects.add(each, ConnectQueue.Priority.DOUBT, () -> connect(each));
                }
            }
        }
        findings = new PortFindings(Collections.unmodifiableMap(held), Collections.unmodifiableSet(now));
        return !findings.equals(before);
    }

    /** Two names may share a living process, so the instance must also have missed a renewal. */
    private boolean hasLostAddress(PortFile.Row row, InstanceKey rival) {
        LiveInstance listed = listedAt(row);
        return listed != null
                && reviews >= listed.encoded().lease().renewalSeconds() + 2L
                && Namespace.of(rival).contains(row.key())
                && row.target().isAt(row.registrar())
                && !row.target().address().isLoopbackAddress();
    }

    /** Returns null if the row no longer applies, because the file may be older than the list. */
    private @Nullable LiveInstance listedAt(PortFile.Row row) {
        LiveInstance listed = replica.own(row.key());
        return listed != null
                        && row.target().equals(InstancePort.of(listed.encoded()))
                        && !CheckMetadata.forbidsChecks(listed.encoded())
                ? listed
                : null;
    }

    private boolean isAwaited(Awaited each) {
        InstanceKey key = each.row.key();
        LiveInstance listed = replica.get(key);
        return listed != null
                && (listed.isRemembered()
                        || replica.leases()
                                .recordedHome(listed.lease())
                                .filter(this::isEarlierProcess)
                                .isPresent());
    }

    private boolean isEarlierProcess(NodeId home) {
        return home.name().equals(replica.self().name()) && !home.equals(replica.self());
    }

    private boolean endsWithin(InstanceKey key, Duration lead) {
        return replica.expiry().isOnlyRemembered(key)
                && replica.expiry()
                        .untilHeldForSilence(key)
                        .filter(left -> left.compareTo(lead) <= 0)
                        .isPresent();
    }

    private void connect(Awaited each) {
        PortFile.Row row = each.row;
        each.isConnecting = listedAt(row) != null
                && connects.connect(row.target(), row.registrar(), result -> connected(each, result));
        if (!each.isConnecting) {
            each.triesLeft = 0;
        }
    }

    private void connected(Awaited each, PortConnector.Result result) {
        each.isConnecting = false;
        if (result == PortConnector.Result.LOCAL_FAILURE) {
            return;
        }
        each.accepts = result == PortConnector.Result.ACCEPTED;
        each.triesLeft = result == PortConnector.Result.UNANSWERED ? each.triesLeft - 1 : 0;
        if (each.triesLeft == 0) {
            history.accept(
                    each.row.key(),
                    "has sent no heartbeat since the restart; "
                            + each.row.target().describe(result));
        }
    }

    boolean isEmpty() {
        return awaited.isEmpty();
    }

    PortFindings findings() {
        return findings;
    }

    /** The rows that another restart would need. Any thread may call this. */
    Stream<PortFile.Row> rows() {
        return awaited.stream().filter(each -> !each.hasRival).map(each -> each.row);
    }
}
