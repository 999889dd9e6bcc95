package io.rollcall.server.registry.compose;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Since when applications have had no instance of their own that is UP and not held. That tells a failover from an application that
 * has always run elsewhere. Thread-safe.
 */
public final class Outages {
    /** An application without instances counts as removed on purpose after this time. */
    public static final Duration KEPT = Duration.ofDays(1);

    /** Limit of the characters of all names. With {@link #MOST}, it keeps the heap below 300 KB. */
    private static final int MOST_CHARACTERS = 64_000;

    private static final int MOST = 1_000;

    /** By stored name, oldest first. */
    private final Map<String, Long> sinceNanos = new LinkedHashMap<>();

    private long characters;

    /** Notes the state of an application after a change. The oldest outages give way at the limits. */
    public synchronized void note(String application, boolean isServed, long nanos) {
        if (isServed) {
            forget(application);
        } else if (sinceNanos.putIfAbsent(application, nanos) == null) {
            characters += application.length();
            while (sinceNanos.size() > MOST || characters > MOST_CHARACTERS) {
                forget(sinceNanos.keySet().iterator().next());
            }
        }
    }

    private void forget(String application) {
        if (sinceNanos.remove(application) != null) {
            characters -= application.length();
        }
    }

    private synchronized Map<String, Long> starts() {
        return new LinkedHashMap<>(sinceNanos);
    }

    /**
     * Returns the length of each outage by stored name, oldest first.
     *
     * @param hasInstances runs without the lock of this object, so it may take the publisher's
     */
    public Map<String, Duration> current(long nanos, Predicate<String> hasInstances) {
        Map<String, Duration> lengths = new LinkedHashMap<>();
        starts().forEach((application, since) -> {
            Duration length = Duration.ofNanos(Math.max(0, nanos - since));
            if (length.compareTo(KEPT) < 0 || hasInstances.test(application)) {
                lengths.put(application, length);
            }
        });
        return lengths;
    }
}
