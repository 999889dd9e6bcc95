package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Skipping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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
 * Passes the held instances of the whole cluster to the registry once a second, and then calls the followers. The loop
 * sleeps while no instance is held, nothing changes, and no follower has work. After {@link #start}, this class is confined
 * to that loop, except for {@link #wake}.
 */
public final class ClusterHolds {
    private static final Duration TICK = Duration.ofSeconds(1);

    /**
     * A starting node sends this question to learn which instances are held. A peer answers with the held instances of
     * all nodes, because the starting node may itself have held some before its restart.
     * The answer's stamp is the peer's longest wait for a skip, in seconds.
     */
    private static final PeerQuestion<PeerQuestion.None, HeldReport> QUESTION =
            PeerQuestion.withoutParameters("held-anywhere", HeldReport.CODEC);

    private final RegistryCore core;
    private final boolean skipsHeld;
    private final BooleanSupplier isCutOff;
    private final List<Consumer<Set<StoredName>>> followers = new ArrayList<>();

    private final boolean hasPeers;
    private final List<BooleanSupplier> followersHaveWork = new ArrayList<>();

    /** What {@link #wake} needs to resume the loop; null while the loop is running. */
    private volatile @Nullable Sleep sleep;

    private record Sleep(HoldTracker tracker, Loop loop) {}

    public ClusterHolds(RegistryCore core, Config config, BooleanSupplier isCutOff) {
        this.core = core;
        this.isCutOff = isCutOff;
        skipsHeld = config.get(Keys.SKIP_HELD);
        hasPeers = !config.get(Keys.PEERS).isEmpty();
    }

    /**
     * Adds a follower before {@link #start}. It gets the applications whose holds, instances or homes have changed, and maybe
     * more. It is called only after a change, or while {@code hasWork} returns true. That supplier must be thread-safe.
     */
    void follow(Consumer<Set<StoredName>> follower, BooleanSupplier hasWork) {
        followers.add(follower);
        followersHaveWork.add(hasWork);
    }

    /** Resumes the sleeping loop if there is work. One thread must call this once a second. */
    public void wake(ClusterView view) {
        Sleep current = sleep;
        if (current != null && (hasWork(current.tracker) || isAnyPreserved(view))) {
            sleep = null;
            current.loop.execute(() -> tick(current.tracker, current.loop, Duration.ZERO));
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

    /** A node with peers must first learn which instances are held, or it would treat them as living. */
    public void start(Peers peers, StartSequence start, Loop loop) {
        HeldReports reports = new HeldReports(peers, loop);
        HoldTracker tracker = new HoldTracker(core, reports);
        // Both sources are needed: the replica reports when a lease moves to another node, and the feed reports changes
        // of persistent entries.
        core.replica().expiry().onChange(tracker::note);
        core.reader().changes().subscribe(tracker::note);
        peers.questions().answer(HeldReports.QUESTION, reports::answer);
        peers.questions().answer(QUESTION, none -> answer(tracker));

        if (hasPeers) {
            start.beforeReads(StartSequence.Step.of("which instances are held", QUESTION, loop, answers -> {
                assume(answers.values(), reports, tracker);
                tick(tracker, loop, longestWait(answers.values()));
            }));
        } else {
            loop.execute(() -> tick(tracker, loop, Duration.ZERO));
        }
    }

    /** A report without instances still has the wait for those of silent homes. */
    private Optional<HeldReport> answer(HoldTracker tracker) {
        if (core.reader().holds().equals(Holds.NONE)) {
            return Optional.empty();
        }
        String waited = Long.toString(core.reader().longestWait().toSeconds());
        return Optional.of(HeldReport.of(waited, tracker.heldByHomes(), any -> false));
    }

    private static void assume(Collection<HeldReport> answers, HeldReports reports, HoldTracker tracker) {
        Map<NodeId, Set<InstanceKey>> byHome = new HashMap<>();
        answers.stream().flatMap(report -> report.keys().stream()).forEach(key -> tracker.home(key)
                .ifPresent(home ->
                        byHome.computeIfAbsent(home, first -> new HashSet<>()).add(key)));
        byHome.forEach(reports::assume);
    }

    private static Duration longestWait(Collection<HeldReport> answers) {
        return Duration.ofSeconds(answers.stream()
                .map(HeldReport::stamp)
                .filter(stamp -> stamp.matches("[0-9]{1,9}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0));
    }

    /** @param peersWaited how long the peers had waited for a skip when this node started; zero after the first tick */
    private void tick(HoldTracker tracker, Loop loop, Duration peersWaited) {
        Loop.Timer next = loop.after(TICK, () -> tick(tracker, loop, Duration.ZERO));
        Set<StoredName> changed = tracker.update(loop.nanos());
        core.reader().updateHolds(tracker.evidence(), skipping(peersWaited));
        followers.forEach(follower -> follower.accept(changed));
        if (!hasWork(tracker)) {
            next.cancel();
            sleep = new Sleep(tracker, loop);
        }
    }

    /** A node that is cut off skips nothing, because the held instances probably renew at the other nodes. */
    private Skipping skipping(Duration peersWaited) {
        if (!skipsHeld || isCutOff.getAsBoolean()) {
            return Skipping.NEVER;
        }
        return new Skipping(true, peersWaited);
    }
}
