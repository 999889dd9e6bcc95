package io.rollcall.client.internal.servers;

import io.rollcall.client.Backoff;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a server whose list is more up to date (see {@link Standing}), while the client keeps its current watch.
 * Each attempt requests a watch that only such a server accepts. The client then keeps the accepted stream instead of
 * reconnecting, so the search also works through a load balancer. Confined to the loop.
 */
public final class ServerSearch {

    /** How long the search waits for a server's answer before it also asks the next server. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** The pause before each round. It grows to limit the load, because all clients search while Raft has no leader. */
    private static final Backoff PAUSE = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1));

    private final ServerList servers;
    private final ClientEnvironment environment;
    private final Supervisor loop;
    private final Duration snapshotLimit;
    private final Consumer<OpenWatch> whenFound;
    private final Map<ServerAddress, OpenWatch> attempts = new LinkedHashMap<>();
    private Loop.Timer timer = () -> {};

    private record Round(
            Iterator<ServerAddress> rest,
            Standing than,
            @Nullable Interest interest,
            Runnable afterwards) {}

    /** @param whenFound takes over a watch that has just opened */
    public ServerSearch(
            ServerList servers,
            ClientEnvironment environment,
            Supervisor loop,
            Duration snapshotLimit,
            Consumer<OpenWatch> whenFound) {
        this.servers = servers;
        this.environment = environment;
        this.loop = loop;
        this.snapshotLimit = snapshotLimit;
        this.whenFound = whenFound;
    }

    /**
     * Searches until it finds a better server than the watched one. The watched URL is asked too, but last, because it
     * may lead to a load balancer.
     */
    public void leave(ServerAddress watched, Standing standing, @Nullable Interest interest) {
        stop();
        schedule(1, watched, standing, interest);
    }

    private void schedule(int round, ServerAddress watched, Standing standing, @Nullable Interest interest) {
        timer = loop.after(Delays.after(PAUSE, round, environment.random()), () -> {
            Iterator<ServerAddress> order = servers.inOrder(loop.nanos()).stream()
                    .sorted(Comparator.comparing(watched::equals))
                    .iterator();
            askNext(new Round(order, standing, interest, () -> schedule(round + 1, watched, standing, interest)));
        });
    }

    /**
     * Checks once whether the client can return to a server that it prefers to the watched one. That server must be up
     * to date.
     */
    public void returnFrom(ServerAddress watched, @Nullable Interest interest) {
        stop();
        askNext(new Round(
                servers.all().stream()
                        .takeWhile(server -> !server.equals(watched))
                        .iterator(),
                Standing.OLD_ENTRIES,
                interest,
                () -> {}));
    }

    private void askNext(Round round) {
        timer.cancel();
        while (round.rest.hasNext()) {
            ServerAddress server = round.rest.next();
            if (!attempts.containsKey(server)) {
                OpenWatch attempt =
                        new OpenWatch(server, loop, snapshotLimit, (from, signal) -> answered(round, from, signal));
                attempts.put(server, attempt);
                timer = loop.after(PATIENCE, () -> askNext(round));
                attempt.connectIfBetter(environment.transport(), round.than, round.interest);
                return;
            }
        }
        round.afterwards.run();
    }

    private void answered(Round round, OpenWatch attempt, WatchSignal signal) {
        attempts.remove(attempt.server());
        if (signal instanceof WatchSignal.Opened) {
            stop();
            whenFound.accept(attempt);
            return;
        }
        attempt.close();
        if (round.rest.hasNext()) {
            askNext(round);
        }
    }

    public void stop() {
        timer.cancel();
        attempts.values().forEach(OpenWatch::close);
        attempts.clear();
    }
}
