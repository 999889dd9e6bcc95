package io.rollcall.server.platform.logging;

import io.rollcall.client.loop.ThreadLoop;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Standard output and standard error of this process. A node queues both, because a full pipe would stop each thread
 * that logs. Other commands write directly, because their output must be complete. Thread-safe.
 */
public final class StandardStreams {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);

    private static volatile List<QueuedOutput> queues = List.of();

    private StandardStreams() {}

    /**
     * Puts a queue in front of {@code System.out} and {@code System.err}. This affects the log, uncaught exceptions and
     * the output of libraries. Later calls do nothing.
     */
    public static synchronized void queue() {
        if (!queues.isEmpty()) {
            return;
        }
        QueuedOutput out = queued(System.out, "standard output");
        QueuedOutput err = queued(System.err, "standard error");
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(StandardStreams::awaitWritten, "last lines"));
        } catch (IllegalStateException alreadyStopping) {
            return; // Without the hook, queued lines could be lost at exit.
        }
        queues = List.of(out, err);
        System.setOut(new PrintStream(out, false, Charset.defaultCharset()));
        System.setErr(new PrintStream(err, false, Charset.defaultCharset()));
    }

    private static QueuedOutput queued(PrintStream target, String name) {
        ThreadLoop writer = new ThreadLoop(name);
        return new QueuedOutput(
                target,
                writer::execute,
                writer::nanos,
                lines -> LoggerFactory.getLogger(StandardStreams.class)
                        .warn(
                                "{} lines were dropped, because {} was not read in time. Look at the process or disk that takes the log",
                                lines,
                                name));
    }

    /** Waits until the queued lines are written, for at most {@link #LONGEST_WAIT}. */
    public static void awaitWritten() {
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        try {
            for (QueuedOutput queue : queues) {
                queue.awaitWritten(deadline);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    public static LogState state() {
        return queues.stream().map(QueuedOutput::state).reduce(LogState.WORKING, LogState::plus);
    }
}
