package io.rollcall.client.internal;

import io.rollcall.client.ClientCounts;
import java.util.concurrent.atomic.LongAdder;

/** The counters behind {@link ClientCounts}, which describes each of them. Thread-safe. */
public final class EventCounter {
    public final LongAdder registrations = new LongAdder();
    public final LongAdder renewals = new LongAdder();
    public final LongAdder lostLeases = new LongAdder();
    public final LongAdder failovers = new LongAdder();
    public final LongAdder fullFetches = new LongAdder();
    public final LongAdder deltas = new LongAdder();
    public final LongAdder hashMismatches = new LongAdder();
    public final LongAdder unreadableAnswers = new LongAdder();
    public final LongAdder distrustedAnswers = new LongAdder();
    public final LongAdder watches = new LongAdder();
    public final LongAdder resumedWatches = new LongAdder();
    public final LongAdder watchedSnapshots = new LongAdder();
    public final LongAdder watchedChanges = new LongAdder();
    public final LongAdder failedRefreshes = new LongAdder();
    public final LongAdder failedSnapshots = new LongAdder();
    public final LongAdder failedListeners = new LongAdder();

    public ClientCounts counts() {
        return new ClientCounts(
                registrations.sum(),
                renewals.sum(),
                lostLeases.sum(),
                failovers.sum(),
                fullFetches.sum(),
                deltas.sum(),
                hashMismatches.sum(),
                unreadableAnswers.sum(),
                distrustedAnswers.sum(),
                watches.sum(),
                resumedWatches.sum(),
                watchedSnapshots.sum(),
                watchedChanges.sum(),
                failedRefreshes.sum(),
                failedSnapshots.sum(),
                failedListeners.sum());
    }
}
