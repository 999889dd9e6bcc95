package io.rollcall.server.liveness.crashes;

import static io.rollcall.server.liveness.crashes.Evidence.NEVER;
import static io.rollcall.server.liveness.crashes.Evidence.SECOND;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Exposure;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.PortFindings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Probes the instances of this home and those without a home, and reports the ones that seem dead. It changes no lease.
 *
 * <p>It works in rounds on its own loop. A round examines only the instances that have changed or whose timer is due.
 * Any thread may call the public methods.
 */
public final class CrashDetector implements AutoCloseable {
    /** The shortest time between two rounds. */
    private static final long ROUND_NANOS = SECOND / 5;

    private final Config config;
    private final ReplicaSettings settings;
    private final Loop loop;
    private final Replica replica;
    private final ClientRequests requests;
    private final InstanceHistory history;
    private final Supplier<Holds> holds;
    private final Pauses pauses;
    private final ConnectQueue connects;
    private final RememberedPorts remembered;
    private final HomelessPorts homeless;
    private final CoverageCount coverage;
    private final SignsOfLife signs;
    private final long intervalNanos;
    private final NavigableSet<TrackedInstance> timers = new TreeSet<>((one, other) -> one.dueAt == other.dueAt
            ? Long.compare(one.timerNumber, other.timerNumber)
            : Long.compare(one.dueAt, other.dueAt));
    private final Map<InstanceKey, HoldReason> held = new HashMap<>();

    /** The records that say the opposite of whether their port is covered. */
    private final List<InstanceRecord> misstated = new ArrayList<>();

    private Consumer<PortFindings> listener = found -> {};
    private Consumer<PortFindings> homelessListener = found -> {};
    private volatile PortFindings findings = PortFindings.NONE;
    private @Nullable PortFile file;
    private boolean hasNewFindings;
    private long timerNumbers;
    private long nextRoundAt = NEVER;
    private Loop.Timer nextRound = () -> {};

    public CrashDetector(
            Config config,
            Environment environment,
            Replica replica,
            ClientRequests requests,
            InstanceHistory history,
            Supplier<Holds> holds,
            Pauses pauses) {
        this.config = config;
        this.settings = config.get(ReplicaSettings.class);
        this.loop = environment.loop("crash-detection");
        this.replica = replica;
        this.requests = requests;
        this.history = history;
        this.holds = holds;
        this.pauses = pauses;
        this.coverage = new CoverageCount(replica, requests);
        this.connects =
                new ConnectQueue(environment.connector(loop), Exposure.allowedTargets(config), requests, replica);
        this.signs = new SignsOfLife(replica, requests, loop, connects);
        this.intervalNanos = config.get(Keys.HEALTH_PROBE_INTERVAL).toNanos();
        this.homeless = new HomelessPorts(
                replica, connects, requests::now, intervalNanos, this::addEvent, () -> scheduleRound(0));
        this.remembered = new RememberedPorts(replica, requests.claims, connects, this::addEvent);
    }

    public static boolean isOn(Config config) {
        return config.get(Keys.HEALTH_EPHEMERAL).orElse(config.get(Keys.HEALTH_ENABLED));
    }

    /**
     * Starts unless the configuration turns it off. Call it before the node listens, so that it sees all registrations.
     *
     * @param saved null on a node that keeps no last list
     * @param isSynchronized whether the node lists its remembered instances
     */
    public void start(
            @Nullable PortFile saved,
            BooleanSupplier isSynchronized,
            Consumer<PortFindings> onFindings,
            Consumer<PortFindings> onHomeless) {
        if (!isOn(config)) {
            return;
        }
        listener = onFindings;
        homelessListener = onHomeless;
        file = saved;
        if (saved != null) {
            remembered.load(saved.open(() -> Stream.concat(
                    remembered.rows(), requests.all().flatMap(instance -> Stream.ofNullable(instance.row())))));
            reviewRememberedSoon(isSynchronized);
        }
        requests.start(() -> loop.execute(() -> scheduleRound(0)));
    }

    /** Probes the instances of these homes from now on. Call it once a second while there are any, and once afterwards. */
    public void standInFor(Set<NodeId> homes) {
        if (isOn(config)) {
            loop.execute(() -> {
                homeless.follow(homes);
                scheduleRound(0);
            });
        }
    }

