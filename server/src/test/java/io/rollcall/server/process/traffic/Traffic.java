package io.rollcall.server.process.traffic;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Clients with the behaviour of Eureka's: each registers and renews at one server of its list, switches to the next
 * after a 5xx or without an answer, and registers again after a 404.
 */
public final class Traffic implements AutoCloseable {
    /** Time in which all clients start again with another list of servers. */
    private static final Duration DEPLOYMENT = Duration.ofSeconds(2);

    private final BackgroundTasks tasks = new BackgroundTasks(16);
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final Set<String> ids = new ConcurrentSkipListSet<>();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicInteger moves = new AtomicInteger();

    /** One client. Only its own task changes its state. */
    private final class Client {
        private final FleetInstance instance;
        private final List<? extends ShowsInstances> servers;
        private final Runnable end;
        private int current;

        Client(FleetInstance instance, List<? extends ShowsInstances> servers, int first, Duration delay) {
            this.instance = instance;
            this.servers = servers;
            this.current = first;
            end = tasks.every(interval(instance), delay, this::act);
        }

        private void act() {
            for (int tries = 0; tries < servers.size(); tries++) {
                ShowsInstances server = servers.get(current);
                int status = instance.renew(server);
                if (status == 404) {
                    status = instance.register(server);
                    registrations.incrementAndGet();
                }
                if (status >= 200 && status < 300) {
                    return;
                }
                moves.incrementAndGet();
                current = (current + 1) % servers.size();
            }
        }
    }

    /**
     * Starts the clients and waits until all are registered.
     *
     * @param instance creates the instance of each client from its index
     * @param servers the servers that each client knows; at first the clients are spread over the first {@code running}
     */
    public Traffic(
            int count, IntFunction<FleetInstance> instance, List<? extends ShowsInstances> servers, int running) {
        for (int i = 0; i < count; i++) {
            FleetInstance one = instance.apply(i);
            // Spread the renewals over the interval, as in a real fleet.
            begin(one, servers, i % running, interval(one).multipliedBy(i).dividedBy(count));
        }
        Eventually.until("all clients are registered", () -> registrations.get() >= count);
    }

    /** Starts clients that are spread over all servers. */
    public static Traffic of(int count, Duration lease, List<? extends ShowsInstances> servers) {
        return new Traffic(count, i -> FleetInstance.of("live-" + i, lease), servers, servers.size());
    }

    private static Duration interval(FleetInstance instance) {
        return instance.lease().dividedBy(3);
    }

    private void begin(FleetInstance instance, List<? extends ShowsInstances> servers, int first, Duration delay) {
        ids.add(instance.id());
        clients.add(new Client(instance, servers, first, delay));
    }

    /** Adds a client that knows only these servers. */
    public void add(FleetInstance instance, List<? extends ShowsInstances> servers) {
        begin(instance, servers, 0, Duration.ZERO);
    }

    /** Starts all clients again with other servers, spread over the first two. Not thread-safe. */
    public void move(List<? extends ShowsInstances> servers) {
        List<Client> before = List.copyOf(clients);
        clients.clear();
        for (int i = 0; i < before.size(); i++) {
            Client old = before.get(i);
            old.end.run();
            begin(
                    old.instance.changed("moved"),
                    servers,
                    i % Math.min(2, servers.size()),
                    DEPLOYMENT.multipliedBy(i).dividedBy(before.size()));
        }
    }

    public Set<String> ids() {
        return ids;
    }

    /** Returns the number of registrations: one for each client at its start, and one after each 404. */
    public int registrations() {
        return registrations.get();
    }

    /** Returns how often a client switched to another server. */
    public int moves() {
        return moves.get();
    }

    @Override
    public void close() {
        tasks.close();
    }
}
