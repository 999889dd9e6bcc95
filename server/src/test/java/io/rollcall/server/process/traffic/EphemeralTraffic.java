package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.HttpAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Ephemeral clients that run beside the writers of persistent entries. Some renew every second. Others register, check
 * that they are listed, and cancel. An unexpected answer from a running node is an error, and so is a missing one. If
 * the test has killed or suspended a node, the clients continue at the next node.
 */
public final class EphemeralTraffic implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(12);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration BETWEEN_VISITS = Duration.ofMillis(100);
    /** Time-out for an answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private final List<ClusterNode> nodes;
    private final BackgroundTasks tasks = new BackgroundTasks(8);
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Set<String> ids = new TreeSet<>();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicInteger visits = new AtomicInteger();
    private final AtomicInteger outages = new AtomicInteger();
    private volatile ConcurrentLinkedQueue<Long> renewalNanos = new ConcurrentLinkedQueue<>();

    /** Registers the given number of clients, spread over the nodes, and starts to renew them. */
    public EphemeralTraffic(List<ClusterNode> nodes, int count) {
        this.nodes = List.copyOf(nodes);
        for (int i = 0; i < count; i++) {
            Client client = new Client(FleetInstance.of("eph-" + i, LEASE), i % nodes.size());
            ids.add(client.instance.id());
            if (!client.ask("POST", "/eureka/apps/FLEET", client.instance.json())
                    .isGood()) {
                throw new IllegalStateException("not registered at the start: " + errors);
            }
            tasks.every(INTERVAL, INTERVAL.multipliedBy(i).dividedBy(count), client::renew);
        }
        for (ClusterNode node : nodes) {
            tasks.every(BETWEEN_VISITS, Duration.ZERO, () -> visit(node));
        }
    }

    /** A client that renews. Only its own task uses it. */
    private final class Client {
        private final FleetInstance instance;
        private int at;
        private int outages;

        Client(FleetInstance instance, int at) {
            this.instance = instance;
            this.at = at;
        }

        void renew() {
            for (int tries = 0; tries < nodes.size(); tries++) {
                int turn = nodes.get(at).turn();
                HttpAnswer answer = outages == EphemeralTraffic.this.outages.get()
                        ? ask("PUT", instance.path() + "?status=UP", "")
                        : comeBack();
                if (answer.isGood()) {
                    if (turn != 0) {
                        renewalNanos.add(answer.took().toNanos());
                    }
                    return;
                }
                at = (at + 1) % nodes.size();
            }
        }

        /** Registers again after an outage of all nodes. */
        private HttpAnswer comeBack() {
            int now = EphemeralTraffic.this.outages.get();
            HttpAnswer answer = ask("POST", "/eureka/apps/FLEET", instance.json());
            if (answer.isGood()) {
                outages = now;
            }
            return answer;
        }

        private HttpAnswer ask(String method, String path, String body) {
            return EphemeralTraffic.this.ask(nodes.get(at), method, path, body, 200, 204);
        }
    }

    /** Registers a client at a node, checks that it is listed, and cancels it. */
    private void visit(ClusterNode node) {
        if (node.turn() == 0) {
            return;
        }
        FleetInstance guest = FleetInstance.of("guest-" + node.name() + "-" + visits.incrementAndGet(), LEASE);
        ask(node, "POST", "/eureka/apps/FLEET", guest.json(), 204);
        ask(node, "GET", guest.path(), "", 200);
        ask(node, "PUT", guest.path() + "?status=UP", "", 200);
        ask(node, "DELETE", guest.path(), "", 200);
        ask(node, "GET", guest.path(), "", 404);
    }

    /** Sends a request. An unexpected answer is an error if clients could use the node the whole time. */
    private HttpAnswer ask(ClusterNode node, String method, String path, String body, Integer... expected) {
        int turn = node.turn();
        HttpAnswer answer = node.trySend(method, path, body, PATIENCE);
        requests.incrementAndGet();
        if (!List.of(expected).contains(answer.status()) && turn != 0 && turn == node.turn()) {
            errors.add(method + " " + path + " at " + node + ": " + answer);
        }
        return answer;
    }

    /** Notes that all nodes are down: they lose all ephemeral instances, so each client must register again. */
    public void allIsForgotten() {
        outages.incrementAndGet();
    }

    /** The IDs of the clients that each node must always list. */
    public Set<String> ids() {
        return ids;
    }

    /** Fails with the output of the nodes if a request had an unexpected answer. */
    public void assertNoErrors(Supplier<String> output) {
        assertThat(errors)
                .withFailMessage(() -> String.join("\n", errors) + "\n" + output.get())
                .isEmpty();
    }

    public long requests() {
        return requests.get();
    }

    /**
     * Duration of the renewals since the last call.
     *
     * @param count number of renewals
     */
    public record Renewals(int count, Duration median, Duration p99, Duration slowest) {
        @Override
        public String toString() {
            return count + " renewals, median " + micros(median) + ", p99 " + micros(p99) + ", slowest "
                    + micros(slowest);
        }

        private static String micros(Duration duration) {
            return duration.toNanos() / 1_000_000.0 + " ms";
        }
    }

    /** The figures since the last call. */
    public Renewals renewals() {
        ConcurrentLinkedQueue<Long> taken = renewalNanos;
        renewalNanos = new ConcurrentLinkedQueue<>();
        List<Long> sorted = taken.stream().sorted().toList();
        return new Renewals(sorted.size(), at(sorted, 0.5), at(sorted, 0.99), at(sorted, 1));
    }

    private static Duration at(List<Long> sorted, double share) {
        int index = (int) Math.ceil(share * sorted.size()) - 1;
        return sorted.isEmpty() ? Duration.ZERO : Duration.ofNanos(sorted.get(Math.max(0, index)));
    }

    @Override
    public void close() {
        tasks.close();
    }
}
