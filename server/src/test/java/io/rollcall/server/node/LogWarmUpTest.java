package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LogWarmUpTest {
    private static final ProposeResult COMMITTED = new ProposeResult.Committed(0, 0);
    private static final Duration LONG = Duration.ofHours(1);

    private final ManualLoop loop = new ManualLoop();
    private final List<CompletableFuture<ProposeResult>> barriers = new ArrayList<>();

    private void start() {
        new LogWarmUp(loop, () -> {
                    barriers.add(new CompletableFuture<>());
                    return barriers.get(barriers.size() - 1);
                })
                .start();
        loop.advance(LogWarmUp.FIRST_DELAY);
    }

    @Test
    void it_writes_one_barrier_at_a_time_and_ends() {
        start();

        for (int i = 0; i < LogWarmUp.BARRIERS; i++) {
            loop.advance(LONG);
            assertThat(barriers).hasSize(i + 1);
            barriers.get(i).complete(COMMITTED);
        }

        assertThat(loop.waiting()).isZero();
    }

    @Test
    void it_ends_at_the_first_failure() {
        start();

        barriers.get(0).complete(new ProposeResult.Refused("the disk is full"));
        loop.advance(LONG);

        assertThat(barriers).hasSize(1);
    }
}