    private void reviewRememberedSoon(BooleanSupplier isSynchronized) {
        if (remembered.isEmpty()) {
            return;
        }
        loop.after(Duration.ofSeconds(1), () -> {
            if (isSynchronized.getAsBoolean()) {
                hasNewFindings |= remembered.review(holds.get(), this::saveSoon);
                // At once, or the file would lack a returned instance until the next round.
                nextRound.cancel();
                runRound();
            }
            reviewRememberedSoon(isSynchronized);
        });
    }

    private void scheduleRound(long wantedAt) {
        long now = requests.now();
        long at = Math.max(wantedAt, now + ROUND_NANOS);
        if (at < nextRoundAt) {
            nextRound.cancel();
            nextRoundAt = at;
            nextRound = loop.after(Duration.ofNanos(at - now), this::runRound);
        }
    }

    private void runRound() {
        nextRoundAt = NEVER;
        Round round = new Round(requests.now(), requests.lastRenewalAt(), pauses.isRecovering());
        requests.takeChanged().forEach(instance -> examine(instance, round));
        while (!timers.isEmpty() && timers.first().dueAt <= round.now) {
            examine(timers.first(), round);
        }
        misstated.forEach(record -> replica.holds().cover(record, record.hold().port() != HoldState.Port.COVERED));
        misstated.clear();
        long nextAt = Math.min(homeless.plan(round.now), timers.isEmpty() ? NEVER : timers.first().dueAt);
        scheduleRound(connects.runRound() ? 0 : nextAt);
        homeless.report(homelessListener);
        if (hasNewFindings) {
            hasNewFindings = false;
            // Map.copyOf is slow for many keys with similar hash codes.
            Map<InstanceKey, HoldReason> all = new HashMap<>(held);
            all.putAll(remembered.findings().held());
            findings = new PortFindings(
                    Collections.unmodifiableMap(all), remembered.findings().accepting());
            listener.accept(findings);
        }
    }

    /** The state of the node at the start of a round. After a pause, renewals may still wait in its sockets. */
    private record Round(long now, long lastRenewalAt, boolean isAfterPause) {}

    private void examine(TrackedInstance instance, Round round) {
        synchronized (instance) {
            boolean isForgotten = requests.get(instance.key) != instance;
            if (isForgotten && instance.target == null) {
                return;
            }
            InstanceRecord record = replica.holds().live(instance.key);
            LiveInstance listed = isForgotten ? null : replica.own(instance.key);
            if (listed == null) {
                requests.forget(instance);
                instance.target = null;
            } else if (instance.follow(listed, isHome(listed.lease()), settings, round.now)) {
                instance.watchClaims(requests.claims, null);
            }
            InstancePort target = instance.target;
            instance.isDirect = target != null && connects.isDirect(target, instance.source);
            instance.watchClaims(
                    requests.claims, target != null && target.address().equals(instance.source) ? target : null);
            ClientConnection connection = instance.isDirect ? instance.connection : null;
            ConnectionUsers.move(instance, connection, requests);
            instance.evidence.follow(connection, round.now);
            boolean isCovered = target != null
                    && instance.source != null
                    && !target.address().isLoopbackAddress()
                    && instance.evidence.coverage() == PortCoverage.COVERED;
            if (record != null
                    && record.version().home().equals(replica.self())
                    && isCovered != (record.hold().port() == HoldState.Port.COVERED)) {
                misstated.add(record);
            }
            long dueAt = listed == null || target == null ? NEVER : checkLateness(instance, listed, round);
            setTimer(instance, Math.min(dueAt, planConnect(instance, round.now)));
            report(instance);
        }
    }

    /** An operator's change replaces the lease, so for a moment only the record names this home. */
    private boolean isHome(Lease lease) {
        return lease.isHome()
                || replica.leases()
                        .otherHome(lease)
                        .filter(replica.self()::equals)
                        .isPresent();
    }

    /** Notes a missed renewal and a reused address, and returns when to check again. */
    private long checkLateness(TrackedInstance instance, LiveInstance listed, Round round) {
        Evidence evidence = instance.evidence;
        if ((evidence.isConcluded() && !evidence.mayHaveSurvived())
                || (instance.claims == null && evidence.coverage() != PortCoverage.COVERED)) {
            return NEVER;
        }
        long renewalDueAt = evidence.renewalDueAt(listed.encoded().lease());
        long lateAt = renewalDueAt + 2 * SECOND;
        InstanceKey rival = instance.claims == null ? null : instance.claims.rivalOf(instance.key, evidence.heardAt());
        if (evidence.isConcluded()) {
            if (round.now >= lateAt || rival != null) {
                evidence.endRechecks();
            }
            return round.now + SECOND;
        }
        if (round.now >= lateAt && !round.isAfterPause) {
            evidence.overdue(
                    round.lastRenewalAt > renewalDueAt + SECOND,
                    replica.leases().remaining(listed.lease()).isZero());
        }
        if (rival != null && evidence.mayHaveEnded() && !round.isAfterPause) {
            evidence.addressReused();
            addEvent(
                    instance.key,
                    "seems gone, and " + Namespace.shown(rival) + " has registered its address " + instance.target);
        }
        // Whole seconds, so that a settled fleet wakes the loop at most once a second.
        return (Math.max(lateAt - 1, round.now) / SECOND + 1) * SECOND;
    }

