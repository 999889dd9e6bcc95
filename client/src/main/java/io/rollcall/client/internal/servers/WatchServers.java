package io.rollcall.client.internal.servers;

import io.rollcall.client.Backoff;
import io.rollcall.client.ServerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the server to watch in the order of {@link ServerList}. It avoids a server without a watch endpoint for long,
 * and one whose watches fail for a growing time. Confined to the loop.
 */
public final class WatchServers {
    /** How often a server without a watch endpoint is tried again. */
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(5);

    /** Earliest repetition of that if the server may have been replaced. */
    private static final Duration MIN_RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final ServerList servers;
    private final Backoff retry;
    private final RandomGenerator random;
    private final Map<ServerAddress, Block> blocks = new HashMap<>();
    private final Set<ServerAddress> served = new HashSet<>();

    /** The servers that have failed since a watch last became live, in that order. */
    private final List<ServerAddress> tried = new ArrayList<>();

    /** @param failures consecutive failures; 0 if the server has no watch endpoint */
    private record Block(int failures, long sinceNanos, long untilNanos) {}

    public WatchServers(ServerList servers, Backoff retry, RandomGenerator random) {
        this.servers = servers;
        this.retry = retry;
        this.random = random;
    }

    public @Nullable ServerAddress best(long nowNanos) {
        return available(nowNanos).findFirst().orElse(null);
    }

    /**
     * Returns the server for a new watch, or null if the client currently avoids all servers. Untried servers come
     * first. Otherwise the client could alternate between two silent servers, because the backoff of one ends while it
     * waits for the other.
     *
     * @param watched the server of the live watch, if any; it comes first unless it has failed
     */
    public @Nullable ServerAddress next(@Nullable ServerAddress watched, long nowNanos) {
        return available(nowNanos)
                .min(Comparator.<ServerAddress>comparingInt(tried::indexOf)
                        .thenComparing(server -> !server.equals(watched)))
                .orElse(null);
    }

    private Stream<ServerAddress> available(long nowNanos) {
        return servers.inOrder(nowNanos).stream().filter(server -> {
            Block block = blocks.get(server);
            return block == null || block.untilNanos - nowNanos <= 0;
        });
    }

    /** Records that a watch has become live. */
    public void found(ServerAddress server) {
        tried.clear();
        served.add(server);
    }

    /** Whether a watch at this server has been live. */
    public boolean hasServed(ServerAddress server) {
        return served.contains(server);
    }

    /** Time until the next server may be tried, if none may be tried now. */
    public Duration untilNext(long nowNanos) {
        long soonest = blocks.values().stream()
                .mapToLong(block -> block.untilNanos - nowNanos)
                .min()
                .orElse(0);
        return Duration.ofNanos(Math.max(0, soonest));
    }

    public void unsupported(ServerAddress server, long nowNanos) {
        long interval = RECHECK_INTERVAL.toNanos();
        long wait = interval - random.nextLong(interval / 10 + 1);
        blocks.put(server, new Block(0, nowNanos, nowNanos + wait));
    }

    /** Returns the number of consecutive failures. The server may have requested a delay {@code atLeast}. */
    public int failed(OpenWatch watch, Duration atLeast, long nowNanos) {
        ServerAddress server = watch.server();
        tried.remove(server);
        tried.add(server);
        Block before = blocks.get(server);
        int failures = before == null || watch.isStable() ? 1 : before.failures + 1;
        long requested = Math.min(atLeast.toNanos(), RECHECK_INTERVAL.toNanos());
        long wait = Math.max(Delays.after(retry, failures, random).toNanos(), requested);
        blocks.put(server, new Block(failures, nowNanos, nowNanos + wait));
        return failures;
    }

    /** Makes all requests avoid a server that has not answered a watch. */
    public void silent(ServerAddress server, long nowNanos) {
        servers.failed(server, nowNanos);
    }

    /** Makes requests follow a watch to its new server, because a node that stops may still accept them for a moment. */
    public void replaced(ServerAddress lost, ServerAddress next, long nowNanos) {
        if (!lost.equals(next) && servers.all().contains(lost)) {
            servers.failed(lost, nowNanos);
        }
    }

    public void stable(ServerAddress server) {
        blocks.remove(server);
    }

    public void moved(ServerAddress from, ServerAddress to) {
        blocks.remove(to);
        servers.moved(from, to);
    }

    public boolean isOnDetour() {
        return servers.isOnDetour();
    }

    public void clear() {
        blocks.clear();
        served.clear();
        tried.clear();
    }

    /** Records that a server may have been replaced. Returns whether it should be tried now. */
    public boolean mayHaveChanged(ServerAddress server, long nowNanos) {
        Block block = blocks.get(server);
        return block != null
                && block.failures == 0
                && nowNanos - block.sinceNanos >= MIN_RECHECK_INTERVAL.toNanos()
                && blocks.remove(server, block);
    }
}
