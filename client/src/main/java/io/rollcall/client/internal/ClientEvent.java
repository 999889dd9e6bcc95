package io.rollcall.client.internal;

import io.rollcall.client.ClientCounts;

/** The events that {@link ClientCounts} reports, in the same order. */
public enum ClientEvent {
    REGISTRATION,
    RENEWAL,
    LOST_LEASE,
    FAILOVER,
    FULL_FETCH,
    DELTA,
    HASH_MISMATCH,
    UNREADABLE_ANSWER,
    DISTRUSTED_ANSWER,
    WATCH,
    RESUMED_WATCH,
    WATCHED_SNAPSHOT,
    WATCHED_CHANGES,
    FAILED_REFRESH,
    FAILED_SNAPSHOT,
    FAILED_LISTENER
}
