package io.rollcall.client.internal.servers;

import io.rollcall.client.Backoff;
import io.rollcall.client.ServerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The servers in this client's order of preference: those of its own zone first. The order within a zone is random, so
 * that clients spread over the servers. A failed server is avoided for a time that grows with each consecutive failure,
 * and then returns to its place, so that recovered servers get their clients back. Confined to the loop.
 */
public final class ServerList {
    private final String zone;
    private final Backoff quarantine;
    private final RandomGenerator random;
    private final Map<ServerAddress, Quarantine> quarantines = new HashMap<>();
    private volatile List<ServerAddress> preferred;

    /**
     * The order of the servers after the client has left one whose list was outdated; null while the usual order
     * applies.
     */
    private @Nullable List<ServerAddress> detour;

    /** {@code untilNanos} is a time of the loop's clock. */
    record Quarantine(int failures, Duration time, long untilNanos) {}

    public ServerList(List<ServerAddress> servers, String zone, Backoff quarantine, RandomGenerator random) {
        this.zone = zone;
        this.quarantine = quarantine;
        this.random = random;
        this.preferred = byPreference(servers, zone, random);
    }

    /** Thread-safe. */
    List<ServerAddress> all() {
        return preferred;
    }

    public void replace(List<ServerAddress> servers) {
        preferred = byPreference(servers, zone, random);
        quarantines.keySet().retainAll(preferred);
        detour = null;
    }

    /**
     * Reorders the servers after the watch has moved: requests try the new server first and the old server last. If the
     * new server is the most preferred one, the usual order applies again.
     */
    public void moved(ServerAddress from, ServerAddress to) {
        quarantines.remove(to);
        detour = to.equals(preferred.get(0))
                ? null
                : preferred.stream()
                        .sorted(Comparator.comparingInt(server -> server.equals(to) ? -1 : server.equals(from) ? 1 : 0))
                        .toList();
    }

    /** Whether a move has changed the usual order. */
    public boolean isOnDetour() {
        return detour != null;
    }

    private static List<ServerAddress> byPreference(List<ServerAddress> servers, String zone, RandomGenerator random) {
        List<ServerAddress> order = new ArrayList<>(servers);
        for (int last = order.size() - 1; last > 0; last--) {
            Collections.swap(order, last, random.nextInt(last + 1));
        }
        // The sort is stable: it keeps the random order within a zone. Other zones keep the order of the settings.
        List<String> zones = new ArrayList<>();
        zones.add(zone);
        servers.forEach(server -> zones.add(server.zone()));
        order.sort(Comparator.comparingInt(server -> zones.indexOf(server.zone())));
        return List.copyOf(order);
    }

    /**
     * All servers, in the order in which a request should try them. Servers in quarantine come last, the one whose
     * quarantine ends soonest first: a server that has just failed is still better than none.
     */
    List<ServerAddress> inOrder(long nowNanos) {
        return (detour == null ? preferred : detour)
                .stream()
                        .sorted(Comparator.comparingLong(server -> {
                            Quarantine current = quarantines.get(server);
                            return current == null ? 0 : Math.max(0, current.untilNanos - nowNanos);
                        }))
                        .toList();
    }

    /** Records a success. Returns whether the server had failed before. */
    boolean succeeded(ServerAddress server) {
        return quarantines.remove(server) != null;
    }

    Quarantine failed(ServerAddress server, long nowNanos) {
        Quarantine before = quarantines.get(server);
        int failures = before == null ? 1 : before.failures + 1;
        Duration time = Delays.after(quarantine, failures, random);
        Quarantine next = new Quarantine(failures, time, nowNanos + time.toNanos());
        quarantines.put(server, next);
        return next;
    }
}
