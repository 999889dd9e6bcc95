package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.RegistryCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the held instances of the whole cluster to listeners, called followers, once a second. The loop sleeps while
 * no instance is held, nothing changes, and no follower has work. After {@link #start}, this class is confined to that
 * loop, except for {@link #isHeld}, {@link #mayBeRead} and {@link #wake}.
 */
public final class ClusterHolds {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SYNC_POLL = Duration.ofMillis(50);

    /**
     * A starting node sends this question to learn which instances are held. A peer answers with the held instances of
     * all nodes, because the starting node may itself have held some before its restart.
     */
    private static final PeerQuestion<PeerQuestion.None, HeldReport> QUESTION =
            PeerQuestion.withoutParameters("held-anywhere", HeldReport.CODEC);

    /**
     * The ids of held instances, by application. Followers must not change them.
     *
     * @param byHomes the instances that their home holds, because it has missed their renewals
     * @param all those of {@code byHomes}, plus the instances that stay listed only because their home is silent
     * @param isComplete false if a home holds more instances than it can report
     * @param changed the applications whose holds, instances or homes have changed since the last call, and maybe more
     */
    public record Held(
            Map<StoredName, Set<String>> byHomes,
            Map<StoredName, Set<String>> all,
            boolean isComplete,
            Set<StoredName> changed) {
        static final Held NONE = new Held(Map.of(), Map.of(), true, Set.of());
    }

    private final RegistryCore core;
    private final boolean hasFallbacks;
    private final boolean hasPeers;
    private final List<Consumer<Held>> followers = new ArrayList<>();
    private volatile Held last = Held.NONE;
    private volatile boolean isKnown;
    private final List<BooleanSupplier> followersHaveWork = new ArrayList<>();

    /** What {@link #wake} needs to resume the loop; null while the loop is running. */
    private volatile @Nullable Sleep sleep;

    private record Sleep(HoldTracker tracker, Loop loop) {}

    public ClusterHolds(RegistryCore core, Config config) {
        this.core = core;
        hasPeers = !config.get(Keys.PEERS).isEmpty();
        hasFallbacks = !config.get(Keys.FALLBACK).isEmpty();
        if (hasFallbacks) {
            follow(held -> {
                if (!held.all().equals(last.all())) {
                    core.reader().setHeld(held.all());
                }
            });
        }
    }

    /** Adds a follower. Call this before {@link #start}. */
    public void follow(Consumer<Held> follower) {
        follow(follower, () -> true);
    }

    /**
     * Adds a follower that needs to be called only after a change, or while {@code hasWork} returns true. That supplier
     * must be thread-safe.
     */
    void follow(Consumer<Held> follower, BooleanSupplier hasWork) {
        followers.add(follower);
        followersHaveWork.add(hasWork);
    }

    /** Resumes the sleeping loop if there is work. One thread must call this once a second. */
    public void wake(ClusterView view) {
        Sleep current = sleep;
        if (current != null && (hasWork(current.tracker) || isAnyPreserved(view))) {
            sleep = null;
            current.loop.execute(() -> tick(current.tracker, current.loop));
        }
    }

    private boolean hasWork(HoldTracker tracker) {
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

    public void start(Peers peers, Environment environment) {
        Loop loop = environment.loop("held-instances");
        HeldReports reports = new HeldReports(peers, loop);
        HoldTracker tracker = new HoldTracker(core, reports);
        // Both sources are needed: the replica reports when a lease moves to another node, and the feed reports changes
        // of persistent entries.
        core.replica().expiry().onChange(tracker::note);
        core.reader().changes().subscribe(tracker::note);
        peers.questions().answer(HeldReports.QUESTION, reports::answer);
        peers.questions().answer(QUESTION, none -> Optional.of(heldByHomes())
                .filter(held -> !held.isEmpty())
                .map(held -> HeldReport.of("", held, any -> false)));
        isKnown = !hasPeers;
        loop.execute(() -> askWhenSynced(peers, reports, tracker, loop));
    }

    private void askWhenSynced(Peers peers, HeldReports reports, HoldTracker tracker, Loop loop) {
        if (isKnown) {
            tick(tracker, loop);
        } else if (!core.replica().isSynced()) {
            loop.after(SYNC_POLL, () -> askWhenSynced(peers, reports, tracker, loop));
        } else {
            peers.questions().ask(QUESTION, PeerQuestion.None.NONE, loop::execute, answers -> {
                Map<NodeId, Set<InstanceKey>> byHome = new HashMap<>();
                answers.byNode().values().stream()
                        .flatMap(report -> report.keys().stream())
                        .forEach(key -> tracker.home(key)
                                .ifPresent(home -> byHome.computeIfAbsent(home, first -> new HashSet<>())
                                        .add(key)));
                byHome.forEach(reports::assume);
                tick(tracker, loop);
            });
        }
    }

    /** Whether any node holds an instance. Thread-safe. */
    public boolean isHeld(InstanceKey key) {
        return core.registry().isHeld(key)
                || last.all().getOrDefault(StoredName.of(key), Set.of()).contains(key.id());
    }

    /**
     * Whether clients may read this node's lists. A starting node with fallbacks must first learn which instances are
     * held, or it would treat them as living.
     */
    public boolean mayBeRead() {
        return isKnown || !hasFallbacks;
    }

    private void tick(HoldTracker tracker, Loop loop) {
        Loop.Timer next = loop.after(TICK, () -> tick(tracker, loop));
        Held now = tracker.update(loop.nanos());
        followers.forEach(follower -> follower.accept(now));
        last = now;
        isKnown = true;
        if (!hasWork(tracker)) {
            next.cancel();
            sleep = new Sleep(tracker, loop);
        }
    }

    private HeldKeys heldByHomes() {
        return HeldKeys.copyOf(last.byHomes().entrySet().stream()
                .flatMap(each -> each.getValue().stream()
                        .map(id -> new InstanceKey(each.getKey().text(), id)))
                .toList());
    }
}
