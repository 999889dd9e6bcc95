package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that register, renew and read without a pause. While a node restarts, its clients use the next one. A refusal, an
 * incomplete list, and a request that no node answers are errors.
 */
public final class SteadyClients implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(90);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final BackgroundTasks tasks = new BackgroundTasks(8);
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private final Set<String> ids = new ConcurrentSkipListSet<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();

    /** Registers the clients, spread over the nodes, and starts them. */
    public SteadyClients(int count, List<? extends ShowsInstances> nodes) {
        for (int i = 0; i < count; i++) {
            Client client = new Client(FleetInstance.of("steady-" + i, LEASE), nodes, i % nodes.size());
            Eventually.until(() -> client.instance.register(nodes.get(client.at)) == 204);
            clients.add(client);
        }
        for (ShowsInstances node : nodes) {
            Eventually.until(
                    "all clients at " + node,
                    () -> node.instances().map(Set::size).equals(Optional.of(count)));
        }
        clients.forEach(client -> ids.add(client.instance.id()));
        for (int i = 0; i < count; i++) {
            tasks.every(INTERVAL, INTERVAL.multipliedBy(i).dividedBy(count), clients.get(i)::act);
        }
    }

    private final class Client {
        private final FleetInstance instance;
        private volatile List<? extends ShowsInstances> nodes;
        private int at;

        Client(FleetInstance instance, List<? extends ShowsInstances> nodes, int at) {
            this.instance = instance;
            this.nodes = nodes;
            this.at = at;
        }

        void act() {
            atSomeNode(node -> error("registration", instance.register(node)));
            atSomeNode(node -> error("renewal", instance.renew(node)));
            atSomeNode(node -> node.instances()
                    .map(shown -> {
                        Set<String> missing = new TreeSet<>(ids);
                        missing.removeAll(shown);
                        return missing.isEmpty() ? "" : "the list lacks " + missing;
                    })
                    .orElse(null));
            rounds.incrementAndGet();
        }

        private static @Nullable String error(String request, int status) {
            return status / 100 == 2 ? "" : status / 100 == 4 ? request + " answered " + status : null;
        }

        /** @param request returns "" if it succeeded, an error, or null if the client is to try the next node */
        private void atSomeNode(Function<ShowsInstances, @Nullable String> request) {
            List<? extends ShowsInstances> now = nodes;
            for (int tries = 0; tries < now.size(); tries++) {
                ShowsInstances node = now.get(at);
                String error = request.apply(node);
                if (error != null) {
                    if (!error.isEmpty()) {
                        errors.add(instance.id() + " at " + node.url() + ": " + error);
                    }
                    return;
                }
                at = (at + 1) % now.size();
            }
            errors.add(instance.id() + ": no node answers");
        }
    }

    /** From now on, the lists must have this instance too. */
    public void expect(String id) {
        ids.add(id);
    }

    /** Configures the clients one by one with other URLs. They keep their node. */
    public void move(List<? extends ShowsInstances> nodes) {
        clients.forEach(client -> client.nodes = nodes);
    }

    /** Waits until each client has renewed and read again, and fails if any request has failed. */
    public void assertNoErrors(Supplier<String> output) {
        int before = rounds.get();
        Eventually.until("all clients go on", () -> rounds.get() >= before + 2 * clients.size());
        assertThat(errors)
                .withFailMessage(() -> String.join("\n", errors) + "\n" + output.get())
                .isEmpty();
    }

    @Override
    public void close() {
        tasks.close();
    }
}
