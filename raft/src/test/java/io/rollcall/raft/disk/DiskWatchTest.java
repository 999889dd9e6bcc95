package io.rollcall.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DiskWatch watch = new DiskWatch(Path.of("data"), 0, path -> 1, nanos::get);

    @Test
    void each_check_reads_the_free_space_and_the_files_are_listed_every_ten_seconds(@TempDir Path data)
            throws IOException {
        AtomicLong free = new AtomicLong(100);
        DiskWatch real = new DiskWatch(data, 50, path -> free.get(), nanos::get);
        Files.write(data.resolve("first"), new byte[3]);
        real.check();

        Files.write(data.resolve("second"), new byte[4]);
        free.set(10);
        real.check();
        assertThat(real.disk().isNearlyFull()).isTrue();
        assertThat(real.disk().usedBytes()).isEqualTo(3);

        nanos.addAndGet(Duration.ofSeconds(10).toNanos());
        real.check();
        assertThat(real.disk().usedBytes()).isEqualTo(7);
    }

    @Test
    void a_disk_is_stalled_only_while_a_task_has_waited_for_seconds() {
        watch.timed(() -> {
            nanos.addAndGet(DiskWatch.STALL.toNanos() - 1);
            assertThat(watch.disk().isStalled()).isFalse();
            nanos.incrementAndGet();
            assertThat(watch.disk().isStalled()).isTrue();
            assertThat(watch.whyStalled()).contains("the disk of data hangs");
        });

        nanos.addAndGet(DiskWatch.STALL.toNanos());
        assertThat(watch.disk().isStalled()).isFalse();
    }
}
