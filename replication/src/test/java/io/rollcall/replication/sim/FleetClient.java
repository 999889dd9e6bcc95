package io.rollcall.replication.sim;

import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The client of one instance. It registers, renews every 30 s for a lease of 90 s, uses another node when one does not
 * answer, and registers again after a 404.
 */
public final class FleetClient {
    public static final Duration LEASE = Duration.ofSeconds(90);
    public static final Duration BEAT = Duration.ofSeconds(30);
    private static final Duration SET_RIGHT_AT = Duration.ofMinutes(5);
    /** How long a patient client waits for an answer of a silent host before it uses another node. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Kernel kernel;
    private final Doors doors;
    private final Trace trace;
    private final InstanceKey key;
    private final Nature nature;
    private final Chance chance;
    private final Set<NodeLife> used = new HashSet<>();

    private Machine machine;
    private boolean alive = true;
    private boolean cancelled;
    private boolean everCancelled;
    /** Whether it has a registration that no node has accepted yet. */
    private boolean pending = true;

    private String says;
    private long dirty;

    /** The time of the last accepted registration, by the later of the client's clock and the node's. */
    private long registeredAtMillis;

    private @Nullable RegisteredInstance registered;
    private @Nullable RegisteredInstance beforeThat;

    private @Nullable NodeLife toldBy;
    /** In lease time of the machine that answered, see {@link Machine#leaseNanos}. */
    private long toldAt;

    /** Whether that node confirmed a renewal of an outdated remembered record, and postponed its 404. */
    private boolean isToldTooEarly;

    private long heardAt = Long.MIN_VALUE / 2;

    /** The silent host that it waits for, null if none. */
    private @Nullable Machine waitsFor;

    private long waitsUntil;

    /**
     * The fixed properties of a client.
     *
     * @param clockAheadMillis how far its wall clock is ahead
     * @param balanced whether a load balancer chooses a node for each of its requests
     * @param sendsStamp whether its renewals contain the timestamp of its statement
     * @param stamps the source of its statements' timestamps
     * @param patient whether it waits for minutes if a host neither answers nor refuses, as Spring does
     */
    public record Nature(long clockAheadMillis, boolean balanced, boolean sendsStamp, Stamps stamps, boolean patient) {}

    /** The source of the timestamps of a client's statements. */
    public enum Stamps {
        /** The client's clock, but never a lower value than before. */
        RISING,
        /** The client's clock, which is corrected in the middle of the run. */
        SET_RIGHT,
        /** Always the same value. */
        STANDING
    }

    public FleetClient(Kernel kernel, Doors doors, Trace trace, InstanceKey key, Nature nature, Chance chance) {
        this.kernel = kernel;
        this.doors = doors;
        this.trace = trace;
        this.key = key;
        this.nature = nature;
        this.chance = chance;
        this.machine = doors.any(chance);
        this.says = chance.word();
        this.dirty = stamp();
    }

    private long stamp() {
        if (nature.stamps == Stamps.STANDING) {
            return Machine.START_MILLIS - 1;
        }
        boolean right = nature.stamps == Stamps.SET_RIGHT && kernel.now() > SET_RIGHT_AT.toNanos();
        return Machine.START_MILLIS + kernel.now() / 1_000_000 + (right ? 0 : nature.clockAheadMillis);
    }

    private long nextStamp() {
        return nature.stamps == Stamps.RISING ? Math.max(dirty + 1, stamp()) : stamp();
    }

    // Requests

    public void beat() {
        if (!alive || isWaiting()) {
            return;
        }
        if (pending) {
            register();
            return;
        }
        OptionalLong known = nature.sendsStamp ? OptionalLong.of(dirty) : OptionalLong.empty();
        RequestOutcome outcome = call("renew", true, replica -> replica.renew(key, known, null, RequestOrigin.CLIENT));
        if (outcome instanceof RequestOutcome.NotFound) {
            if (nature.sendsStamp) {
                dirty = nextStamp();
            }
            register();
        }
    }

    private void register() {
        RegisteredInstance statement = statement();
        registered = statement;
        pending = call("register", false, replica -> replica.register(statement, RequestOrigin.CLIENT)) == null;
        if (!pending) {
            registeredAtMillis = Math.max(dirty, machine.millis());
        }
    }

    private RegisteredInstance statement() {
        return registered(saying(up(key.id()), says).withLastDirtyTimestamp(dirty));
    }

    public void update() {
        if (alive) {
            beforeThat = registered;
            restate();
        }
    }

    /** Repeats the registration before the last update, as a proxy between the client and the registry might do. */
    public void repeatOldRegistration() {
        RegisteredInstance old = beforeThat;
        NodeLife life = doors.any(chance).life();
        if (nature.stamps == Stamps.RISING
                && alive
                && !pending
                && old != null
                && life != null
                && !life.machine().isStandingStill()) {
            trace.line(() -> key.id() + " registers late at " + life);
            handle(life.replica(), replica -> replica.register(old, RequestOrigin.CLIENT));
        }
    }

    private void restate() {
        dirty = nextStamp();
        says = chance.word();
        register();
    }

    public void cancel() {
        if (!alive) {
            return;
        }
        RequestOutcome outcome = call("cancel", false, replica -> replica.cancel(key, RequestOrigin.CLIENT));
        // Without an answer, a node may or may not have accepted the cancel. The client stops in any case.
        alive = false;
        cancelled = outcome instanceof RequestOutcome.Done;
        everCancelled = true;
        toldBy = null;
    }

    public void die() {
        if (alive) {
            trace.line(() -> key.id() + " dies");
            alive = false;
        }
    }

