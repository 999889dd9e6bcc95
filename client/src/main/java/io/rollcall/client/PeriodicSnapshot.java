package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Loads the {@link DiskSnapshot} at the start, and writes it periodically and at the end. Confined to the loop. */
final class PeriodicSnapshot {
    private static final SafeLog log = SafeLog.of(PeriodicSnapshot.class);

    /** Time between two writes, and so the most that a start without servers can lose. */
    static final Duration INTERVAL = Duration.ofSeconds(60);

    private final DiskSnapshot disk;
    private final RegistryCache cache;
    private final ClientEnvironment environment;
    private final EventCounter events;
    private RegistryCache.@Nullable Known written;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    private Loop.Timer timer = () -> {};

    PeriodicSnapshot(DiskSnapshot disk, RegistryCache cache, ClientEnvironment environment, EventCounter events) {
        this.disk = disk;
        this.cache = cache;
        this.environment = environment;
        this.events = events;
    }

    /** Loads the wanted instances of the file into the cache. Blocks, and must run before {@link #start}. */
    void restore(Predicate<Instance> wanted) {
        disk.read(wanted).ifPresent(saved -> {
            Duration age = Duration.ofMillis(Math.max(0, environment.clock().millis() - saved.savedAtMillis()));
            Directory directory = cache.directoryOf(saved.applications().instances());
            if (directory.size() > 0) {
                log.info("starting with a snapshot of {} instances, {} s old", directory.size(), age.toSeconds());
                cache.restore(directory, age, environment.loop().nanos());
            }
        });
    }

    void start() {
        timer = environment.loop().every(INTERVAL, () -> {
            CompletableFuture<Void> unused = write();
        });
    }

    /** Writes a last time. Completes when the write has ended, even if it failed. */
    CompletableFuture<Void> stop() {
        timer.cancel();
        return writing.exceptionally(failure -> null).thenCompose(ended -> write());
    }

    /** Starts to write, if there is new data and no write runs. Returns the last write that was started. */
    private CompletableFuture<Void> write() {
        RegistryCache.Known newest = cache.known();
        // Compares only the time of the last good answer: data that has become stale since is not written again.
        boolean nothingNew = written != null && written.atNanos() == newest.atNanos();
        if (!writing.isDone() || nothingNew || newest.source() != Freshness.Source.SERVER) {
            return writing;
        }
        long savedAt = environment.clock().millis()
                - newest.age(environment.loop().nanos()).toMillis();
        try {
            writing = CompletableFuture.supplyAsync(
                            () -> writeNow(newest.directory(), savedAt), environment.background())
                    .thenAcceptAsync(succeeded -> written = succeeded ? newest : written, environment.loop()::execute);
        } catch (RejectedExecutionException closed) {
            log.debug("the client was closed before the snapshot was written");
        }
        return writing;
    }

    private boolean writeNow(Directory directory, long savedAt) {
        try {
            disk.write(new DiskSnapshot.Saved(directory.asApplications(), savedAt));
            return true;
        } catch (IOException | RuntimeException failure) {
            events.failedSnapshots.increment();
            log.warn("could not write the snapshot, keeping the previous one: {}", failure.toString());
            return false;
        }
    }
}
