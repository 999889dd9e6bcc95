package io.rollcall.client;

import io.rollcall.client.internal.Callbacks;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.directory.Listeners;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.servers.ServerList;
import io.rollcall.client.internal.settings.LookUpSettings;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.model.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client's copy of the registry. It is loaded from a snapshot file at the start, and kept fresh by watching a
 * server, or by polling while no watch is live. Thread-safe: changes run on the loop.
 */
final class LocalRegistry {
    final Changes changes;
    private final Callbacks callbacks;
    private final Listeners listeners;
    private final Demand demand;
    private final Following following;
    private final Supervisor loop;
    private final Failover failover;

    private final RegistryCache cache;
    private final Poller poller;
    private final @Nullable PeriodicSnapshot snapshots;

    LocalRegistry(
            ServerList servers,
            Supervisor loop,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events,
            Runnable whenMoved) {
        LookUpSettings lookUp = settings.lookUp();
        this.loop = loop;
        failover = new Failover(servers, environment.transport(), loop, events, this::serverAnswers);
        callbacks = new Callbacks(loop, environment.callbacks(), this::hasBacklog);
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
        demand = new Demand(lookUp, loop, this::following);
        poller = new Poller(cache, demand, failover, loop, settings, environment, events);
        following = new Following(
                cache, demand, servers, poller, loop, settings, environment, events, whenMoved, callbacks);

        Path file = lookUp.snapshot();
        snapshots = file == null
                ? null
                : new PeriodicSnapshot(
                        new DiskSnapshot(file, lookUp.maxBodyBytes()), cache, demand, environment, events);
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
        loop.execute(following::start);
        return cache.loaded();
    }

    /** Goes on after a task threw. Confined to the loop. */
    void restart() {
        poller.restart();
        following.restart();
        demand.restart();
        callbacks.restart();
        listeners.restart();
        changes.restart();
    }

    RegistryCache.Known known() {
        return cache.known();
    }

    /** The directory for a look-up of a name. The first look-up on demand waits for it. */
    Directory having(String name) {
        demand.await(follow(name), name);
        return known().directory();
    }

    /** Completes when a look-up of the name would not wait. */
    CompletableFuture<Void> follow(String name) {
        return demand.lookUp(name, known());
    }

    Subscription listen(String application, Consumer<List<Instance>> listener) {
        return listeners.add(application, listener, follow(application));
    }

    NavigableSet<String> names() {
        demand.await(demand.allNames(), Demand.ALL);
        return known().directory().registryNames();
    }

    CompletableFuture<NavigableSet<String>> namesLater() {
        return demand.allNames().thenApply(loaded -> known().directory().registryNames());
    }

    private boolean hasBacklog() {
        return changes.isDelivering();
    }

    private Following following() {
        return following;
    }

    boolean isWatching() {
        return following.isLive();
    }

    /** Names each server, and why it failed last. */
    String causes() {
        return failover.causes();
    }

    List<String> failures() {
        // A watch can resume without a successful poll, which would clear the failures.
        return isWatching() ? List.of() : failover.failures();
    }

    void serverAnswers(ServerAddress server) {
        loop.execute(() -> following.serverAnswers(server));
    }

    void serversChanged() {
        loop.execute(() -> {
            poller.serversChanged();
            following.serversChanged();
        });
    }

    /** Polls now, unless a watch has sent everything anyway. */
    CompletableFuture<Void> refresh() {
        return loop.call(() -> following.isComplete() ? CompletableFuture.completedFuture(null) : poller.refresh());
    }

    /** Completes when the snapshot is written, or writing has failed. */
    CompletableFuture<Void> stop() {
        demand.stop();
        return loop.call(() -> {
            poller.stop();
            changes.close();
            following.stop();
            return snapshots == null ? CompletableFuture.completedFuture(null) : snapshots.stop();
        });
    }
}
