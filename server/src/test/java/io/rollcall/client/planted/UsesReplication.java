package io.rollcall.client.planted;

import io.rollcall.replication.replica.request.RequestOutcome;

final class UsesReplication {
    RequestOutcome outcome = RequestOutcome.DONE;
}
