package io.rollcall.raft.group;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.disk.DataDirectory;
import io.rollcall.raft.disk.DirectoryLock;
import io.rollcall.raft.disk.DiskCheck;
import io.rollcall.raft.disk.DiskWatch;
import io.rollcall.raft.disk.EngineFiles;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.disk.LogReplay;
import io.rollcall.raft.disk.MemberFile;
import io.rollcall.raft.disk.MemberFile.Bootstrap;
import io.rollcall.raft.engine.Divergence;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineSafeguards;
import io.rollcall.raft.engine.EntryMachine;
import io.rollcall.raft.engine.HistoryGuard;
import io.rollcall.raft.engine.Lifecycle;
import io.rollcall.raft.engine.MemberWatch;
import io.rollcall.raft.engine.Snapshotter;
import io.rollcall.raft.engine.StartCheck;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.GroupIdentity;
import io.rollcall.raft.entry.HeapTooSmallException;
import io.rollcall.raft.group.GroupSurvey.Leader;
import io.rollcall.raft.log.DamagedStoreException;
import io.rollcall.raft.model.GroupView;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.State;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the engine and the life cycle of the store. It checks the engine once a second, and starts it again if it has
 * closed by itself, after a failed write or a long pause, but not after damage to the data. The table of the entries
 * outlives the engine, so that readers never see an older state.
 *
 * <p>All of this runs on one thread, which may block. Other threads read the state.
 */
