package io.rollcall.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DiskWatch watch = new DiskWatch(Path.of("data"), 0, path -> 1, nanos::get);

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
