package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.directory.Listeners;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.servers.ServerList;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The client's copy of the registry. It is loaded from a snapshot file at the start, and kept fresh by watching a
 * server, or by polling while no watch is live. Look-ups are thread-safe, everything else is confined to the loop.
 */
final class LocalRegistry {
    final Listeners listeners;
    final Changes changes;
    final RegistryWatcher watcher;
    private final boolean watches;
    private final RegistryCache cache;
    private final Poller poller;
    private final @Nullable PeriodicSnapshot snapshots;

    LocalRegistry(
            ServerList servers,
            Failover failover,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events) {
        ClientSettings.LookUp lookUp = settings.lookUp();
        // Lambdas, because the cache is created later. They run only after this constructor.
        listeners = new Listeners(environment.callbacks(), () -> known().directory(), events);
        changes = new Changes(environment.loop(), environment.callbacks(), () -> known().directory(), events);
        cache = new RegistryCache(
                new InstanceIndex.Selection(lookUp.onlyUp(), settings.zone()),
                lookUp.distrust(),
                environment.loop().nanos(),
                events,
                (before, after) -> {
                    listeners.changed(before, after);
                    changes.changed(before, after);
                });
        poller = new Poller(cache, failover, settings, environment, events);
        watcher = new RegistryWatcher(cache, servers, poller, settings.calls(), environment, events);
        watches = lookUp.watch();
        Path file = lookUp.snapshot();
        snapshots = file == null
                ? null
                : new PeriodicSnapshot(new DiskSnapshot(file, lookUp.maxBodyBytes()), cache, environment, events);
    }

    /** Loads the snapshot file, if there is one. Blocks, and must run before {@link #start}. */
    void restore() {
        if (snapshots != null) {
            snapshots.restore();
        }
    }

    /** Starts to read from servers. Completes when the registry is known, from disk or from a server. */
    CompletableFuture<Void> start() {
        if (watches) {
            watcher.start();
        } else {
            poller.resume();
        }
        if (snapshots != null) {
            snapshots.start();
        }
        return cache.loaded();
    }

    RegistryCache.Known known() {
        return cache.known();
    }

    /** Polls now, unless a watch has sent everything anyway. */
    CompletableFuture<Void> refresh() {
        return watcher.isLive() ? CompletableFuture.completedFuture(null) : poller.refresh();
    }

    /** Completes when the snapshot is written, or writing has failed. */
    CompletableFuture<Void> stop() {
        watcher.stop();
        changes.close();
        poller.stop();
        return snapshots == null ? CompletableFuture.completedFuture(null) : snapshots.stop();
    }
}
