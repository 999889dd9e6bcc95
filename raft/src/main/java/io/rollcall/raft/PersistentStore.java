package io.rollcall.raft;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MemberCertificates;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The replicated store of persistent entries. A committed change is never lost, and has the same result on every
 * member.
 *
 * <p>No method blocks, and expected failures are answers, not exceptions. Answers arrive within the time in the
 * settings. A future may complete on a thread of the store, so dependent actions must be quick. Thread-safe.
 */
public interface PersistentStore extends AutoCloseable {
    /** If a caller does not wait for the answer before its next command, the two may be applied in any order. */
    CompletableFuture<ProposeResult> propose(Command command);

    /** The entry as this member knows it, which may be outdated. */
    @Nullable
    PersistentEntry get(InstanceKey key);

    /** All entries at one moment. Copies the whole list, so it is too slow for each request. */
    StoreCopy copy();

    /**
     * Makes a read linearizable: after the answer {@link ProposeResult.Committed}, {@link #get} and {@link #copy} show
     * everything that was committed before this call. Each barrier is a log entry; concurrent callers share one.
     */
    CompletableFuture<ProposeResult> barrier();

    /** Passes a copy of all entries to {@code listener} before this method returns, and then every change in order. */
    void listen(AppliedListener listener);

    /** The key of each change after {@code seq}. Empty if some are no longer kept; the caller then needs a {@link #copy}. */
    Optional<List<InstanceKey>> since(long seq);

    /** Takes a snapshot now and returns its seq. Fails if the snapshot cannot be written. */
    CompletableFuture<Long> snapshot();

    StoreStatus status();

    /** Empty without TLS, and while the engine does not run. */
    default MemberCertificates certificates() {
        return MemberCertificates.NONE;
    }

    /** Adds a member and waits until it has caught up. The new member must already run, and must not have entries. */
    CompletableFuture<MembershipResult> add(Member member);

    /** Removes a member from the group. Its data stays on its disk. */
    CompletableFuture<MembershipResult> remove(String memberId);

    CompletableFuture<MembershipResult> transfer(String memberId);

    /** Stops the store. Pending commands get an answer, most of them {@link ProposeResult.Refused}. */
    @Override
    void close();
}
