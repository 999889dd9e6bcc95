package io.rollcall.raft;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.GroupState;
import io.rollcall.raft.engine.Lifecycle.Phase;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.DiskFull;
import io.rollcall.raft.entry.ProposeResult.Fate;
import io.rollcall.raft.entry.ProposeResult.NoQuorum;
import io.rollcall.raft.entry.ProposeResult.Refused;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.group.EngineSupervisor;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MemberCertificates;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.raft.write.CallerLoop;
import io.rollcall.raft.write.Proposals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The durable store. {@link EngineSupervisor} runs the Raft engine, {@link Proposals} writes commands to its log, and
 * {@link EntryTable} holds the result. This class decides what callers get while one of them cannot answer.
 */
public final class RaftStore implements PersistentStore {

    /** For a command that waits for the engine of a lone node. Load balancers usually give up after 60 s. */
    private static final Duration TIME_LIMIT_AT_START = Duration.ofSeconds(30);

    private final RaftSettings settings;
    private final EntryTable table;
    private final CallerLoop loop = new CallerLoop("raft-proposals");

    final EngineSupervisor supervisor;
    private final Proposals proposals;
    private final AtomicLong proposed = new AtomicLong();

    private RaftStore(RaftSettings settings, RaftEnvironment environment) {
        this.settings = settings;
        this.table = new EntryTable(environment.heap());
        this.supervisor = new EngineSupervisor(settings, environment, table, loop);
        this.proposals = new Proposals(loop, environment, supervisor);
    }

    /** Opens the store. Its start continues after this method returns; {@link #status} shows its failures. */
    public static RaftStore open(RaftSettings settings, RaftEnvironment environment) {
        RaftStore store = new RaftStore(settings, environment);
        store.supervisor.open();
        return store;
    }

    public Optional<Engine> engine() {
        return supervisor.engine();
    }

    @Override
    public CompletableFuture<ProposeResult> propose(Command command) {
        return propose(command, timeLimit());
    }

    CompletableFuture<ProposeResult> propose(Command command, Duration within) {
        proposed.incrementAndGet();
        Optional<ProposeResult> refusal = refusal(command);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        byte[] bytes;
        try {
            bytes = BatchCodec.command(command);
        } catch (IllegalArgumentException tooLarge) {
            return CompletableFuture.completedFuture(new Refused(String.valueOf(tooLarge.getMessage())));
        }
        supervisor.wake();
        return proposals.propose(bytes, within);
    }

    private Optional<ProposeResult> refusal(Command command) {
        Phase now = supervisor.lifecycle.now();
        Optional<String> refused = now.outOfService().or(command::refusal);
        if (refused.isPresent()) {
            return refused.map(Refused::new);
        }
        Optional<String> diskFull = supervisor.disk.whyFull();
        if (diskFull.isPresent()) {
            return diskFull.map(DiskFull::new);
        }
        if (now.blocked()) {
            return Optional.of(new Refused(now.why()));
        }
        if (now.state() == State.JOINING) {
            return Optional.of(new NoQuorum(now.why(), Fate.NEVER_SENT));
        }
        boolean creates = command instanceof Command.Register || command instanceof Command.Adopt;
        return creates && table.size() >= settings.limits().maxEntries() && table.get(command.key()) == null
                ? Optional.of(new Refused("there are " + table.size() + " persistent entries; more are not taken"))
                : Optional.empty();
    }

    private Duration timeLimit() {
        return supervisor.isStartingAlone() ? TIME_LIMIT_AT_START : RaftSettings.TIME_LIMIT;
    }

    @Override
    public CompletableFuture<ProposeResult> barrier() {
        return barrier(timeLimit());
    }

    CompletableFuture<ProposeResult> barrier(Duration within) {
        Phase now = supervisor.lifecycle.now();
        Optional<String> refused = now.blocked() ? Optional.of(now.why()) : now.outOfService();
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(new Refused(refused.get()));
        }
        return switch (now.state()) {
            // A lone node that never had a command has no entries, so the answer needs no barrier.
            case ASLEEP -> CompletableFuture.completedFuture(new ProposeResult.Committed(0, 0));
            case JOINING -> CompletableFuture.completedFuture(new NoQuorum(now.why(), Fate.NEVER_SENT));
            default -> proposals.barrier(within).thenApply(this::afterBarrier);
        };
    }

    private ProposeResult afterBarrier(ProposeResult result) {
        if (!(result instanceof ProposeResult.Committed)) {
            return result;
        }
        supervisor.confirm();
        return new ProposeResult.Committed(0, table.seq());
    }

    @Override
    public @Nullable PersistentEntry get(InstanceKey key) {
        return table.get(key);
    }

    @Override
    public StoreCopy copy() {
        return table.copy();
    }

    @Override
    public void listen(AppliedListener listener) {
        table.listen(listener);
    }

    @Override
    public Optional<List<InstanceKey>> since(long seq) {
        return table.since(seq);
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        return supervisor.snapshot();
    }

    @Override
    public MemberCertificates certificates() {
        return engine().map(Engine::certificates).orElse(MemberCertificates.NONE);
    }

    @Override
    public StoreStatus status() {
        Phase now = supervisor.lifecycle.now();
        Optional<Engine> running = engine();
        Optional<GroupState> group = running.map(Engine::group);
        return new StoreStatus(
                now.state(),
                supervisor.disk.whyStalled().orElse(now.why()),
                settings.self(),
                group.map(GroupState::role).orElse(Role.NONE),
                group.map(GroupState::term).orElse(0L),
                group.flatMap(GroupState::leaderId).orElse(null),
                group.map(RaftStore::members).orElse(List.of()),
                group.map(GroupState::reachesMajority).orElse(false),
                table.seq(),
                table.size(),
                running.map(one -> one.members().committedIndex()).orElse(-1L),
                supervisor.appliedIndex(),
                running.map(one -> one.machine().snapshotIndex()).orElse(-1L),
                supervisor.disk.disk(),
                proposals.counts(proposed.get(), supervisor.snapshotter.taken(), supervisor.leaderChanges()),
                supervisor.view());
    }

    private static List<MemberAt> members(GroupState group) {
        return group.membersAsConfigured().stream()
                .map(peer -> new MemberAt(peer.getId().toString(), peer.getAddress() == null ? "" : peer.getAddress()))
                .toList();
    }

    @Override
    public CompletableFuture<MembershipResult> add(Member member) {
        return supervisor.membershipChanges.add(member);
    }

    @Override
    public CompletableFuture<MembershipResult> remove(String memberId) {
        return supervisor.membershipChanges.remove(memberId);
    }

    @Override
    public CompletableFuture<MembershipResult> transfer(String memberId) {
        return supervisor.membershipChanges.transfer(memberId);
    }

    @Override
    public void close() {
        loop.execute(proposals::close);
        supervisor.close();
        loop.close();
    }
}
