package io.rollcall.server.liveness;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState.Conclusion;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.PortFindings;
import io.rollcall.server.registry.holds.Skipping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes the held instances of the whole cluster to the registry: once a second, and as soon as a record with a hold arrives.
 * Each second, it also calls the followers. The loop sleeps while no instance is held, nothing changes, and no follower has
 * work. Thread-safe; the monitor guards the tracker.
 */
public final class ClusterHolds {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** The changes within this time share one update. */
    private static final Duration GATHERING = Duration.ofMillis(50);

    private final RegistryCore core;
    private final boolean skipsHeld;
    private final BooleanSupplier isCutOff;
    private final Loop loop;
    private final Optional<HoldFile> file;
    private final HoldTracker tracker;
    private final List<Consumer<Set<StoredName>>> followers = new ArrayList<>();
    private final List<BooleanSupplier> followersHaveWork = new ArrayList<>();
    private final AtomicBoolean isSleeping = new AtomicBoolean();
    private final AtomicBoolean isUpdateQueued = new AtomicBoolean();

    /** The applications that the followers get at the next tick. */
    private Set<StoredName> changed = new HashSet<>();

    private volatile PortFindings findings = PortFindings.NONE;
    /** @param file empty on a node that keeps no last list */
    public ClusterHolds(
            RegistryCore core,
            Config config,
            Environment environment,
            BooleanSupplier isCutOff,
            Optional<HoldFile> file) {
        this.core = core;
        this.isCutOff = isCutOff;
        this.file = file;
        loop = environment.loop("held-instances");
        skipsHeld = config.get(Keys.SKIP_HELD);
        tracker = new HoldTracker(core);
    }

    /** The loop that calls the followers. */
    public Loop loop() {
        return loop;
    }

    /**
     * Adds a follower before {@link #start}. It gets the applications whose holds, instances or homes have changed, and maybe
     * more. It is called only after a change, or while {@code hasWork} returns true. That supplier must be thread-safe.
     */
    public void follow(Consumer<Set<StoredName>> follower, BooleanSupplier hasWork) {
        followers.add(follower);
        followersHaveWork.add(hasWork);
    }

    /** Call this before the node lists any instance. */
    public void start() {
        core.replica().holds().beforeListing(record -> {
            HoldReason reason = record.hold().reason();
            Conclusion conclusion = record.hold().conclusion();
            boolean maySkip =
                    (reason != null && reason.isConclusive()) || conclusion.compareTo(Conclusion.NOT_RETURNED) >= 0;
            if (skipsHeld && maySkip) {
                core.reader().skipping().skipUntilUpdate(record.key());
            }
        });
        // Both sources are needed: the replica reports homes and holds, and the feed reports changes of persistent
        // entries.
        core.replica().expiry().onChange(this::note);
        core.reader().changes().subscribe(this::note);
        loop.execute(this::tick);
    }

    private void note(InstanceKey key) {
        if (tracker.note(key) || core.reader().holds().contains(key)) {
            updateSoon();
        }
    }

    /** Replaces what this node has found about instances whose home is gone. */
    void probed(PortFindings now) {
        tracker.probed(now);
        updateSoon();
    }

    private void updateSoon() {
        if (!isUpdateQueued.getAndSet(true)) {
            loop.after(GATHERING, () -> {
                isUpdateQueued.set(false);
                update();
                resume();
            });
        }
    }

    /** Call it once, after the remembered instances are listed and before the first read. */
    public void endStart() {
        file.ifPresent(saved -> saved.moveInto(core.replica()));
        update();
        resume();
    }

    /** Replaces what this node knows from the connections and ports of instances. */
    public void found(PortFindings now) {
        findings = now;
        core.replica().holds().found(now.held(), now.accepting());
    }

    /** Evicts the instances of a namespace that this node holds for a finding, on an operator's request. */
    public void evictFound(Namespace namespace) {
        findings.held().keySet().stream()
                .filter(namespace::contains)
                .forEach(core.replica().expiry()::evictEarly);
    }

    /** Resumes the sleeping loop if there is work. One thread must call this once a second. */
    public void wake() {
        if (isSleeping.get() && hasWork()) {
            resume();
        }
    }

    private void resume() {
        if (isSleeping.getAndSet(false)) {
            loop.execute(this::tick);
        }
    }

    private boolean hasWork() {
        for (BooleanSupplier follower : followersHaveWork) {
            if (follower.getAsBoolean()) {
                return true;
            }
        }
        return tracker.hasWork();
    }

    private synchronized void tick() {
        Loop.Timer next = loop.after(TICK, this::tick);
        update();
        followers.forEach(follower -> follower.accept(changed));
        changed = new HashSet<>();
        if (!hasWork()) {
            next.cancel();
            isSleeping.set(true);
        }
    }

    private synchronized void update() {
        Set<InstanceKey> arrivals = core.reader().skipping().skippedUntilUpdate();
        changed.addAll(tracker.update(loop.nanos()));
        Holds before = core.reader().holds();
        core.reader()
                .updateHolds(tracker.evidence(), skipping(), arrivals)
                .forEach(key -> tracker.concludeWait(key, loop.nanos()));
        core.states().holdsChanged(before, core.reader().holds());
    }

    private Skipping skipping() {
        if (!skipsHeld) {
            return Skipping.NEVER;
        }
        return isCutOff.getAsBoolean() ? Skipping.CUT_OFF : Skipping.ON;
    }
}