    public void comeBack() {
        if (!alive) {
            alive = true;
            cancelled = false;
            restate();
        }
    }

    /** Whether it waits for a silent host, and so renews nowhere. */
    public boolean isWaiting() {
        boolean waits = waitsFor != null && waitsFor.isSilent() && kernel.now() < waitsUntil;
        waitsFor = waits ? waitsFor : null;
        return waits;
    }

    /** Waits for a silent host, and then uses another one. */
    private void waitFor(Machine silent) {
        trace.line(() -> key.id() + " waits for " + silent);
        waitsFor = silent;
        waitsUntil = kernel.now() + PATIENCE.toNanos();
        machine = doors.order(null, chance).stream()
                .filter(other -> other != silent)
                .findFirst()
                .orElse(silent);
    }

    /** Calls nodes in turn until one answers; returns null if none does. */
    private @Nullable RequestOutcome call(String what, boolean mayBeLate, Function<Replica, RequestOutcome> request) {
        for (Machine each : doors.order(nature.balanced ? null : machine, chance)) {
            NodeLife life = each.life();
            if (doors.isShut(this, each)) {
                continue;
            }
            if (each.isSilent()) {
                if (mayBeLate && life != null) {
                    kernel.after(0, each, () -> late(each, request));
                }
                if (nature.patient) {
                    waitFor(each);
                    return null;
                }
                continue;
            }
            if (life == null) {
                continue;
            }
            boolean isOutdated = remembersOlderRegistration(life);
            RequestOutcome outcome = handle(life.replica(), request);
            trace.line(() -> key.id() + " " + what + " at " + life + ": " + outcome);
            boolean known = outcome instanceof RequestOutcome.Done
                    || (outcome instanceof RequestOutcome.NotFound && doors.isReady(life));
            if (known && !doors.losesAnswer()) {
                machine = each;
                if (outcome instanceof RequestOutcome.Done) {
                    toldBy = life;
                    isToldTooEarly = isOutdated && what.equals("renew");
                    used.add(life);
                    toldAt = each.leaseNanos();
                }
                return outcome;
            }
        }
        return null;
    }

    /** A node that is starting has the records of its last list before it shows them. */
    private boolean remembersOlderRegistration(NodeLife life) {
        LiveInstance shown = life.replica().get(key);
        InstanceRecord stored = life.record(key);
        return (shown == null || shown.isRemembered())
                && stored != null
                && stored.isLive()
                && stored.requireEncoded().lastDirtyTimestamp() < dirty;
    }

    private RequestOutcome handle(Replica replica, Function<Replica, RequestOutcome> request) {
        touched();
        return request.apply(replica);
    }

    /** Records that a request about this instance has reached a node, which may renew the lease. */
    public void touched() {
        heardAt = kernel.now();
    }

    /** A paused node processes waiting requests after it resumes, although the client has given up. */
    private void late(Machine at, Function<Replica, RequestOutcome> request) {
        NodeLife life = at.life();
        if (life != null && !cancelled) {
            trace.line(() -> key.id() + " late at " + life);
            handle(life.replica(), request);
        }
    }

    // State

    public InstanceKey key() {
        return key;
    }

    public boolean isAlive() {
        return alive;
    }

    /** Whether it would wait for this machine if that fell silent. */
    public boolean waitsAt(Machine host) {
        return alive && nature.patient && machine == host;
    }

    /** Whether a load balancer chooses the node for each request. */
    public boolean isBalanced() {
        return nature.balanced;
    }

    public boolean hasUsedAllOf(List<NodeLife> lives) {
        return used.containsAll(lives);
    }

    public boolean isCancelled() {
        return cancelled;
    }

    /** Whether nodes can determine the newest of its statements, even after they have lost some. */
    public boolean tellsNewest() {
        return nature.sendsStamp && nature.stamps != Stamps.STANDING;
    }

    /** Whether its clock was set back below a plausible earlier timestamp. Its statement then looks like a late one. */
    public boolean looksOlderThan(@Nullable InstanceRecord stored) {
        return isSetRight()
                && stored != null
                && stored.version().dirty() > dirty
                && stored.version().dirty() - stored.version().life()
                        <= Settings.defaults(ReplicaSettings.class)
                                .maxClockSkew()
                                .toMillis()
                && stored.version().dirty() == stored.requireEncoded().lastDirtyTimestamp();
    }

    /** Whether wrong clocks date its registration before a cancel. docs/status.md allows that until its next renewal. */
    public boolean seemsToPrecede(@Nullable InstanceRecord cancel) {
        return cancel != null && registeredAtMillis < cancel.version().life();
    }

    public boolean isSetRight() {
        return nature.stamps == Stamps.SET_RIGHT;
    }

    public String says() {
        return says;
    }

    /** When a node last received a request for it, whether or not the client received the answer. */
    public long heardAt() {
        return heardAt;
    }

    /**
     * Whether {@code life} must show the instance: it was the last node to confirm a request, and the lease has not
     * expired. After a cancel, a client whose clock is too far ahead is an exception: it cannot return before its next
     * renewal. Neither can a client whose node remembers only the cancelled registration.
     */
    public boolean isOwedBy(NodeLife life) {
        return toldBy == life
                && life.machine().leaseNanos() - toldAt < LEASE.toNanos()
                && !(everCancelled && (nature.clockAheadMillis > 100_000 || !tellsNewest() || isToldTooEarly));
    }

    @Override
    public String toString() {
        return key.id() + (alive ? " (alive" : cancelled ? " (cancelled" : " (dead") + ", last answered by " + toldBy
                + " at " + toldAt / 1_000_000_000.0 + ", " + nature + ")";
    }
}
