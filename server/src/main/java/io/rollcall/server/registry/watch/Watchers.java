package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.NoRoomException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The watchers of this node, by filter and format, and by slot for {@link KeepAlive}. Confined to the hub's loop. */
final class Watchers {
    private static final Logger log = LoggerFactory.getLogger(Watchers.class);

    private final WatcherAdmission admission;
    private final Map<String, WatcherGroup> groups = new LinkedHashMap<>();
    private final Map<Namespace, GroupIndex> indexes = new LinkedHashMap<>();
    private final List<Set<Watcher>> slots = new ArrayList<>();
    private final AtomicInteger polls = new AtomicInteger();
    private final Set<Watcher> streams = ConcurrentHashMap.newKeySet();
    private final Set<Watcher> relays = new LinkedHashSet<>();
    private int added;

    Watchers(WatcherAdmission admission) {
        this.admission = admission;
        for (int slot = 0; slot < KeepAlive.SLOTS; slot++) {
            slots.add(new LinkedHashSet<>());
        }
    }

    void add(Watcher watcher) {
        watcher.group = groups.computeIfAbsent(watcher.group.name, _ -> {
            indexes.computeIfAbsent(watcher.group.filter.namespace(), first -> new GroupIndex())
                    .add(watcher.group);
            return watcher.group;
        });
        watcher.group.watchers.add(watcher);
        slots.get(added++ % KeepAlive.SLOTS).add(watcher);
        if (!watcher.request.relayDelay().isZero()) {
            relays.add(watcher);
        }
        if (watcher.request.isPoll()) {
            polls.incrementAndGet();
        } else {
            streams.add(watcher);
        }
    }

    /** Idempotent. */
    void remove(Watcher watcher) {
        if (watcher.isGone()) {
            return;
        }
        watcher.leave();
        streams.remove(watcher);
        relays.remove(watcher);
        slots.forEach(slot -> slot.remove(watcher));
        if (watcher.group.watchers.remove(watcher)) {
            if (watcher.group.watchers.isEmpty()) {
                remove(watcher.group);
            }
            if (watcher.request.isPoll()) {
                polls.decrementAndGet();
            }
        }
        admission.release(watcher.request.address());
    }

    private void remove(WatcherGroup group) {
        groups.remove(group.name);
        group.dropSnapshot();
        indexes.computeIfPresent(group.filter.namespace(), (namespace, index) -> {
            index.remove(group);
            return index.isEmpty() ? null : index;
        });
    }

    void disconnect(Watcher watcher) {
        watcher.connection.abort();
        remove(watcher);
    }

    /**
     * Runs a task that sends to watchers. After a failure it is unknown what they received, so they are disconnected.
     * They reconnect with their tokens.
     */
    void runOrDisconnect(Collection<Watcher> receivers, Runnable task) {
        runOrDisconnect(() -> receivers, task);
    }

    private void runOrDisconnect(Supplier<Collection<Watcher>> receivers, Runnable task) {
        try {
            task.run();
        } catch (NoRoomException revoked) {
            List.copyOf(receivers.get()).forEach(this::disconnect);
        } catch (RuntimeException | Error failure) {
            log.error(
                    "disconnected {} watchers, which resume by themselves, on a fault of this server; please report it",
                    receivers.get().size(),
                    failure);
            List.copyOf(receivers.get()).forEach(this::disconnect);
        }
    }

    void runOrDisconnectAll(Runnable task) {
        runOrDisconnect(this::all, task);
    }

    /** The requests of the watchers that are no long polls. Thread-safe. */
    Stream<WatchRequest> streams() {
        return streams.stream().map(watcher -> watcher.request);
    }

    /** The watchers that pass changes on to pollers. */
    List<Watcher> relays() {
        return List.copyOf(relays);
    }

    /** The number of long polls. Thread-safe. */
    int polls() {
        return polls.get();
    }

    Map<Namespace, GroupIndex> byNamespace() {
        return new LinkedHashMap<>(indexes);
    }

    List<WatcherGroup> groups() {
        return List.copyOf(groups.values());
    }

    List<Watcher> inSlot(int slot) {
        return List.copyOf(slots.get(slot));
    }

    Set<Watcher> all() {
        Set<Watcher> all = new LinkedHashSet<>();
        slots.forEach(all::addAll);
        return all;
    }
}
