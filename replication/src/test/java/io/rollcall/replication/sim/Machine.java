package io.rollcall.replication.sim;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.Replica;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the nodes of one name, one after another. It has clocks, an address and a speed. A machine may pause, and its
 * wall clock may be wrong.
 */
public final class Machine implements Kernel.Host, InstantSource {
    /** A day in 2026. */
    public static final long START_MILLIS = 1_780_000_000_000L;

    /** The part of a pause that a node cannot distinguish from running, with a margin. */
    private static final Duration MOST_UNNOTICED = Duration.ofSeconds(2);

    private final Kernel kernel;
    private final Chance chance;
    private final String name;
    private final PeerAddress address;
    private final int number;
    /** A random value, because the origin of a monotonic clock has no meaning. */
    private final long nanosOrigin;

    private long wallOffsetMillis;
    private double meanLatenessSeconds;
    private long standsStillUntil;
    private long latestPauseEnd;
    private long stoodStill;
    private long forgiven;
    private boolean dark;
    private @Nullable NodeLife life;
    private long lastIncarnation;
    private @Nullable Disk disk;
    /** The keys whose entries this machine keeps outside the replica. They survive a restart. */
    private final Set<InstanceKey> kept = new HashSet<>();

    Machine(Kernel kernel, Chance chance, String name, PeerAddress address, int number) {
        this.kernel = kernel;
        this.chance = chance;
        this.name = name;
        this.address = address;
        this.number = number;
        this.nanosOrigin = chance.below(2_000_000_000) - 1_000_000_000L;
    }

    public String name() {
        return name;
    }

    /** Number of the machine, starting at 0, in the order of names. */
    int number() {
        return number;
    }

    public PeerAddress address() {
        return address;
    }

    /** The running node, or null. */
    public @Nullable NodeLife life() {
        return life;
    }

    /** The node, which must be running. */
    public NodeLife running() {
        return Objects.requireNonNull(life, () -> this + " is down");
    }

    public Replica replica() {
        return running().replica();
    }

    /** Lets the nodes that start from now on keep a last list. */
    public void addDisk() {
        disk = new Disk(kernel, this, chance.fork());
    }

    public Optional<Disk> disk() {
        return Optional.ofNullable(disk);
    }

    // Entries kept elsewhere

    public boolean keeps(InstanceKey key) {
        return kept.contains(key);
    }

    /** Records that the entry of a key is kept outside the replica. */
    public void keep(InstanceKey key) {
        if (kept.add(key) && life != null) {
            life.keeps(key);
        }
    }

    /** Records that the entry of a key is no longer kept outside the replica. */
    public void keepNoMore(InstanceKey key) {
        kept.remove(key);
    }

    // Clocks

    long nanos() {
        return kernel.now() + nanosOrigin;
    }

    @Override
    public long millis() {
        return START_MILLIS + kernel.now() / 1_000_000 + wallOffsetMillis;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    public void setWallAhead(Duration ahead) {
        wallOffsetMillis = ahead.toMillis();
    }

    // Speed

    @Override
    public long standsStillUntil() {
        return standsStillUntil;
    }

    /** Pauses everything on this machine, as SIGSTOP does, or a frozen virtual machine. */
    public void standStill(Duration time) {
        stoodStill += time.toNanos();
        forgiven += Math.max(time.minus(MOST_UNNOTICED).toNanos(), 0);
        standsStillUntil = kernel.now() + time.toNanos();
        latestPauseEnd = Math.max(latestPauseEnd, standsStillUntil);
    }

    /** Returns until when a pause may delay messages. They keep that delay if a crash ends the pause early. */
    public long latestPauseEnd() {
        return latestPauseEnd;
    }

    public boolean isStandingStill() {
        return standsStillUntil > kernel.now();
    }

    /** Returns the total duration of all pauses so far, or more if some overlapped. */
    public long stoodStillNanos() {
        return stoodStill;
    }

    /**
     * Returns the time that counts for the leases of a node here. It excludes pauses, during which clients cannot
     * renew.
     */
    long leaseNanos() {
        return kernel.now() - forgiven;
    }

    public void beSlow(double newMeanLatenessSeconds) {
        meanLatenessSeconds = newMeanLatenessSeconds;
    }

    /** Returns a random delay for the next event here. */
    long lateness() {
        return chance.exponential(meanLatenessSeconds);
    }

    // Start and end

    /** Starts a node. Its incarnation is the time of day, but always higher than the previous one. */
    public NodeLife start(Cluster cluster) {
        return start(cluster, Math.max(millis(), lastIncarnation + 1));
    }

    public NodeLife start(Cluster cluster, long incarnation) {
        if (life != null) {
            throw new IllegalStateException(name + " runs already");
        }
        lastIncarnation = incarnation;
        dark = false;
        NodeLife started = new NodeLife(cluster, this, incarnation, chance.fork());
        life = started;
        started.start();
        return started;
    }

    /** Ends the running node without notice, and with the loss of its memory. */
    public void crash() {
        if (life != null) {
            life.end();
            life = null;
            standsStillUntil = 0;
        }
    }

    /** Cuts the power: the node ends, and connections to it are not even refused until a node starts again. */
    public void goDark() {
        crash();
        dark = true;
    }

    /** Whether a client that connects gets neither an answer nor a refusal. */
    public boolean isSilent() {
        return dark || isStandingStill();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
