package io.rollcall.raft.engine;

import io.rollcall.raft.agreement.Comparisons;
import io.rollcall.raft.disk.DiskWatch;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.HeapTooSmallException;
import io.rollcall.raft.entry.StoreCopy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the {@link EntryTable} to the engine's state machine interface. One thread of the engine applies the entries.
 * Another thread copies the table for snapshots, under the same lock, so that table and index match.
 *
 * <p>If an entry cannot be applied, this class throws, because this member must stop: with the next entry, its state
 * would differ from that of the others.
 */
public final class EntryMachine extends BaseStateMachine {
    private static final Logger log = LoggerFactory.getLogger(EntryMachine.class);

    /** Prefix of the error message of a leader whose disk is nearly full. */
    public static final String DISK_FULL = "rollcall-disk-full: ";

    private final EntryTable table;
    private final long restoredIndex;
    private final Listener listener;
    private final DiskWatch disk;
    private final SnapshotStorage storage = new SnapshotStorage();
    private final AtomicLong appliedBytes = new AtomicLong();
    private final Comparisons comparisons;
    private volatile @Nullable String logFailure;

    /**
     * Entries up to {@code restoredIndex} are in the table already, or it is -1. They are not applied again, so that
     * readers never see an older state.
     */
    public EntryMachine(EntryTable table, long restoredIndex, UUID cluster, DiskWatch disk, Listener listener) {
        this.table = table;
        this.restoredIndex = restoredIndex;
        this.disk = disk;
        this.listener = listener;
        this.comparisons = new Comparisons(cluster);
        comparisons.applied(restoredIndex, table.digest());
    }

    /** Receives the events of the engine, on its threads. */
    public interface Listener {
        /** The table now contains the log up to this entry. */
        void advanced(TermIndex to);

        void leaderChanged();

        /** This member leads and can take writes. */
        void leads();

        void membersChanged();

        /** The store must stop, for a reason that an operator must remove. */
        void fail(String why);
    }

    record Cut(TermIndex at, StoreCopy copy) {}

    /** Copies the table for a snapshot. Empty while the engine replays entries that the table already contains. */
    synchronized Optional<Cut> cut() {
        TermIndex at = getLastAppliedTermIndex();
        return at.getIndex() < Math.max(0, restoredIndex) ? Optional.empty() : Optional.of(new Cut(at, table.copy()));
    }

    public Comparisons comparisons() {
        return comparisons;
    }

    /** Log index up to which the table is applied, in this run or an earlier one; -1 if it is empty. */
    long tableIndex() {
        return Math.max(restoredIndex, appliedIndex());
    }

    /** Total size of the batches applied since the start, in bytes. */
    long appliedBytes() {
        return appliedBytes.get();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        getLifeCycle().startAndTransition(() -> {
            super.initialize(server, group, raftStorage);
            storage.init(raftStorage);
            load(storage.getLatestSnapshot());
        });
    }

    /** Called before a snapshot from another member replaces the state. */
    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        load(storage.loadLatestSnapshot());
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    private synchronized void load(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
        if (snapshot == null) {
            return;
        }
        if (snapshot.getIndex() <= restoredIndex) {
            setLastAppliedTermIndex(snapshot.getTermIndex());
            return;
        }
        try {
            table.load(snapshot.getFile().getPath());
        } catch (IllegalArgumentException | HeapTooSmallException unusable) {
            listener.fail(String.valueOf(unusable.getMessage()));
            throw new IOException(unusable);
        }
        setLastAppliedTermIndex(snapshot.getTermIndex());
        comparisons.applied(snapshot.getIndex(), table.digest());
        listener.advanced(snapshot.getTermIndex());
    }

    /** Index of the last applied log entry; -1 if there is none. */
    public long appliedIndex() {
        return getLastAppliedTermIndex().getIndex();
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /** Index of the last snapshot that {@link Snapshotter} has completed; -1 if there is none. */
    public long snapshotIndex() {
        SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
        return latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex();
    }

    /**
     * Runs on the leader before the entry is written. A barrier is accepted even if the disk is nearly full, because it
     * needs almost no space.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        ByteString bytes = request.getMessage().getContent();
        if (bytes.size() > EngineProperties.MAX_BATCH_BYTES) {
            transaction.setException(new IOException("a batch of " + bytes.size() + " bytes"));
        } else {
            Optional<String> full = disk.whyFull();
            if (full.isPresent() && bytes.size() > BatchCodec.BARRIER_BYTES) {
                transaction.setException(new IOException(DISK_FULL + full.get()));
            }
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        ByteString bytes = entry.getStateMachineLogEntry().getLogData();
        byte[] results;
        try {
            Optional<Batch> batch = entry.getIndex() <= restoredIndex
                    ? Optional.empty()
                    : Optional.of(BatchCodec.readBatch(bytes.asReadOnlyByteBuffer()));
            synchronized (this) {
                results = BatchCodec.results(batch.map(table::apply).orElse(List.of()));
                updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
                comparisons.applied(entry.getIndex(), table.digest());
            }
        } catch (RuntimeException broken) {
            listener.fail("entry " + entry.getIndex() + " of the log can not be applied: " + broken.getMessage());
            throw broken;
        }
        appliedBytes.addAndGet(bytes.size());
        listener.advanced(getLastAppliedTermIndex());
        return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(results)));
    }

    @Override
    public synchronized void notifyTermIndexUpdated(long term, long index) {
        updateLastAppliedTermIndex(term, index);
        comparisons.applied(index, table.digest());
        listener.advanced(getLastAppliedTermIndex());
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        listener.leaderChanged();
    }

    @Override
    public void notifyLeaderReady() {
        listener.leads();
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        listener.membersChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        // The engine does not always close by itself after this failure. The store restarts it, because the disk may
        // have space again by then.
        if (logFailure == null && Failures.isBug(cause)) {
            log.error("the log of the persistent entries cannot be written", cause);
        }
        logFailure = Failures.reason(cause);
    }

    boolean hasRoom() {
        return !disk.disk().isNearlyFull() && !disk.disk().isStalled() && logFailure == null;
    }

    Optional<String> logFailure() {
        return Optional.ofNullable(logFailure);
    }
}
