package io.rollcall.client.faults;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.testkit.random.Repetitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Repeats one seeded life of a client, and throws from another call of its tasks and callbacks each time. */
@Tag("system")
class ThrowingTasksTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    @ParameterizedTest(name = "pushed: {0}, on demand: {1}")
    @CsvSource({"true, false", "false, false", "true, true"})
    void the_instance_stays_listed_and_its_view_current_wherever_a_task_throws(boolean pushed, boolean onDemand) {
        for (long seed : Repetitions.seeds(1)) {
            FaultyHost healthy = new FaultyHost(0);
            live(healthy, pushed, onDemand, seed);
            assertThat(healthy.calls()).isGreaterThan(200);

            for (int call = 1; call <= healthy.calls(); call++) {
                FaultyHost host = new FaultyHost(call);
                try {
                    live(host, pushed, onDemand, seed);
                    assertThat(host.calls()).isGreaterThanOrEqualTo(call);
                } catch (AssertionError | RuntimeException failure) {
                    failure.addSuppressed(host.fault());
                    throw new AssertionError("-Dseed=" + seed + ", fault at call " + call, failure);
                }
            }
        }
    }

    private static void live(FaultyHost host, boolean pushed, boolean onDemand, long seed) {
        Random random = new Random(seed);
        ModelRegistry registry = new ModelRegistry(host, pushed);
        ClientSettings settings = (onDemand ? ClientSettings.builder().onDemand() : ClientSettings.builder())
                .server("http://a/eureka,http://b/eureka")
                .refreshInterval(Duration.ofSeconds(10))
                .instance(up("SHOP", "shop-1").withLease(new LeaseTerms(10, (int) LEASE.toSeconds())))
                .build();
        RegistryClient client = RegistryClient.start(settings, host.environment(registry, random));
        AtomicReference<List<Instance>> heard = new AtomicReference<>(List.of());
        client.listen("ORDERS", instances -> {
            heard.set(instances);
            host.count();
        });
        List<CompletionStage<?>> stages = new ArrayList<>(List.of(client.readyAsync()));
        List<Runnable> events = new ArrayList<>(List.of(
                registry::forgetLease,
                registry::failNextRequest,
                registry::breakWatches,
                () -> stages.add(client.followAsync("DB")),
                () -> client.changeServers(settings.servers()),
                () -> stages.add(client.refreshAsync()),
                () -> stages.add(client.changeMetadataAsync(Map.of("colour", "blue"))),
                () -> stages.add(client.changeStatusAsync(InstanceStatus.OUT_OF_SERVICE)),
                () -> stages.add(client.overrideStatusAsync(InstanceStatus.DOWN)),
                () -> stages.add(client.drainAsync(Duration.ofSeconds(1))),
                () -> stages.add(client.undrainAsync())));
        Collections.shuffle(events, random);

        for (Runnable event : events) {
            event.run();
            Instance current = registry.replaceOther();
            host.time.advance(LEASE);

            assertThat(registry.isRegistered()).isTrue();
            assertThat(registry.longestSilence()).isLessThan(LEASE);
            assertThat(registry.watches()).isLessThan(2);
            assertThat(client.application("ORDERS")).containsExactly(current);
            assertThat(heard.get()).containsExactly(current);
            assertThat(stages).allMatch(stage -> stage.toCompletableFuture().isDone());
        }

        CompletionStage<Void> closed = client.closeAsync();
        host.time.advance(LEASE);
        assertThat(closed.toCompletableFuture()).isDone();
        assertThat(registry.isRegistered()).isFalse();
    }
}
