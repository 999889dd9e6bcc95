package io.rollcall.server.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.console.Console;
import io.rollcall.testkit.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs {@code export --follow} on a thread. Its clock is virtual, and an idle export sleeps until the test wakes it.
 */
final class RunningExport implements AutoCloseable {
    /**
     * A sleep of at least this length means that the export is idle. Shorter sleeps come from the rate limit, and only
     * advance the clock.
     */
    private static final Duration IDLE = Duration.ofMillis(50);

    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();

    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;

    RunningExport(String from, String to, String... more) {
        String[] arguments = Stream.concat(Stream.of("export", "--follow", "--from", from, "--to", to), Stream.of(more))
                .toArray(String[]::new);
        Console console = new Console(
                Map.of(),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                InstantSource.system(),
                nanos::get,
                this::pause,
                usual -> Eventually.PATIENCE,
                Optional::empty);
        thread = new Thread(() -> CommandRun.exitCode(console, arguments), "export");
        thread.start();
    }

    private void pause(Duration time) throws InterruptedException {
        if (time.compareTo(IDLE) < 0) {
            pass(time);
        } else {
            wakeUps.acquire();
        }
    }

    void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos.get());
    }

    /** Waits until an assertion holds. It wakes the export, but does not advance the clock. */
    void await(ThrowingRunnable assertion) {
        Eventually.asserted(() -> {
            if (!thread.isAlive()) {
                throw new IllegalStateException("the export has ended: " + err);
            }
            wakeUps.drainPermits();
            wakeUps.release();
            assertion.run();
        });
    }

    /** Waits for a result, and advances the clock whenever the export is idle. */
    void passUntil(ThrowingRunnable assertion) {
        Eventually.asserted(() -> {
            if (wakeUps.hasQueuedThreads() && wakeUps.availablePermits() == 0) {
                pass(Duration.ofSeconds(1));
                wakeUps.release();
            }
            assertion.run();
        });
    }

    void awaitStatus(String text) {
        passUntil(() ->
                assertThat(out.toString()).as("the output, beside %s", err).contains(text));
    }

    @Override
    public void close() {
        thread.interrupt();
        Eventually.until(() -> !thread.isAlive());
    }
}
