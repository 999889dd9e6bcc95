package io.rollcall.replication.replica.request;

import io.rollcall.replication.replica.state.LiveInstance;

/** The result of a change. Expected results are values; an exception means a bug or broken input. */
public sealed interface RequestOutcome {
    /**
     * 200: the change was applied, or was not necessary.
     *
     * @param isOutdated whether a client has renewed with an older lastDirtyTimestamp than the stored one
     */
    record Done(boolean isOutdated) implements RequestOutcome {}

    /** 404: this node has no such instance, or an older one: the caller must register it. */
    record NotFound() implements RequestOutcome {}

    /** 409: this node has a newer statement than the peer that sent the request. */
    record Conflict(LiveInstance stored) implements RequestOutcome {}

    /** 503: this node cannot answer yet, or takes no writes. Another node may. */
    record NotReady(String why) implements RequestOutcome {}

    RequestOutcome DONE = new Done(false);
    RequestOutcome OUTDATED = new Done(true);
    RequestOutcome NOT_FOUND = new NotFound();
}
