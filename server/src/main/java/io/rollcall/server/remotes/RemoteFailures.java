package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.loop.Loop;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests to one remote that have failed since it was last read. Confined to the loop of its {@link RemoteLink}, except
 * for {@link #noteCause} and {@link #causes}.
 */
final class RemoteFailures {
    private final Loop loop;
    private final Supplier<@Nullable Long> readNanos;

    /** Why each server failed last, by URL. */
    private final Map<String, String> byServer = new ConcurrentSkipListMap<>();

    /** The transport's thread sets this flag before {@link #add} gets the failure. */
    private final AtomicBoolean hasExceededLimit = new AtomicBoolean();

    private boolean isTooLong;
    private int count;
    private long firstNanos;
    private @Nullable Long lastNanos;

    /** @param readNanos when the remote was last read; null if never */
    RemoteFailures(Loop loop, Supplier<@Nullable Long> readNanos) {
        this.loop = loop;
        this.readNanos = readNanos;
    }

    void noteCause(HttpFailure failure) {
        if (failure.cause() == HttpFailure.Cause.TOO_LARGE) {
            hasExceededLimit.set(true);
        }
    }

    void add(ServerAddress server, String cause) {
        isTooLong = hasExceededLimit.getAndSet(false);
        if (isTooLong || !hasFailedSinceRead()) {
            count = 0;
            firstNanos = loop.nanos();
        }
        count += isTooLong ? 0 : 1;
        lastNanos = loop.nanos();
        byServer.put(server.toString(), cause);
    }

    void clearIfRead() {
        if (!hasFailedSinceRead()) {
            byServer.clear();
            isTooLong = false;
        }
    }

    boolean hasFailedSinceRead() {
        Long read = readNanos.get();
        return lastNanos != null && (read == null || lastNanos - read >= 0);
    }

    /** Whether the last failure was a list that the heap cannot take. */
    boolean isTooLong() {
        return isTooLong;
    }

    /** Whether the failures last too long to be chance. One poll can fail at each server. */
    boolean isLost(int servers) {
        return hasFailedSinceRead() && count > servers && loop.nanos() - firstNanos >= RemoteLink.PATIENCE.toNanos();
    }

    /** The last failure of each server, for people; empty if there is none. */
    String causes() {
        return String.join("; ", byServer.values());
    }
}
