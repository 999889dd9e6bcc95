package io.rollcall.server.registry.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.network.PortConnector;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Connects once to each instance of this node's earlier process that has not returned, shortly before its stay ends.
 * After an outage, Spring's clients may wait minutes before they renew. Confined to the detector's loop after the load.
 */
final class RememberedPorts {
    /** Enough for a connect, and for its result to reach the peers. Each waiting instance adds a millisecond. */
    private static final Duration LEAD = Duration.ofSeconds(10);

    private final Replica replica;
    private final PortClaims claims;
    private final ConnectQueue connects;
    private final BiConsumer<InstanceKey, String> history;
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
    private Set<InstanceKey> accepting = Set.of();

    private static final class Awaited {
        final PortFile.Row row;
        final PortClaims.Watch claims;
        boolean isTried;
        boolean accepts;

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

    /** Queues the connects that are due, and returns whether {@link #accepting} has changed. */
    boolean review(Runnable onRemoval) {
        Duration lead = LEAD.plusMillis(awaited.size());
        Set<InstanceKey> before = accepting;
        Set<InstanceKey> now = new HashSet<>();
        for (Iterator<Awaited> all = awaited.iterator(); all.hasNext(); ) {
            Awaited each = all.next();
            if (!isAwaited(each)) {
                all.remove();
                claims.release(each.claims);
                connects.remove(each);
                onRemoval.run();
            } else if (each.accepts) {
                now.add(each.row.key());
            } else if (!each.isTried && endsWithin(each.row.key(), lead)) {
                connects.add(each, ConnectQueue.Priority.DOUBT, () -> connect(each));
            }
        }
        accepting = Collections.unmodifiableSet(now);
        return !now.equals(before);
    }

    private boolean isAwaited(Awaited each) {
        InstanceKey key = each.row.key();
        LiveInstance listed = replica.get(key);
        return listed != null
                && (listed.isRemembered()
                        || replica.expiry().untilHeldForSilence(key).isPresent())
                && each.claims.rivalOf(key, -1) == null;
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
        LiveInstance listed = replica.own(row.key());
        each.isTried = true;
        // The file may be older than the list.
        if (listed == null
                || !row.target().equals(InstancePort.of(listed.encoded()))
                || CheckMetadata.forbidsChecks(listed.encoded())) {
            return;
        }
        connects.connect(row.target(), row.registrar(), result -> {
            each.accepts = result == PortConnector.Result.ACCEPTED;
            each.isTried = result != PortConnector.Result.LOCAL_FAILURE;
            if (each.isTried) {
                history.accept(
                        row.key(),
                        "has not renewed since the restart; " + row.target().describe(result));
            }
        });
    }

    boolean isEmpty() {
        return awaited.isEmpty();
    }

    Set<InstanceKey> accepting() {
        return accepting;
    }

    /** The rows that another restart would need. Any thread may call this. */
    Stream<PortFile.Row> rows() {
        return awaited.stream().map(each -> each.row);
    }
}
