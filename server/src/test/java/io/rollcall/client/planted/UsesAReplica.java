package io.rollcall.client.planted;

import io.rollcall.replication.replica.request.RequestOutcome;

final class UsesAReplica {
    RequestOutcome outcome = RequestOutcome.DONE;
}
