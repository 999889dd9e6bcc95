package io.rollcall.server.registry.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListKeeperTest {
    /** A loop whose clock moves only when the test or the disk says so. */
    private static final class Steps implements Loop {
        long nanos;
        Duration lastDelay = Duration.ZERO;
        Runnable lastTask = () -> {};

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Loop.Timer after(Duration delay, Runnable task) {
            lastDelay = delay;
            lastTask = task;
            return () -> {};
        }
    }

    @Test
    void a_slow_write_delays_only_the_changes_just_after_it_and_the_first_write_delays_none(@TempDir Path folder) {
        Steps loop = new Steps();
        InstantSource slowDisk = () -> {
            loop.nanos += Duration.ofSeconds(2).toNanos();
            return LocalNode.START;
        };
        Config config = Config.of(Map.of("data-dir", folder.toString()));
        try (LocalNode node = new LocalNode()) {
            new ListKeeper(
                            new ListFile(config, slowDisk),
                            new ListFile.Address(1, false),
                            config,
                            node.node.core().replica().lastList(),
                            new RestartGrace(config, loop::nanos),
                            loop,
                            new UnsavedFiles())
                    .start();

            List<Long> delayMillis = new ArrayList<>();
            for (int quietSeconds : List.of(0, 3, 10)) {
                loop.nanos += Duration.ofSeconds(quietSeconds).toNanos();
                node.register("SHOP", "after-" + quietSeconds);
                delayMillis.add(loop.lastDelay.toMillis());
                loop.lastTask.run();
            }
            assertThat(delayMillis).containsExactly(500L, 7_000L, 500L);
        }
    }
}
