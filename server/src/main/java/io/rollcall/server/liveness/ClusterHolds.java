package io.rollcall.server.liveness;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.PortFindings;
import io.rollcall.server.registry.holds.Skipping;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the held instances of the whole cluster to the registry: once a second, and as soon as a report or a finding
 * arrives. Each second, it also calls the followers. The loop sleeps while no instance is held, nothing changes, and no
 * follower has work. Thread-safe; the monitor guards the tracker and the reports.
 */
public final class ClusterHolds {
    private static final Duration TICK = Duration.ofSeconds(1);

    private final RegistryCore core;
    private final boolean skipsHeld;
    private final boolean hasPeers;
    private final BooleanSupplier isCutOff;
    private final Supplier<Peers> peers;
    private final InstantSource wall;
    private final Loop loop;
    private final Optional<HoldFile> file;
    private final HeldReports reports;
    private final HoldTracker tracker;
    private final ReturningPeers returning;
    private final List<Consumer<Set<StoredName>>> followers = new ArrayList<>();
    private final List<BooleanSupplier> followersHaveWork = new ArrayList<>();
    private final AtomicBoolean isSleeping = new AtomicBoolean();

    /** The applications that the followers get at the next tick. */
    private Set<StoredName> changed = new HashSet<>();

    private volatile PortFindings findings = PortFindings.NONE;
    private volatile long changedAtMillis;
    private volatile long fileMillis;

    /** The content of the file; null once the node has listed its remembered instances. */
    private volatile @Nullable KnownHolds saved;

