package io.rollcall.client.tls;

import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value that is computed from files, and computed again when the files change. While the files are missing, half
 * written or do not fit together, the last good value stays in use. Pipes are read only once. Thread-safe.
 */
final class ReloadedFiles<T> {
    private static final SafeLog log = SafeLog.of(ReloadedFiles.class);

    static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * The longest wait for another thread that is reading the files. With this limit, a hanging disk blocks only the
     * reading thread.
     */
    private static final Duration OTHER_READER = Duration.ofSeconds(1);

    private final Lock reading = new ReentrantLock();
    private final boolean canBeReadAgain;
    private final List<Path> paths;
    private final Parser<T> parser;
    private volatile T value;
    private List<PemFile> parsed;
    private volatile String reported = "";

    @FunctionalInterface
    interface Parser<T> {
        /**
         * Makes a value from the newest files.
         *
         * @param before the value in use; null for the first one
         */
        T parse(@Nullable T before, List<PemFile> files) throws UnusableFileException;
    }

    ReloadedFiles(List<Path> paths, Parser<T> parser) throws UnusableFileException {
        this.paths = List.copyOf(paths);
        this.parser = parser;
        this.canBeReadAgain = paths.stream().allMatch(Files::isRegularFile);
        this.parsed = read();
        this.value = parser.parse(null, parsed);
    }

    private List<PemFile> read() throws UnusableFileException {
        List<PemFile> files = new ArrayList<>();
        for (Path path : paths) {
            files.add(PemFile.read(path));
        }
        return files;
    }

    /** The value of the newest files that were usable. */
    T value() {
        return value;
    }

    /** Why the last look at the files found them unusable; empty if it did not. */
    Optional<String> refusal() {
        return Optional.of(reported).filter(why -> !why.isEmpty());
    }

    /** Looks at the files every 10 s, on an executor that may block, as long as the loop runs. */
    void watch(Loop loop, Executor blocking) {
        loop.every(INTERVAL, () -> blocking.execute(this::refresh));
    }

    /** Reads the files again, and logs a cause only once for which they cannot be used. */
    void refresh() {
        try {
            if (canBeReadAgain && reading.tryLock(OTHER_READER.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    readAgain();
                } finally {
                    reading.unlock();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void readAgain() {
        try {
            List<PemFile> now = read();
            if (IntStream.range(0, now.size()).anyMatch(i -> !now.get(i).hasSameContent(parsed.get(i)))) {
                value = parser.parse(value, now);
                parsed = now;
                log.info("the new content of {} is in use", paths);
            }
            reported = "";
        } catch (UnusableFileException unusable) {
            String why = String.valueOf(unusable.getMessage());
            if (!why.equals(reported)) {
                log.warn("{}. The previous content stays in use", why);
                reported = why;
            }
        }
    }
}