public final class EngineSupervisor implements EntryMachine.Listener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EngineSupervisor.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(3);

    private final RaftSettings settings;
    private final KnownHosts hosts;
    private final EntryTable table;
    private final ThreadLoop loop = new ThreadLoop("raft-engine");
    /** For requests to other members that block. */
    private final ThreadLoop requests = new ThreadLoop("raft-members");

    public final Lifecycle lifecycle = new Lifecycle();
    private final AtomicReference<@Nullable Engine> engine = new AtomicReference<>();
    public final AppliedIndex applied = new AppliedIndex();
    private final AppliedMark mark;
    public final DiskWatch disk;
    private final DiskCheck diskCheck;
    public final Snapshotter snapshotter;
    public final Reconnector reconnector;
    private final CommitBroadcast commitBroadcast;
    private final GroupJoiner joiner;
    private final LeaderWatch leaderWatch;
    final LostLeader lostLeader;
    private final SilentLeader silentLeader;
    public final MembershipChanges membershipChanges;
    private final UnfitLeader unfitLeader;
    private final MinorityLeader minorityLeader;
    private final InvitedMembers invited;
    private final Divergence divergence;
    private final ChecksumRound checksums;
    private final AtomicLong leaderChanges = new AtomicLong();
    /** Log index up to which the table was complete when the running engine started; -1 if the table was empty. */
    private volatile long restoredIndex = -1;
    /** Last term of the earlier engines; empty before the first one. */
    private OptionalLong lastVotedTerm = OptionalLong.empty();

    private volatile boolean confirmed;

    /** Whether the last engine closed because the group has removed this member. */
    private boolean removed;

    /** Held from the first start to the end, also while no engine runs. */
    private @Nullable Closeable lock;

    public EngineSupervisor(RaftSettings settings, RaftEnvironment environment, EntryTable table, Loop proposals) {
        this.settings = settings;
        this.hosts = environment.hosts();
        this.table = table;
        this.mark = new AppliedMark(settings.dataDir());
        this.disk =
                new DiskWatch(settings.dataDir(), settings.limits().leastDiskBytes(), environment.disk(), loop::nanos);
        this.diskCheck = new DiskCheck(disk, mark);
        this.snapshotter = new Snapshotter(settings, loop.nanos());
        this.commitBroadcast = new CommitBroadcast(proposals, this::engine);
        this.joiner =
                new GroupJoiner(settings, lifecycle, loop, started -> engine.get() == started, environment.nodes());
        this.leaderWatch = new LeaderWatch(settings, lifecycle, joiner, loop, requests);
        this.lostLeader = new LostLeader(requests, this::engine);
        this.silentLeader = new SilentLeader(requests, this::engine, settings.election());
        this.membershipChanges = new MembershipChanges(settings, lifecycle, this::engine, requests, proposals);
        this.unfitLeader = new UnfitLeader(membershipChanges, loop);
        this.reconnector = new Reconnector(settings.election());
        this.minorityLeader = new MinorityLeader(settings.election(), requests);
        this.invited = new InvitedMembers(settings.dataDir(), membershipChanges, loop, requests);
        this.divergence = new Divergence(settings, lifecycle, environment.nodes(), this::appliedIndex);
        this.checksums =
                new ChecksumRound(settings, divergence, environment.random().nextLong());
    }

    /** Starts the engine if there is a log or the settings name other members. Otherwise the first command starts it. */
    public void open() {
        if (!settings.isAlone() || MemberFile.exists(settings) || settings.hasLog()) {
            wake();
        } else {
            confirm();
            DataDirectory.obstacle(settings.dataDir()).ifPresent(lifecycle::expectObstacle);
        }
    }

    public void wake() {
        if (lifecycle.wake()) {
            loop.execute(this::start);
        }
    }

    public Optional<Engine> engine() {
        return Optional.ofNullable(engine.get());
    }

    /** Last log index applied here, in this run or an earlier one; -1 if there is none. */
    public long appliedIndex() {
        return Math.max(
                restoredIndex,
                engine().map(running -> running.machine().appliedIndex()).orElse(-1L));
    }

    /** Notes that this member has all entries that were committed before its start. */
    public void confirm() {
        confirmed = true;
    }

    public GroupView view() {
        long index = appliedIndex();
        Optional<MemberWatch> members = engine().map(Engine::members);
        long lag = Math.max(0, members.map(MemberWatch::committedIndex).orElse(-1L) - index);
        boolean isBehind = members.filter(watch -> watch.isBehind(index)).isPresent();
        return new GroupView(
                GroupIdentity.of(table.digest()),
                members.map(watch -> watch.members(index)).orElse(Map.of()),
                lag,
                staleBecause(lag, isBehind),
                divergence.isFound());
    }

    private String staleBecause(long lag, boolean isBehind) {
        if (disk.disk().isStalled() && !settings.isAlone()) {
            return "the disk of this member hangs";
        }
        if (lag > 0 && (isBehind || !confirmed)) {
            return "this member is " + lag + (lag == 1 ? " log entry" : " log entries") + " behind its group";
        }
        if (!confirmed) {
            return "no leader has confirmed them since this node started";
        }
        // A running member has a reason only after it was without a leader for longer than an election takes.
        boolean isCutOff = !settings.isAlone() && !lifecycle.now().why().isEmpty();
        return isCutOff ? "this member receives no changes from a leader" : "";
    }

    public long leaderChanges() {
        return leaderChanges.get();
    }

    /** Whether the engine of a node without other members is still starting. Such a node leads once it has started. */
    public boolean isStartingAlone() {
        return settings.isAlone()
                && engine().map(Engine::group)
                        .map(group ->
                                group.leader().isEmpty() && group.members().size() <= 1)
                        .orElse(true);
    }

    private void start() {
        try {
            AppliedMark.Positions positions = mark.read();
            Optional<Bootstrap> bootstrap =
                    MemberFile.readWithLog(settings, positions.last().getIndex());
            if (bootstrap.isPresent() && restoredIndex < 0) {
                restoredIndex = LogReplay.into(table, settings.groupDirectory(), positions);
            }
            disk.timed(() -> StartCheck.requireDirectories(settings));
            StartCheck.requirePort(settings, hosts);
            if (lock == null) {
                disk.timed(() -> lock = DirectoryLock.acquire(settings.dataDir()));
            }
            if (divergence.load()) {
                return;
            }
            snapshotter.clear();
            EngineFiles.prepare(settings.groupDirectory());
            disk.check();
            if (bootstrap.isEmpty()) {
                mark.delete();
            }
            disk.timed(mark::open);
            invited.load();
            EngineSafeguards.install();
            if (bootstrap.isPresent()) {
                StartCheck.requireLog(settings, lastVotedTerm, positions);
            }
            EntryMachine machine = new EntryMachine(table, restoredIndex, settings.groupId(), disk, this);
            HistoryGuard guard = new HistoryGuard(settings.self(), machine, divergence, this::engine);
            Engine started = Engine.start(settings, hosts, guard, lostLeader::disconnected, bootstrap, removed);
            engine.set(started);
            joiner.join(started, bootstrap);
            loop.after(CHECK_INTERVAL, this::check);
        } catch (DamagedStoreException | HeapTooSmallException unusable) {
            fail(String.valueOf(unusable.getMessage()));
        } catch (IOException | RuntimeException failed) {
            Optional<String> obstacle = Failures.obstacle(failed);
            String why = obstacle.orElseGet(() -> "the engine does not start: " + Failures.reason(failed));
            if (Failures.isBug(failed) && !lifecycle.now().why().equals(why)) {
                log.error("Raft does not start, so persistent entries cannot be changed", failed);
            }
            lifecycle.block(why);
            restartLater();
        }
    }

    private void restartLater() {
        loop.after(RESTART_DELAY, () -> {
            boolean waits = lifecycle.state() == State.STALLED || lifecycle.state() == State.JOINING;
            if (waits && engine.get() == null) {
                start();
            }
        });
    }

    /** Runs once a second while this engine runs. */
    private void check() {
        Engine running = engine.get();
        if (running == null || lifecycle.state() == State.CLOSED) {
            return;
        }
        try {
            disk.timed(disk::check);
            Optional<String> failure = running.writeFailure();
            if (lifecycle.state() == State.FAILED || failure.isPresent() || !running.isAlive()) {
                stop(running, failure);
                return;
            }
            maintain(running);
        } catch (RuntimeException failed) {
            // The engine may close by itself at any moment, and then throws. The next check starts another one.
            if (running.isAlive() && running.writeFailure().isEmpty()) {
                log.error("a regular check of Raft failed; please report it", failed);
            }
        }
        if (engine.get() == running) {
            loop.after(CHECK_INTERVAL, this::check);
        }
    }

    /** Stops an engine that closed by itself or after a failed write, and starts another one unless data is damaged. */
    private void stop(Engine running, Optional<String> failure) {
        boolean failed = lifecycle.state() == State.FAILED;
        boolean isIntact = !failed && failure.isEmpty();
        Optional<Leader> leader =
                isIntact ? GroupSurvey.run(settings, running).leaderWithout(settings.self()) : Optional.empty();
        boolean isRemoved = leader.isPresent() || (isIntact && running.isRemoved());
        engine.set(null);
        running.close();
        restoredIndex = Math.max(restoredIndex, running.machine().appliedIndex());
        lastVotedTerm = OptionalLong.of(
                Math.max(lastVotedTerm.orElse(0), running.group().term()));
        removed = leader.isPresent();
        if (isRemoved) {
            joiner.removed(leader.map(found -> found.id().toString()).orElse(""));
        } else if (!failed) {
            lifecycle.become(
                    State.STALLED,
                    failure.map(why -> "the log could not be written (" + why + "). Look at the disk of "
                                    + settings.dataDir() + "; the engine starts again")
                            .orElse("the engine closed by itself, as after a long pause; it starts again"));
        }
        restartLater();
    }

    private void maintain(Engine running) {
        running.members().check(loop.nanos());
        checksums.check(running);
        leaderWatch.check(running);
        unfitLeader.check(running);
        minorityLeader.check(running);
        silentLeader.watch();
        joiner.requireMembership(running);
        invited.check(running);
        diskCheck.run(running.group().leaderId().orElse(null), running.group().unwrittenIndex());
        reconnector.check(running, loop.nanos());
        running.refreshCertificates();
        snapshotter.takeIfDue(running, disk, loop::nanos);
    }

    public CompletableFuture<Long> snapshot() {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                Engine running = engine().orElseThrow(() -> new IOException("the engine does not run"));
                answer.complete(snapshotter.take(running, disk.disk(), loop.nanos()));
            } catch (IOException | RuntimeException failed) {
                answer.completeExceptionally(failed);
            }
        });
        return answer;
    }

    @Override
    public void advanced(TermIndex to) {
        applied.advance(to.getIndex());
        commitBroadcast.applied();
        if (to.getIndex() > restoredIndex) {
            mark.advance(to);
        }
    }

    @Override
    public void leaderChanged() {
        leaderChanges.incrementAndGet();
        loop.execute(() -> engine().ifPresent(running -> running.members().ask(loop.nanos())));
        silentLeader.watch();
    }

    @Override
    public void leads() {
        loop.execute(() -> engine().ifPresent(checksums::writeIdentity));
    }

    @Override
    public void membersChanged() {
        loop.execute(() -> engine().ifPresent(running -> {
            running.rpc().addRaftPeers(running.group().members());
            if (lifecycle.state() == State.JOINING) {
                joiner.participate(running);
            }
        }));
    }

    @Override
    public void fail(String why) {
        lifecycle.become(State.FAILED, why);
    }

    /** Stops the engine for good. Blocks for up to some seconds. */
    @Override
    public void close() {
        State before = lifecycle.close();
        if (before == State.CLOSED) {
            return;
        }
        if (before != State.ASLEEP) {
            CountDownLatch closed = new CountDownLatch(1);
            loop.execute(() -> {
                Engine running = engine.getAndSet(null);
                if (running != null) {
                    running.close();
                }
                mark.close();
                IOUtils.cleanup(log, lock);
                closed.countDown();
            });
            try {
                if (!closed.await(30, TimeUnit.SECONDS)) {
                    log.warn("Raft has not stopped within 30 s, so this node no longer waits for it");
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        loop.close();
        requests.close();
    }
}
