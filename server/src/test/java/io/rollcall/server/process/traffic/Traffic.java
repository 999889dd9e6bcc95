package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Ephemeral clients that behave like Eureka's. Each renews at one server of its list, uses the next after a 5xx or
 * without an answer, and registers again after a 404. Each unexpected or missing answer of a server that
 * the test has not stopped is an error.
 */
public final class Traffic implements AutoCloseable {
    /** The time-out after which a client leaves a suspended server. */
    private static final Duration FAILOVER = Duration.ofSeconds(2);

    private static final Duration STEADY_LEASE = Duration.ofSeconds(20);
    private static final Duration BETWEEN_VISITS = Duration.ofMillis(500);

    /** Makes ids unique, because several tests may share servers. */
    private static final AtomicInteger SERIAL = new AtomicInteger();

    private final BackgroundTasks tasks = new BackgroundTasks(16);
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Queue<Duration> renewals = new ConcurrentLinkedQueue<>();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicInteger moves = new AtomicInteger();
    private volatile Duration failover = FAILOVER;

    private final class Client {
        private final String id;
        private FleetInstance instance;
        private final List<? extends ShowsInstances> servers;
        private int at;
        private volatile boolean isRegistered;
        /** By {@link System#nanoTime}. */
        private volatile long renewedAt;

        Client(FleetInstance instance, List<? extends ShowsInstances> servers, int at) {
            this.id = instance.id();
            this.instance = instance;
            this.servers = servers;
            this.at = at;
        }

        /** Returns whether a server has renewed or registered the instance. */
        synchronized boolean act() {
            for (int tries = 0; tries < servers.size(); tries++) {
                if (isRegistered ? renew() : register()) {
                    renewedAt = System.nanoTime();
                    return true;
                }
                moves.incrementAndGet();
                at = (at + 1) % servers.size();
            }
            return false;
        }

        private boolean renew() {
            HttpAnswer answer = ask("PUT", instance.renewal(), "");
            if (answer.isGood()) {
                renewals.add(answer.took());
            }
            return answer.isGood() || (answer.status() == 404 && register());
        }

        synchronized boolean register() {
            boolean isAccepted =
                    ask("POST", "/eureka/apps/FLEET", instance.json()).isGood();
            if (isAccepted) {
                isRegistered = true;
                registrations.incrementAndGet();
            }
            return isAccepted;
        }

        private HttpAnswer ask(String method, String path, String body) {
            ShowsInstances server = servers.get(at);
            int turn = server.turn();
            HttpAnswer answer = server.trySend(method, path, body, failover);
            if (answer.status() == 0 && answer.took().compareTo(failover) >= 0 && isStill(turn, server)) {
                // The server runs, but the machine is busy.
                answer = server.trySend(method, path, body, ShowsInstances.PATIENCE);
            }
            boolean isRefusal = answer.status() / 100 == 4 && answer.status() != 404;
            if (isRefusal || (!answer.isGood() && isStill(turn, server))) {
                errors.add(method + " " + path + " at " + server + ": " + answer);
            }
            return answer;
        }
    }

    private static boolean isStill(int turn, ShowsInstances server) {
        return turn != 0 && turn == server.turn();
    }

    /** Registers clients that are spread over the servers and renew every second. Waits until all servers list them. */
    public static Traffic of(int count, Duration lease, List<? extends ShowsInstances> servers) {
        Traffic traffic = new Traffic().add(count, unique(lease), Duration.ofSeconds(1), servers, servers.size());
        servers.forEach(server -> server.awaitListed(traffic.ids()));
        return traffic;
    }

    /** Like {@link #of}, with visitors at each server. */
    public static Traffic steady(int count, List<? extends ShowsInstances> servers) {
        return of(count, STEADY_LEASE, servers).withVisitors(servers);
    }

    /** Adds visitors that register, read, renew and cancel. */
    public Traffic withVisitors(List<? extends ShowsInstances> servers) {
        servers.forEach(server -> tasks.pausing(BETWEEN_VISITS, () -> visit(server)));
        return this;
    }