    /** @param file empty on a node that keeps no last list */
    public ClusterHolds(
            RegistryCore core,
            Config config,
            Environment environment,
            Supplier<Peers> peers,
            BooleanSupplier isCutOff,
            Optional<HoldFile> file) {
        this.core = core;
        this.peers = peers;
        this.isCutOff = isCutOff;
        this.file = file;
        wall = environment.wall();
        loop = environment.loop("held-instances");
        skipsHeld = config.get(Keys.SKIP_HELD);
        hasPeers = !config.get(Keys.PEERS).isEmpty();
        reports = new HeldReports(peers);
        returning = new ReturningPeers(peers);
        tracker = new HoldTracker(core, reports);
        saved = file.map(HoldFile::read).orElse(KnownHolds.NONE);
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

    /** Call this before the node listens, because a starting peer asks only once. */
    public void answerPeers() {
        peers.get().questions().answer(HeldReports.QUESTION, reports::answer);
        peers.get().questions().answer(HeldReports.RELAY, reports::relay);
        peers.get().questions().answer(KnownHolds.QUESTION, none -> Optional.of(
                        Objects.requireNonNullElseGet(saved, () -> KnownHolds.of(core, changedAtMillis, fileMillis)))
                .filter(known -> known.changedAtMillis() > 0 || !known.holds().isEmpty()));
    }

    /** A node with peers must first learn which instances are held, or it would treat them as living. */
    public void start(StartSequence start) {
        // Both sources are needed: the replica reports when a lease moves to another node, and the feed reports changes
        // of persistent entries.
        core.replica().expiry().onChange(tracker::note);
        core.reader().changes().subscribe(tracker::note);
        if (hasPeers) {
            start.beforeReads(StartSequence.Step.of(
                    "which instances are held", KnownHolds.QUESTION, loop, answers -> inherit(answers.values())));
        } else {
            inherit(List.of());
        }
    }

    private synchronized void inherit(Collection<KnownHolds> answers) {
        List<KnownHolds> sources = trusted(answers, Objects.requireNonNullElse(saved, KnownHolds.NONE));
        sources.forEach(this::noteFileOf);
        changedAtMillis =
                sources.stream().mapToLong(KnownHolds::changedAtMillis).reduce(0, Math::max);
        tracker.inherit(sources);
        update();
        loop.execute(this::tick);
    }

    private static List<KnownHolds> trusted(Collection<KnownHolds> answers, KnownHolds own) {
        return KnownHolds.current(
                Stream.concat(answers.stream(), Stream.of(own)).toList());
    }

    /** Notes that this node has the holds of a source's file. Starting peers then ignore that file and older ones. */
    private void noteFileOf(KnownHolds source) {
        fileMillis = Math.max(fileMillis, source.fileMillis());
    }

    /** Gives the remembered instances their holds. Call it once, after they are listed and before the first read. */
    public synchronized void endStart() {
        update();
        tracker.inherit(List.of());
        saved = null;
        if (changedAtMillis > 0 || !core.reader().holds().equals(Holds.NONE)) {
            save();
        }
        resume();
    }

    /** Replaces what this node knows from the connections and ports of instances. It does not block. */
    public void found(PortFindings now) {
        findings = now;
        loop.execute(() -> {
            update();
            resume();
        });
    }

    /** Evicts the instances of a namespace that this node holds for a finding, on an operator's request. */
    public void evictFound(Namespace namespace) {
        findings.held().keySet().stream()
                .filter(namespace::contains)
                .forEach(core.replica().expiry()::evictEarly);
    }

    /** Resumes the sleeping loop if there is work. One thread must call this once a second. */
    public void wake(ClusterView view) {
        if (isSleeping.get() && (hasWork() || isAnyPreserved(view))) {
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

    private static boolean isAnyPreserved(ClusterView view) {
        for (KnownNode node : view.nodes()) {
            if (node.preserved()) {
                return true;
            }
        }
        return false;
    }

    private synchronized void tick() {
        Loop.Timer next = loop.after(TICK, this::tick);
        update();
        Executor merger = merge -> loop.execute(() -> updateAfter(merge));
        reports.ask(merger);
        if (saved == null) {
            int remembered = core.replica().lastList().rememberedCount();
            returning.tick(reports.heard(), remembered, merger, this::adoptSkips);
        }
        followers.forEach(follower -> follower.accept(changed));
        changed = new HashSet<>();
        if (!hasWork() && !reports.hasWork()) {
            next.cancel();
            isSleeping.set(true);
        }
    }

    /** A peer's skip counts only if this node does not see the instance renew either. Returns whether all skips counted. */
    private boolean adoptSkips(Collection<KnownHolds> answers) {
        List<KnownHolds> sources = trusted(answers, new KnownHolds(false, changedAtMillis, fileMillis, Map.of()));
        List<KnownHolds> whole = sources.stream()
                .filter(source -> source.holds().entrySet().stream()
                        .allMatch(each -> !each.getValue().isSkipped() || isHeldOrRemembered(each.getKey())))
                .toList();
        whole.forEach(this::noteFileOf);
        tracker.inherit(sources.stream()
                .map(source -> source.only((key, hold) -> hold.isSkipped() && isHeldOrRemembered(key)))
                .toList());
        update();
        tracker.inherit(List.of());
        return whole.size() == sources.size();
    }

    private boolean isHeldOrRemembered(InstanceKey key) {
        LiveInstance instance = core.registry().registered(key);
        return instance != null
                && (instance.isRemembered() || core.reader().holds().contains(key));
    }

    private synchronized void updateAfter(Runnable mergeAnswers) {
        mergeAnswers.run();
        update();
    }

    private synchronized void update() {
        changed.addAll(tracker.update(findings, loop.nanos()));
        if (core.reader().updateHolds(tracker.evidence(), skipping(), tracker.takeInheritedWaits()) && saved == null) {
            changedAtMillis = wall.millis();
            save();
        }
    }

    /** The other holds of a cut-off node are probably wrong, and would start a failover after a restart. */
    private void save() {
        file.ifPresent(it -> it.save(() -> KnownHolds.of(core, changedAtMillis, fileMillis)
                .only((key, hold) -> hold.isSkipped()
                        || !isCutOff.getAsBoolean()
                        || core.replica().expiry().isOnlyRemembered(key))
                .saved()));
    }

    private Skipping skipping() {
        if (!skipsHeld) {
            return Skipping.NEVER;
        }
        return isCutOff.getAsBoolean() ? Skipping.CUT_OFF : Skipping.ON;
    }
}
