package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.directory.Listeners;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.servers.ServerList;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The client's copy of the registry. It is loaded from a snapshot file at the start, and kept fresh by watching a
 * server, or by polling while no watch is live. Thread-safe: changes run on the loop.
 */
final class LocalRegistry {
    final Listeners listeners;
    final Changes changes;
    private final RegistryWatcher watcher;
    private final Supervisor loop;
    private final Failover failover;
    private final boolean watches;
    private final RegistryCache cache;
    private final Poller poller;
    private final @Nullable PeriodicSnapshot snapshots;

    LocalRegistry(
            ServerList servers,
            Supervisor loop,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events) {
        ClientSettings.LookUp lookUp = settings.lookUp();
        this.loop = loop;
        failover = new Failover(servers, environment.transport(), loop, events, this::serverAnswers);
        Executor callbacks = task -> environment.callbacks().execute(() -> loop.run(task));
        // Lambdas, because the cache is created later. They run only after this constructor.
        listeners = new Listeners(callbacks, () -> known().directory(), events);
        changes = new Changes(loop, callbacks, () -> known().directory(), events);
        cache = new RegistryCache(
                new InstanceIndex.Selection(lookUp.onlyUp(), settings.zone()),
                lookUp.distrust(),
                loop.nanos(),
                events,
                (before, after) -> {
                    listeners.changed(before, after);
                    changes.changed(before, after);
                });
        poller = new Poller(cache, failover, loop, settings, environment, events);
        watcher = new RegistryWatcher(cache, servers, poller, loop, settings.calls(), environment, events);
        watches = lookUp.watch();
        Path file = lookUp.snapshot();
        snapshots = file == null
                ? null
                : new PeriodicSnapshot(new DiskSnapshot(file, lookUp.maxBodyBytes()), cache, environment, events);
    }

    /** Loads the snapshot file, if there is one, and schedules its writes. Blocks, and must run before any task. */
    void restore() {
        if (snapshots != null) {
            snapshots.restore();
            snapshots.start();
        }
    }

    /** Starts to read from servers. Completes when the registry is known, from disk or from a server. */
    CompletableFuture<Void> start() {
        loop.execute(watches ? watcher::start : poller::resume);
        return cache.loaded();
    }

    /** Goes on after a task threw. Confined to the loop. */
    void restart() {
        poller.restart();
        watcher.restart();
        listeners.restart();
        changes.restart();
    }

    RegistryCache.Known known() {
        return cache.known();
    }

    boolean isWatching() {
        return watcher.isLive();
    }

    /** Names each server, and why it failed last. */
    String causes() {
        return failover.causes();
    }

    void serverAnswers(ServerAddress server) {
        loop.execute(() -> watcher.serverAnswers(server));
    }

    void serversChanged() {
        loop.execute(() -> {
            poller.serversChanged();
            watcher.serversChanged();
        });
    }

    /** Polls now, unless a watch has sent everything anyway. */
    CompletableFuture<Void> refresh() {
        return loop.call(() -> watcher.isLive() ? CompletableFuture.completedFuture(null) : poller.refresh());
    }

    /** Completes when the snapshot is written, or writing has failed. */
    CompletableFuture<Void> stop() {
        return loop.call(() -> {
            poller.stop();
            changes.close();
            watcher.stop();
            return snapshots == null ? CompletableFuture.completedFuture(null) : snapshots.stop();
        });
    }
}
