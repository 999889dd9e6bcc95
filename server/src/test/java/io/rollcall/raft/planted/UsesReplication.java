package io.rollcall.raft.planted;

import io.rollcall.replication.replica.request.RequestOutcome;

public final class UsesReplication {
    RequestOutcome outcome = RequestOutcome.DONE;
}
