package io.rollcall.server.registry;

import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.request.RequestOutcome;
import java.util.concurrent.CompletableFuture;

/** The result of a change: which store handles it, and its answer. */
public sealed interface ChangeResult {
    record Ephemeral(RequestOutcome outcome) implements ChangeResult {}

    /** Proposed to the log. Completes within about two seconds, possibly on a thread of the store. */
    record Persistent(CompletableFuture<ProposeResult> result) implements ChangeResult {}

    /** Rejected, because the id exists in the other mode. Nothing was changed. */
    record WrongMode(String why) implements ChangeResult {}

    /** The store is not known yet. Completes like {@link Persistent}, but never with another {@code Later}. */
    record Later(CompletableFuture<ChangeResult> decided) implements ChangeResult {}

    default RequestOutcome ofPeer() {
        if (this instanceof Ephemeral ephemeral) {
            return ephemeral.outcome();
        }
        throw new IllegalStateException("a change from a Eureka peer must be ephemeral, but was " + this);
    }
}
