package io.rollcall.client.internal;

import io.rollcall.client.ClientCounts;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the events of a client. Thread-safe. */
@SuppressWarnings("EnumOrdinal") // an array index that never leaves this class
public final class EventCounter {
    private final AtomicLongArray counts = new AtomicLongArray(ClientEvent.values().length);

    public void count(ClientEvent event) {
        counts.incrementAndGet(event.ordinal());
    }

    private long of(ClientEvent event) {
        return counts.get(event.ordinal());
    }

    public ClientCounts counts() {
        return new ClientCounts(
                of(ClientEvent.REGISTRATION),
                of(ClientEvent.RENEWAL),
                of(ClientEvent.LOST_LEASE),
                of(ClientEvent.FAILOVER),
                of(ClientEvent.FULL_FETCH),
                of(ClientEvent.DELTA),
                of(ClientEvent.HASH_MISMATCH),
                of(ClientEvent.UNREADABLE_ANSWER),
                of(ClientEvent.DISTRUSTED_ANSWER),
                of(ClientEvent.WATCH),
                of(ClientEvent.RESUMED_WATCH),
                of(ClientEvent.WATCHED_SNAPSHOT),
                of(ClientEvent.WATCHED_CHANGES),
                of(ClientEvent.FAILED_REFRESH),
                of(ClientEvent.FAILED_SNAPSHOT),
                of(ClientEvent.FAILED_LISTENER));
    }
}
