package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.directory.SavedNames;
import io.rollcall.client.internal.http.FollowRequest;
import io.rollcall.client.internal.settings.LookUpScope;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Loads the {@link DiskSnapshot} at the start, and writes it periodically and at the end. Confined to the loop. */
final class PeriodicSnapshot {
    private static final SafeLog log = SafeLog.of(PeriodicSnapshot.class);

    /** Time between two writes, and so the most that a start without servers can lose. */
    static final Duration INTERVAL = Duration.ofSeconds(60);

    private final DiskSnapshot disk;
    private final RegistryCache cache;
    private final Demand demand;
    private final ClientEnvironment environment;
    private final EventCounter events;
    private SavedNames earlierNames = SavedNames.NONE;
    private @Nullable Version written;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    private Loop.Timer timer = () -> {};

    /** The file is written again only if one of these values changes, and not when the data merely becomes stale. */
    private record Version(long confirmedAtNanos, Extent loaded, int lookedUp) {}

    PeriodicSnapshot(
            DiskSnapshot disk, RegistryCache cache, Demand demand, ClientEnvironment environment, EventCounter events) {
        this.disk = disk;
        this.cache = cache;
        this.demand = demand;
        this.environment = environment;
        this.events = events;
    }

    /** Loads the wanted instances of the file into the cache. Blocks, and must run before {@link #start}. */
    void restore() {
        // In on-demand mode, a look-up may later ask for any name, so load everything that was saved.
        Extent wanted = demand.isOnDemand() ? Extent.EVERYTHING : demand.wanted();
        disk.read(wanted::includes).ifPresent(saved -> {
            Duration age = Duration.ofMillis(Math.max(0, environment.clock().millis() - saved.savedAtMillis()));
            Directory directory = cache.directoryOf(saved.applications().instances());
            if (demand.isOnDemand()) {
                followAgain(saved.names(), directory);
            }
            if (directory.size() > 0) {
                log.info("starting with a snapshot of {} instances, {} s old", directory.size(), age.toSeconds());
                cache.restore(directory, age, environment.loop().nanos());
            }
        });
    }

    private void followAgain(@Nullable SavedNames names, Directory directory) {
        if (names != null) {
            // If the names do not fit into one request, drop those without instances. Such names may come from user
            // input, and would make each later run follow the whole registry.
            earlierNames = fits(names.extent()) ? names : names.only(directory::serves);
            demand.want(earlierNames.extent());
            return;
        }
        Extent applications = Extent.of(directory.applicationNames().stream()
                .filter(LookUpScope::isName)
                .toList());
        if (fits(applications)) {
            demand.want(applications);
        }
    }

    private boolean fits(Extent more) {
        return FollowRequest.fits(demand.wanted().plus(more));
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
        Set<String> lookedUp = demand.lookedUp();
        Version version = new Version(newest.atNanos(), cache.extent(), lookedUp.size());
        if (!writing.isDone() || version.equals(written) || newest.source() != Freshness.Source.SERVER) {
            return writing;
        }
        long savedAt = environment.clock().millis()
                - newest.age(environment.loop().nanos()).toMillis();
        SavedNames names = earlierNames.after(lookedUp, savedAt);
        try {
            writing = CompletableFuture.supplyAsync(
                            () -> writeNow(newest.directory(), names, savedAt), environment.background())
                    .thenAcceptAsync(succeeded -> written = succeeded ? version : written, environment.loop()::execute);
        } catch (RejectedExecutionException closed) {
            log.debug("the client was closed before the snapshot was written");
        }
        return writing;
    }

    private boolean writeNow(Directory directory, SavedNames names, long savedAt) {
        try {
            disk.write(new DiskSnapshot.Saved(directory.asApplications(), names, savedAt));
            return true;
        } catch (IOException | RuntimeException failure) {
            events.failedSnapshots.increment();
            log.warn("could not write the snapshot, keeping the previous one: {}", failure.toString());
            return false;
        }
    }
}
