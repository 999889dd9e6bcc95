package io.rollcall.client.log;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An SLF4J logger that ignores what its backend throws, and calls only methods of SLF4J 1.7. Thread-safe. */
public final class SafeLog {
    private final Logger logger;

    private SafeLog(Logger logger) {
        this.logger = logger;
    }

    public static SafeLog of(Class<?> owner) {
        return new SafeLog(LoggerFactory.getLogger(owner));
    }

    public void debug(String format, @Nullable Object... arguments) {
        write(() -> logger.debug(format, arguments));
    }

    public void info(String format, @Nullable Object... arguments) {
        write(() -> logger.info(format, arguments));
    }

    public void warn(String format, @Nullable Object... arguments) {
        write(() -> logger.warn(format, arguments));
    }

    public void error(String format, @Nullable Object... arguments) {
        write(() -> logger.error(format, arguments));
    }

    /** Only the 1st, 2nd, 4th, 8th... consecutive failure is a warning, so that an outage does not flood the log. */
    public void failure(int failuresInARow, String format, @Nullable Object... arguments) {
        if (Integer.bitCount(failuresInARow) == 1) {
            warn(format, arguments);
        } else {
            debug(format, arguments);
        }
    }

    private static void write(Runnable line) {
        try {
            line.run();
        } catch (Throwable brokenBackend) {
            // The log is the only place to report this failure, and the caller's work must go on.
        }
    }
}
