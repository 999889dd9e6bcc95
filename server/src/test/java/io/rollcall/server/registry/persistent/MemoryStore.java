package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.model.GroupView;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.Counts;
import io.rollcall.raft.model.StoreStatus.Disk;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A store in memory, without engine, disk or threads. It uses the same table as the durable store, answers at once, and
 * simulates faults such as a missing quorum or a full disk.
 */
public final class MemoryStore implements PersistentStore {
    private static final CompletableFuture<MembershipResult> ONE_MEMBER =
            CompletableFuture.completedFuture(new MembershipResult.Refused("a store in memory has one member"));

    private final String self;
    private final InstantSource clock;
    private final EntryTable table = new EntryTable();
    private final AtomicLong proposed = new AtomicLong();
    /** Commands that another member has committed and this one has not applied yet. */
    private final Queue<Command> committedElsewhere = new ConcurrentLinkedQueue<>();

    /** The committed batches. Guards itself and {@link #applied}. */
    private final List<Batch> log;

    private int applied;

    /** The disk that the status reports. */
    public volatile Disk disk = new Disk(-1, 0, 0, false);

    private volatile Fault fault = Fault.NONE;
    private volatile String staleBecause = "";
    private volatile CompletableFuture<Void> answersFrom = CompletableFuture.completedFuture(null);

    public MemoryStore(String self, InstantSource clock) {
        this(self, clock, new ArrayList<>());
    }

    /** Creates a member of the group whose stores share this log. It applies the log before each command or barrier. */
    public MemoryStore(String self, InstantSource clock, List<Batch> log) {
        this.log = log;
        this.self = self;
        this.clock = clock;
    }

    /** A simulated fault. */
    public enum Fault {
        NONE,
        NO_QUORUM,
        /** A majority is connected, but this member knows no leader. */
        NO_LEADER,
        /** Commits the command but gives no answer. */
        UNANSWERED,
        DISK_FULL,
        /** The files are damaged, and the member has stopped. */
        FAILED,
        /** The member has no data, and waits to be added. */
        JOINING,
        /** The member has stopped because its entries are not those of its group. */
        DIVERGED,
        CLOSED
    }

    /**
     * Makes the store report that its entries may be old, for this reason. An empty reason marks them as up to date
     * again.
     */
    public void staleBecause(String why) {
        staleBecause = why;
    }

    public void simulate(Fault next) {
        fault = next;
    }

    /** Answers no command before the returned future is complete. */
    public CompletableFuture<Void> holdAnswers() {
        CompletableFuture<Void> until = new CompletableFuture<>();
        answersFrom = until;
        return until;
    }

    @Override
    public CompletableFuture<ProposeResult> propose(Command command) {
        proposed.incrementAndGet();
        return answersFrom.thenApply(now -> answer(command));
    }

    private ProposeResult answer(Command command) {
        Optional<String> refusal = command.refusal();
        if (refusal.isPresent()) {
            return new ProposeResult.Refused(refusal.get());
        }
        return switch (fault) {
            case NO_QUORUM, NO_LEADER, FAILED, JOINING, DIVERGED ->
                new ProposeResult.NoQuorum("simulated loss of the quorum", ProposeResult.Fate.NEVER_SENT);
            case DISK_FULL -> new ProposeResult.DiskFull("simulated full disk");
            case CLOSED -> new ProposeResult.Refused("the store of the persistent entries is closed");
            case UNANSWERED -> {
                committed(command);
                yield new ProposeResult.NoQuorum("simulated loss of the answer", ProposeResult.Fate.UNKNOWN);
            }
            case NONE -> committed(command);
        };
    }

    /** Simulates a commit by another member. This store applies it before its next command or barrier. */
    public void commitElsewhere(Command command) {
        committedElsewhere.add(command);
    }

    private void catchUp() {
        synchronized (log) {
            while (applied < log.size()) {
                table.apply(log.get(applied++));
            }
            for (Command command = committedElsewhere.poll(); command != null; command = committedElsewhere.poll()) {
                append(command);
            }
        }
    }

    private ProposeResult committed(Command command) {
        synchronized (log) {
            catchUp();
            return append(command);
        }
    }

    private ProposeResult append(Command command) {
        log.add(new Batch(BatchId.NONE, clock.millis(), List.of(command)));
        return table.apply(log.get(applied++)).get(0);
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
    public CompletableFuture<ProposeResult> barrier() {
        if (fault == Fault.NONE) {
            catchUp();
        }
        return CompletableFuture.completedFuture(
                switch (fault) {
                    case NONE, DISK_FULL -> new ProposeResult.Committed(0, table.seq());
                    case NO_QUORUM, NO_LEADER, UNANSWERED, FAILED, JOINING, DIVERGED ->
                        new ProposeResult.NoQuorum("simulated loss of the quorum", ProposeResult.Fate.NEVER_SENT);
                    case CLOSED -> new ProposeResult.Refused("the store of the persistent entries is closed");
                });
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
        return CompletableFuture.completedFuture(table.seq());
    }

    @Override
    public StoreStatus status() {
        State state = switch (fault) {
            case CLOSED -> State.CLOSED;
            case FAILED, DIVERGED -> State.FAILED;
            case JOINING -> State.JOINING;
            default -> State.RUNNING;
        };
        return new StoreStatus(
                state,
                state == State.FAILED || state == State.JOINING ? "simulated loss of the entries" : "",
                self,
                fault == Fault.NONE ? Role.LEADER : Role.FOLLOWER,
                1,
                fault == Fault.NONE ? self : null,
                List.of(),
                fault == Fault.NONE || fault == Fault.NO_LEADER,
                table.seq(),
                table.size(),
                table.seq() == 0 ? -1 : table.seq(),
                table.seq() == 0 ? -1 : table.seq(),
                -1,
                disk,
                new Counts(proposed.get(), proposed.get(), 0, 0, 0, 0, 0),
                new GroupView(Optional.empty(), Map.of(), 0, staleBecause, fault == Fault.DIVERGED));
    }

    @Override
    public CompletableFuture<MembershipResult> add(Member member) {
        return ONE_MEMBER;
    }

    @Override
    public CompletableFuture<MembershipResult> remove(String memberId) {
        return ONE_MEMBER;
    }

    @Override
    public CompletableFuture<MembershipResult> transfer(String memberId) {
        return ONE_MEMBER;
    }

    @Override
    public void close() {
        fault = Fault.CLOSED;
    }
}
