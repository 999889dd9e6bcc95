package io.rollcall.client.service;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.STARTING;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthTest {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ManualLoop loop = new ManualLoop();
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final List<InstanceStatus> registered = new ArrayList<>();
    private BooleanSupplier health = () -> true;
    private final RegistryClient client;

    HealthTest() {
        SplittableRandom random = new SplittableRandom(1);
        RegistryTransport server = (address, request, reply) -> {
            if (request instanceof RegistryRequest.Register register) {
                registered.add(register.instance().status());
            }
            reply.accept(new RegistryReply.Accepted());
        };
        client = RegistryClient.start(
                ClientSettings.builder()
                        .server("http://a/eureka/")
                        .withoutLookUp()
                        .instance(up("SHOP", "shop-1"))
                        .health(() -> health.getAsBoolean())
                        .build(),
                new ClientEnvironment(loop, loop, random, () -> random, server, checks::add, Runnable::run, () -> {}));
    }

    @BeforeEach
    void start() {
        loop.settle();
    }

    private void finishCheck(BooleanSupplier result) {
        health = result;
        checks.remove().run();
        loop.settle();
    }

    private void nextCheck(BooleanSupplier result) {
        loop.advance(INTERVAL);
        finishCheck(result);
    }

    @Test
    void the_client_is_ready_once_the_first_result_is_registered() {
        assertThat(registered).containsExactly(STARTING);
        assertThat(client.readyAsync().toCompletableFuture()).isNotDone();

        finishCheck(() -> true);

        assertThat(registered).containsExactly(STARTING, UP);
        assertThat(client.readyAsync().toCompletableFuture()).isCompleted();
    }

    @Test
    void only_a_change_is_sent_and_an_exception_counts_as_a_failure() {
        finishCheck(() -> true);
        nextCheck(() -> true);
        nextCheck(() -> false);
        nextCheck(() -> true);
        nextCheck(() -> {
            throw new IllegalStateException("no database");
        });

        assertThat(registered).containsExactly(STARTING, UP, DOWN, UP, DOWN);
    }

    @Test
    void a_hanging_check_fails_and_neither_overlaps_nor_counts_later() {
        finishCheck(() -> true);
        loop.advance(INTERVAL.multipliedBy(4));
        assertThat(checks).hasSize(1);

        finishCheck(() -> true);
        assertThat(registered).containsExactly(STARTING, UP, DOWN);

        nextCheck(() -> true);
        assertThat(registered).endsWith(DOWN, UP);
    }

    @Test
    void a_check_does_not_end_out_of_service() {
        finishCheck(() -> true);
        var unused = client.changeStatusAsync(OUT_OF_SERVICE);
        nextCheck(() -> false);
        nextCheck(() -> true);

        assertThat(registered).last().isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void a_later_instance_starts_with_the_present_status() {
        finishCheck(() -> false);
        var unused = client.deregisterAsync();
        unused = client.registerAsync(up("SHOP", "shop-2"));
        loop.settle();

        assertThat(registered).containsExactly(STARTING, DOWN, DOWN);
    }
}
