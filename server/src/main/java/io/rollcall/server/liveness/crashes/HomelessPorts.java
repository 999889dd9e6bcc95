package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.registry.holds.PortFindings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Probes the instances whose home has stopped or is lost, until they have a new home or their lease ends. Each node does
 * so for itself, and writes nothing. Confined to the detector's loop.
 */
final class HomelessPorts {
    private final Replica replica;
    private final ConnectQueue connects;
    private final LongSupplier clock;
    private final long intervalNanos;
    private final BiConsumer<InstanceKey, String> history;
    private final Runnable onResult;
    private final Map<InstanceKey, Probe> probes = new HashMap<>();
    private boolean hasChanged;

    private static final class Probe {
        final InstancePort target;
        final Evidence evidence;
        InstanceRecord record;
        boolean isConnecting;
        boolean accepts;

        Probe(InstanceRecord record, InstancePort target, long now) {
            this.record = record;
            this.target = target;
            this.evidence = Evidence.ofCoveredPort(now);
        }
    }

    HomelessPorts(
            Replica replica,
            ConnectQueue connects,
            LongSupplier clock,
            long intervalNanos,
            BiConsumer<InstanceKey, String> history,
            Runnable onResult) {
        this.replica = replica;
        this.connects = connects;
        this.clock = clock;
        this.intervalNanos = intervalNanos;
        this.history = history;
        this.onResult = onResult;
    }

    /** Begins and ends probes. It visits all records, so call it at most once a second. */
    void follow(Set<NodeId> homes) {
        hasChanged |= probes.values().removeIf(probe -> {
            boolean hasEnded = !goesOn(probe, homes);
            if (hasEnded) {
                connects.remove(probe);
            }
            return hasEnded;
        });
        replica.holds()
                .coveredAt(homes)
                .filter(record -> !probes.containsKey(record.key()) && needsProbes(record))
                .forEach(record -> {
                    InstancePort target = InstancePort.of(record.requireEncoded());
                    if (target != null && !target.address().isLoopbackAddress()) {
                        probes.put(record.key(), new Probe(record, target, clock.getAsLong()));
                    }
                });
    }

    /** An operator's change ends the record's {@link HoldState.Port#COVERED}, but not a probe of the same port. */
    private boolean goesOn(Probe probe, Set<NodeId> homes) {
        InstanceRecord before = probe.record;
        InstanceRecord now = replica.holds().live(before.key());
        if (now == null || !now.version().home().equals(before.version().home())) {
            return false;
        }
        probe.record = now;
        return homes.contains(now.version().home())
                && needsProbes(now)
                && (now.version().equals(before.version())
                        || (probe.target.equals(InstancePort.of(now.requireEncoded()))
                                && !CheckMetadata.forbidsChecks(now.requireEncoded())));
    }

    private boolean needsProbes(InstanceRecord record) {
        LiveInstance listed = replica.own(record.key());
        HoldReason reason = record.hold().reason();
        return listed != null
                && !listed.isRemembered()
                && (reason == null || !reason.isConclusive())
                && replica.expiry()
                        .untilHeldForSilence(record.key())
                        .filter(Duration::isZero)
                        .isEmpty();
    }

    /** Queues the connects that are due, and returns when the next one is. */
    long plan(long now) {
        long next = Evidence.NEVER;
        for (Probe probe : probes.values()) {
            long at = probe.isConnecting ? Evidence.NEVER : probe.evidence.nextConnectAt(intervalNanos);
            if (at <= now) {
                connects.add(probe, probe.evidence.priority(), () -> connect(probe));
            } else {
                next = Math.min(next, at);
            }
        }
        return next;
    }

    private void connect(Probe probe) {
        Evidence.Attempt attempt = probe.evidence.attempt(clock.getAsLong());
        // The record says that its home had permission, so the instance counts as its own registrar.
        probe.isConnecting = connects.connect(probe.target, probe.target.address(), attempt, result -> {
            probe.isConnecting = false;
            HoldReason before = probe.evidence.hold();
            String occasion = probe.evidence.connected(attempt, result, connects.witnesses, clock.getAsLong());
            boolean accepts = result == PortConnector.Result.ACCEPTED;
            hasChanged |= accepts != probe.accepts || before != probe.evidence.hold();
            probe.accepts = accepts;
            if (occasion != null) {
                history.accept(
                        probe.record.key(),
                        "has lost its home, and " + occasion + "; " + probe.target.describe(result));
            }
            onResult.run();
        });
        if (!probe.isConnecting) {
            probe.evidence.notAllowed();
        }
    }

    /** Passes the findings on if they have changed. */
    void report(Consumer<PortFindings> listener) {
        if (hasChanged) {
            hasChanged = false;
            PortFindings findings = new PortFindings(new HashMap<>(), new HashSet<>());
            probes.forEach((key, probe) -> {
                if (probe.evidence.hold() != null) {
                    findings.held().put(key, HoldReason.UNREACHABLE);
                } else if (probe.accepts) {
                    findings.accepting().add(key);
                }
            });
            listener.accept(findings);
        }
    }
}
