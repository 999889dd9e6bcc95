package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.loop.Loop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task that throws in virtual time fails its test. */
class VirtualTimeTest {
    private final RuntimeException planted = new IllegalStateException("planted");

    private void fail() {
        throw planted;
    }

    @Test
    void the_clock_stops_at_a_failed_timer_and_throws_its_failure_once() {
        VirtualTime time = new VirtualTime();
        try (VirtualTime.VirtualLoop loop = time.loop("faulty")) {
            loop.after(Duration.ofSeconds(1), this::fail);

            assertThatThrownBy(() -> time.pass(Duration.ofSeconds(5)))
                    .hasMessageContaining("faulty")
                    .hasCause(planted);

            assertThat(time.instant()).isEqualTo(VirtualTime.START.plusSeconds(1));
            time.pass(Duration.ofSeconds(5));
        }
    }

    @Test
    void a_wait_for_an_assertion_throws_the_failure_of_a_pool() {
        try (LocalNode node = new LocalNode()) {
            node.node.environment().threads("faulty-io", 1).execute(this::fail);

            assertThatThrownBy(() -> node.time.passUntilAsserted(() -> {})).hasCause(planted);
        }
    }

    @Test
    void a_cluster_closes_all_nodes_and_throws_a_failure_after_the_last_move_of_the_clock(@TempDir Path folder) {
        VirtualCluster cluster = new VirtualCluster(folder, 2).start();
        Loop loop = cluster.node("a").node.environment().loop("faulty");
        CompletableFuture<Boolean> hasRun = new CompletableFuture<>();
        loop.execute(this::fail);
        loop.execute(() -> hasRun.complete(true));
        hasRun.join();

        assertThatThrownBy(cluster::close).hasMessageContaining("planted");

        assertThat(cluster.nodes()).isEmpty();
    }
}
