package io.rollcall.server.platform.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Keeps a broken peer, disk or client from filling the log. Of the warnings and errors that one statement of the code
 * writes, each text appears once a minute, and ten texts at most. The next line of that statement is preceded by the
 * number of those left out. Thread-safe.
 */
final class RepeatedLines extends TurboFilter {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Different texts of one statement in a minute. */
    private static final int MOST_TEXTS = 10;

    /** Statements to remember. Some libraries log without placeholders, so that each line looks like a new one. */
    private static final int MOST_STATEMENTS = 1_000;

    /** Has a limit of its own, for each caller. */
    private static final String AUDIT = "rollcall.audit";

    private final LongSupplier nanos;
    private final Logger counts;
    /** Guarded by this. */
    private final Map<String, Statement> statements = new HashMap<>();

    private static final class Statement {
        final long beganNanos;
        final Set<Integer> texts = new HashSet<>();
        long leftOut;

        Statement(long beganNanos) {
            this.beganNanos = beganNanos;
        }
    }

    /** @param counts receives the numbers of the lines left out */
    RepeatedLines(LongSupplier nanos, Logger counts) {
        this.nanos = nanos;
        this.counts = counts;
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        if (!level.isGreaterOrEqual(Level.WARN)
                || format == null
                || !level.isGreaterOrEqual(logger.getEffectiveLevel())
                || logger.getName().equals(AUDIT)
                || logger == counts) {
            return FilterReply.NEUTRAL;
        }
        String key = logger.getName() + ' ' + format;
        int text = 31 * Arrays.toString(parameters).hashCode()
                + String.valueOf(thrown).hashCode();
        long leftOutBefore = 0;
        synchronized (this) {
            long now = nanos.getAsLong();
            Statement statement = statements.get(key);
            if (statement == null || now - statement.beganNanos >= MINUTE_NANOS) {
                leftOutBefore = statement == null ? 0 : statement.leftOut;
                if (statements.size() >= MOST_STATEMENTS) {
                    statements.clear();
                }
                statement = new Statement(now);
                statements.put(key, statement);
            }
            if (statement.texts.size() >= MOST_TEXTS || !statement.texts.add(text)) {
                statement.leftOut++;
                return FilterReply.DENY;
            }
        }
        if (leftOutBefore > 0) {
            counts.warn("{} more lines like the next one were left out", leftOutBefore);
        }
        return FilterReply.NEUTRAL;
    }
}
