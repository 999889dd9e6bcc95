package io.rollcall.server.protocol.nacos.config;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.cluster.ConfigClient;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The clients that have asked for configuration in the last hour. Thread-safe.
 *
 * <p>These requests need no login. The table is therefore limited to about 150 KB. When it is full, it takes no new
 * entry, so that no client counts as new again and again.
 */
final class ConfigClients {
    /** Several applications can have one address, but one address must not fill the table. */
    static final int MOST_OF_ONE_ADDRESS = 5;

    private static final int MOST = 200;
    private static final int LONGEST_TEXT = 100;

    /** Listeners repeat their request within five minutes. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final LongSupplier nanos;

    /** In the order of the last requests, the oldest first. */
    private final Map<Client, Request> lastRequests = new LinkedHashMap<>();

    /** The data id is empty for Dubbo, which asks for several names for each interface. */
    private record Client(InetAddress address, boolean isDubbo, String dataId) {}

    private record Request(String dataId, String group, long nanos) {}

    ConfigClients(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the entry if it is new. */
    synchronized Optional<ConfigClient> saw(InetAddress address, ConfigName name) {
        long now = nanos.getAsLong();
        expire(now);
        Request request =
                new Request(Excerpt.of(name.dataId(), LONGEST_TEXT), Excerpt.of(name.group(), LONGEST_TEXT), now);
        boolean isDubbo = name.isOfDubbo();
        Client client = new Client(address, isDubbo, isDubbo ? "" : request.dataId());
        boolean isNew = lastRequests.remove(client) == null;
        if (isNew && !hasRoomFor(address)) {
            return Optional.empty();
        }
        lastRequests.put(client, request);
        return isNew ? Optional.of(document(client, request, now)) : Optional.empty();
    }

    private boolean hasRoomFor(InetAddress address) {
        return lastRequests.size() < MOST
                && lastRequests.keySet().stream()
                                .filter(known -> known.address().equals(address))
                                .count()
                        < MOST_OF_ONE_ADDRESS;
    }

    private void expire(long now) {
        var oldest = lastRequests.values().iterator();
        while (oldest.hasNext() && now - oldest.next().nanos() >= REMEMBERED.toNanos()) {
            oldest.remove();
        }
    }

    synchronized List<ConfigClient> list() {
        long now = nanos.getAsLong();
        expire(now);
        return lastRequests.entrySet().stream()
                .map(entry -> document(entry.getKey(), entry.getValue(), now))
                .toList();
    }

    private static ConfigClient document(Client client, Request request, long now) {
        return new ConfigClient(
                client.address().getHostAddress(),
                request.dataId(),
                request.group(),
                client.isDubbo(),
                Duration.ofNanos(now - request.nanos()).toMillis());
    }
}
