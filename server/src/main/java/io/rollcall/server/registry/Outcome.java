package io.rollcall.server.registry;

import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.concurrent.CompletableFuture;

/** The result of a change or a renewal. Only {@link Done} and {@link Committed} are successes. */
public sealed interface Outcome {

    /** The ephemeral instance was changed, or nothing had to change. */
    record Done() implements Outcome {}

    /** The log has the change. {@code version} is that of the entry, and {@code seq} the position in the log. */
    record Committed(long version, long seq) implements Outcome {}

    /** No such instance exists. After a renewal, this node may also have an older one: the caller must register. */
    record NotFound() implements Outcome {}

    /** This node has a newer registration than the Eureka server that renews. */
    record Conflict(LiveInstance stored) implements Outcome {}

    /** The change failed. {@code why} is a text for the caller. */
    record Refused(Reason reason, String why) implements Outcome {}

    /** The change waits for the log, at most about two seconds. The result may arrive on a thread of the store. */
    record Pending(CompletableFuture<Outcome> result) implements Outcome {}

    /** Why a change failed. Except after {@link #IN_DOUBT}, nothing was changed. */
    enum Reason {
        FORBIDDEN,
        TOKEN_EXPIRED,
        ADDRESS_NOT_ALLOWED,
        /** The id exists in the other mode. */
        WRONG_MODE,
        PRECONDITION_FAILED,
        /** A limit of the registry or of the namespace is reached. */
        FULL,
        /** This node takes no such writes now. Another node may. */
        NOT_READY,
        NO_QUORUM,
        /** The change went to the log, and no quorum answered in time. Repeating it does no harm. */
        IN_DOUBT,
        DISK_FULL,
        /** This node keeps no persistent entries, or its store has stopped. */
        NO_STORE
    }

    default boolean isSuccess() {
        return this instanceof Done || this instanceof Committed;
    }

    /** The final outcome, which is never {@link Pending}. */
    default CompletableFuture<Outcome> settled() {
        return this instanceof Pending pending
                ? pending.result().thenCompose(Outcome::settled)
                : CompletableFuture.completedFuture(this);
    }

    /** Converts the answer of the store. */
    static Outcome of(ProposeResult result) {
        return switch (result) {
            case ProposeResult.Committed committed -> new Committed(committed.version(), committed.seq());
            case ProposeResult.Conflict conflict ->
                new Refused(
                        Reason.PRECONDITION_FAILED,
                        conflict.version() == 0
                                ? "there is no persistent entry of this id"
                                : "the entry has version " + conflict.version());
            case ProposeResult.NoQuorum none ->
                new Refused(none.fate() == ProposeResult.Fate.UNKNOWN ? Reason.IN_DOUBT : Reason.NO_QUORUM, none.why());
            case ProposeResult.DiskFull full -> new Refused(Reason.DISK_FULL, full.why());
            case ProposeResult.Full full -> new Refused(Reason.FULL, full.why());
            case ProposeResult.Refused refused -> new Refused(Reason.NO_STORE, refused.why());
            default -> new NotFound();
        };
    }

    /** Converts the answer of the replica. */
    static Outcome of(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Done) {
            return new Done();
        } else if (outcome instanceof RequestOutcome.Conflict newer) {
            return new Conflict(newer.stored());
        }
        return outcome instanceof RequestOutcome.NotReady not
                ? new Refused(Reason.NOT_READY, not.why())
                : new NotFound();
    }
}
