package io.rollcall.server.platform.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.Excerpt;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a line about each refused request and each change by an operator to the logger {@code rollcall.audit}. The first
 * refusal of a caller with each status in a minute is a warning. The others have the level debug, so that a misconfigured
 * client does not fill the log. Thread-safe.
 */
public final class AuditLog {
    private static final Logger log = LoggerFactory.getLogger("rollcall.audit");

    /** Warnings in one minute. */
    private static final int MOST_WARNED = 1_000;

    private static final int LONGEST_TEXT = 1_000;

    private final Map<Integer, LongAdder> refusals = new ConcurrentHashMap<>();
    private final Cache<Warning, Boolean> warned;
    private final LongSupplier nanos;
    private volatile @Nullable RefusedBatch lastBatch;

    private record RefusedBatch(String description, long atNanos) {}

    /** The sender of a request. The name is empty if it sent none, and a wrong secret does not prove it. */
    public record Sender(InetAddress address, String name) {
        @Override
        public String toString() {
            String shown = switch (name) {
                case "" -> "an anonymous client";
                case Credentials.HIDDEN_NAME -> "a client with an unknown name";
                default -> "'" + Excerpt.of(name, ProofRules.LONGEST_NAME) + "'";
            };
            return shown + " at " + address.getHostAddress();
        }
    }

    /** Clients behind one address often share a name, and may be refused for different reasons. */
    private record Warning(Sender sender, String reason) {}

    /** Creates a log that measures time with a clock such as {@link System#nanoTime}. */
    public AuditLog(LongSupplier nanos) {
        this.nanos = nanos;
        warned = Caffeine.newBuilder()
                .expireAfterWrite(Duration.ofMinutes(1))
                .ticker(nanos::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /**
     * Records a refusal.
     *
     * @param request the method and the target of the request
     * @param cause the detail of the answer, whose length is limited
     */
    public void refused(Sender sender, String request, int status, String cause) {
        refusals.computeIfAbsent(status, _ -> new LongAdder()).increment();
        String shown = Excerpt.of(request, LONGEST_TEXT);
        if (isFirstInMinute(new Warning(sender, Integer.toString(status)))) {
            log.warn("refused {} from {} with {}: {}", shown, sender, status, cause);
        } else {
            log.debug("refused {} from {} with {}: {}", shown, sender, status, cause);
        }
    }

    /** Records the refusal of a Eureka server's batch, and keeps it for {@link #lastRefusedBatch}. */
    public void refusedBatch(Sender sender, String request, int status, String cause) {
        refused(sender, request, status, cause);
        lastBatch = new RefusedBatch(sender + " got " + status + ": " + cause, nanos.getAsLong());
    }

    /** The sender and the cause; empty after a minute, in which a server with clients would have sent another batch. */
    public Optional<String> lastRefusedBatch() {
        return Optional.ofNullable(lastBatch)
                .filter(batch -> nanos.getAsLong() - batch.atNanos
                        < Duration.ofMinutes(1).toNanos())
                .map(RefusedBatch::description);
    }

    private boolean isFirstInMinute(Warning warning) {
        if (warned.getIfPresent(warning) != null) {
            return false;
        }
        warned.cleanUp();
        return warned.estimatedSize() < MOST_WARNED && warned.asMap().putIfAbsent(warning, true) == null;
    }

    /** Warns of a request that only a lenient setting admits, once a minute for each sender and advice. */
    public void tolerated(Sender sender, String request, String advice) {
        String shown = Excerpt.of(advice, LONGEST_TEXT);
        if (isFirstInMinute(new Warning(sender, shown))) {
            log.warn("admitted {} from {}: {}", Excerpt.of(request, LONGEST_TEXT), sender, shown);
        }
    }

    /**
     * Records a change by an operator.
     *
     * @param request the method and the target of the request
     */
    public void changed(Sender sender, String request, String outcome) {
        log.info("{} by {}: {}", Excerpt.of(request, LONGEST_TEXT), sender, outcome);
    }

    /** The number of refused requests by status. */
    public Map<Integer, LongAdder> refusals() {
        return Map.copyOf(refusals);
    }
}
