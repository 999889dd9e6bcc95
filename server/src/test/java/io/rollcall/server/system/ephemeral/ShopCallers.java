package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** Callers that watch the registry, choose an instance and call it, again and again, without retries. */
final class ShopCallers implements AutoCloseable {
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(3);

    private final String app;
    private final List<Caller> callers = new ArrayList<>();
    private final BackgroundTasks tasks;
    private final List<String> failures = new CopyOnWriteArrayList<>();

    private final class Caller {
        private final RegistryClient client;
        private final AtomicLong begun = new AtomicLong();
        private final AtomicLong ended = new AtomicLong();

        Caller(RegistryClient client) {
            this.client = client;
        }

        private void run() {
            begun.incrementAndGet();
            call();
            ended.incrementAndGet();
        }

        private void call() {
            Optional<Instance> chosen = client.choose(app);
            if (chosen.isEmpty()) {
                failures.add("no instance to call");
                return;
            }
            Instance instance = chosen.get();
            try {
                HttpAnswer answer = HttpConnection.exchange(instance.port().number(), HttpConnection.get("/"));
                if (answer.status() != 204) {
                    failures.add(instance.key() + " answers " + answer);
                }
            } catch (IOException failed) {
                failures.add(instance.key() + ": " + failed);
            }
        }
    }

    /** Starts one caller for each server. Each caller uses only its own server. */
    ShopCallers(String app, List<String> servers) {
        this.app = app;
        for (String server : servers) {
            Caller caller = new Caller(
                    RegistryClient.start(ClientSettings.builder().server(server).build()));
            callers.add(caller);
            caller.client.awaitReady(Eventually.PATIENCE);
        }
        Eventually.until(
                "all callers watch and know an instance",
                () -> callers.stream()
                        .allMatch(caller -> caller.client.isWatching()
                                && caller.client.choose(app).isPresent()));
        tasks = new BackgroundTasks(callers.size());
        callers.forEach(caller -> tasks.pausing(BETWEEN_CALLS, caller::run));
    }

    /** Waits until all running calls have ended. */
    void awaitCallsUnderWay() {
        for (Caller caller : callers) {
            long begun = caller.begun.get();
            Eventually.until("a call ends", () -> caller.ended.get() >= begun);
        }
    }

    /** The number of completed calls. */
    long calls() {
        return callers.stream().mapToLong(caller -> caller.ended.get()).sum();
    }

    /** The failures so far. */
    List<String> failures() {
        return failures;
    }

    /** Waits until the callers, in the order of their servers, know these numbers of instances. */
    void awaitKnown(Integer... instances) {
        Eventually.asserted(() -> assertThat(callers)
                .extracting(caller -> caller.client.application(app).size())
                .containsExactly(instances));
    }

    @Override
    public void close() {
        try {
            tasks.close();
        } finally {
            callers.forEach(caller -> caller.client.close());
        }
    }
}