    /** Returns instances whose ids no other test uses. */
    public static IntFunction<FleetInstance> unique(Duration lease) {
        return _ -> FleetInstance.of("live-" + SERIAL.incrementAndGet(), lease);
    }

    /**
     * Registers more clients, and starts to renew them.
     *
     * @param instance creates the instance of each client from its index
     * @param first the clients begin at this number of servers, from the start of the list
     */
    public Traffic add(
            int count,
            IntFunction<FleetInstance> instance,
            Duration interval,
            List<? extends ShowsInstances> servers,
            int first) {
        for (int i = 0; i < count; i++) {
            Client client = new Client(instance.apply(i), List.copyOf(servers), i % first);
            if (!client.act()) {
                Eventually.until("the registration of " + client.id, client::act);
            }
            clients.add(client);
            // Spreads the renewals over the interval, as in a real fleet.
            tasks.every(interval, interval.multipliedBy(i).dividedBy(count), client::act);
        }
        return this;
    }

    /** Lets the clients wait this long for a suspended server. */
    public Traffic patient(Duration timeout) {
        failover = timeout;
        return this;
    }

    private void visit(ShowsInstances server) {
        int turn = server.turn();
        FleetInstance guest = FleetInstance.of("guest-" + SERIAL.incrementAndGet(), STEADY_LEASE);
        record Step(String method, String path, String body, int expected) {}
        for (Step step : List.of(
                new Step("POST", "/eureka/apps/FLEET", guest.json(), 204),
                new Step("GET", guest.path(), "", 200),
                new Step("PUT", guest.renewal(), "", 200),
                new Step("DELETE", guest.path(), "", 200),
                new Step("GET", guest.path(), "", 404))) {
            if (!isStill(turn, server)) {
                return;
            }
            HttpAnswer answer = server.trySend(step.method, step.path, step.body, ShowsInstances.PATIENCE);
            if (answer.status() != step.expected && isStill(turn, server)) {
                errors.add(step.method + " " + step.path + " at " + server + ": " + answer);
            }
        }
    }

    /** Registers a client again with other metadata, and returns whether its server accepted that. */
    public boolean restate(int index) {
        Client client = clients.get(index);
        synchronized (client) {
            client.instance = client.instance.changed("after " + client.instance.dirty());
            return client.register();
        }
    }

    /** Notes that all servers are down. They lose all ephemeral instances, so each client must register again. */
    public void allIsForgotten() {
        for (Client client : clients) {
            synchronized (client) {
                client.isRegistered = false;
            }
        }
    }

    public Set<String> ids() {
        return new TreeSet<>(clients.stream().map(client -> client.id).toList());
    }

    /** Returns the number of registrations: one for each client at its start, and one after each 404. */
    public int registrations() {
        return registrations.get();
    }

    /** Returns how often a client went on to another server. */
    public int moves() {
        return moves.get();
    }

    /** Waits for this number of further renewals, and returns their durations in ascending order. */
    public List<Duration> nextRenewals(int count) {
        renewals.clear();
        Eventually.until(count + " renewals", () -> renewals.size() >= count);
        return renewals.stream().limit(count).sorted().toList();
    }

    /** Lets the clients renew for this time, and waits until each has renewed after it. */
    public void renewFor(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Eventually.until("renewals of all clients", () -> allRenewedAfter(end));
    }

    private boolean allRenewedAfter(long nanos) {
        return clients.stream().allMatch(client -> client.renewedAt - nanos > 0);
    }

    /** Waits until each client has renewed again, and fails with the output of the servers if there was an error. */
    public void assertNoErrors(Supplier<String> output) {
        long now = System.nanoTime();
        Eventually.until("renewals of all clients", () -> allRenewedAfter(now) || !errors.isEmpty());
        assertThat(errors)
                .withFailMessage(() -> String.join("\n", errors) + "\n" + output.get())
                .isEmpty();
    }

    @Override
    public void close() {
        tasks.close();
    }
}
