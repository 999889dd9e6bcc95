package io.rollcall.server.platform.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.Excerpt;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The callers that a node admits only during a move: without known credentials ({@code access.anonymous: all}), or with
 * plain HTTP at a port that speaks TLS ({@code tls.required: false}). Once the list is empty, an operator can
 * remove these settings. Thread-safe.
 */
public final class UnsecuredCallers {
    /** Callers beyond this number replace others. */
    private static final int MOST = 1_000;

    private static final Duration REMEMBERED = Duration.ofDays(7);
    private static final int LONGEST_TEXT = 100;

    private final LongSupplier nanos;
    private final Cache<Client, Long> lastSeen;

    /**
     * A caller. Texts are empty if they are not known.
     *
     * @param name its name in the access file; empty if it has no known credentials
     * @param application the application whose instances it changes
     * @param isPlain whether it uses plain HTTP though the port speaks TLS
     */
    public record Client(InetAddress address, String name, String application, String userAgent, boolean isPlain) {
        public Client {
            application = Excerpt.of(application, LONGEST_TEXT);
            userAgent = Excerpt.of(userAgent, LONGEST_TEXT);
        }
    }

    /** A caller, and the time since its last request. */
    public record Seen(Client caller, Duration ago) {}

    UnsecuredCallers(LongSupplier nanos) {
        this.nanos = nanos;
        lastSeen = Caffeine.newBuilder()
                .expireAfterWrite(REMEMBERED)
                .maximumSize(MOST)
                .ticker(nanos::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    public void saw(Client caller) {
        lastSeen.put(caller, nanos.getAsLong());
    }

    /** All callers, the latest first. */
    public List<Seen> list() {
        long now = nanos.getAsLong();
        return lastSeen.asMap().entrySet().stream()
                .map(entry -> new Seen(entry.getKey(), Duration.ofNanos(now - entry.getValue())))
                .sorted(Comparator.comparing(Seen::ago))
                .toList();
    }
}