    /** Queues a connect that is due, or returns the time of a later one. */
    private long planConnect(TrackedInstance instance, long now) {
        boolean canConnect = instance.target != null && instance.source != null && !instance.isConnecting;
        long at = canConnect ? instance.evidence.nextConnectAt(intervalNanos) : NEVER;
        if (at > now) {
            connects.remove(instance);
            return at;
        }
        connects.add(instance, instance.evidence.priority(), () -> connect(instance));
        return NEVER;
    }

    private void connect(TrackedInstance instance) {
        synchronized (instance) {
            InstancePort target = instance.target;
            // A request may have arrived during this round.
            if (target == null
                    || instance.source == null
                    || instance.evidence.nextConnectAt(intervalNanos) > requests.now()) {
                return;
            }
            Evidence.Attempt attempt = instance.evidence.attempt(requests.now());
            instance.isConnecting = connects.connect(
                    target, instance.source, attempt, result -> connected(instance, target, attempt, result));
            if (!instance.isConnecting) {
                instance.evidence.notAllowed();
            }
        }
    }

    private void connected(
            TrackedInstance instance, InstancePort target, Evidence.Attempt attempt, PortConnector.Result result) {
        synchronized (instance) {
            instance.isConnecting = false;
            String occasion = instance.evidence.connected(attempt, result, connects.witnesses, requests.now());
            if (pauses.isRecovering()) {
                // The client has probably closed because this node did not answer.
                instance.evidence.forgetCloses();
            }
            if (occasion != null) {
                addEvent(instance.key, occasion + "; " + target.describe(result));
            }
        }
        requests.changed(instance);
    }

    private void setTimer(TrackedInstance instance, long dueAt) {
        if (dueAt == instance.dueAt) {
            return;
        }
        if (instance.dueAt != NEVER) {
            timers.remove(instance);
        }
        instance.dueAt = dueAt;
        instance.timerNumber = timerNumbers++;
        if (dueAt != NEVER) {
            timers.add(instance);
        }
    }

    private void report(TrackedInstance instance) {
        HoldReason reason = instance.target == null ? null : instance.evidence.hold();
        HoldReason before = reason == null ? held.remove(instance.key) : held.put(instance.key, reason);
        hasNewFindings |= reason != before;
        if (instance.isSaved != (instance.row() != null)) {
            instance.isSaved = !instance.isSaved;
            saveSoon();
        }
    }

    private void saveSoon() {
        if (file != null) {
            file.saveSoon();
        }
    }

    /** The replica's lock keeps the event from following a removal, which must stay the last event. */
    private void addEvent(InstanceKey key, String says) {
        loop.execute(() -> replica.readLocked(locked -> {
            if (replica.get(key) != null) {
                history.add(key, EventType.CHECKED, says, "");
            }
        }));
    }

    public SignsOfLife signs() {
        return signs;
    }

    /** The time between two regular probes of an instance. It exceeds the setting if their budget does not suffice. */
    public Duration probeInterval() {
        return Duration.ofNanos(intervalNanos).plusSeconds(connects.delaySeconds());
    }

    /** The {@link #probeInterval}; null unless it exceeds the setting. */
    public @Nullable Long stretchedIntervalSeconds() {
        return connects.delaySeconds() > 0 ? probeInterval().toSeconds() : null;
    }

    public PortFindings findings() {
        return findings;
    }

    /** The number of connects that have ended with a result. */
    public long connects(PortConnector.Result result) {
        return connects.count(result);
    }

    /** Counts the instances of this home by {@link PortCoverage#label}; empty if detection is off. */
    public Map<String, Integer> coverage() {
        return isOn(config) ? coverage.current().byLabel() : Map.of();
    }

    /** A few instances for each count of {@link #coverage} but the covered ones. */
    public Map<String, ? extends Set<InstanceKey>> coverageExamples() {
        return isOn(config) ? coverage.current().examples() : Map.of();
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
