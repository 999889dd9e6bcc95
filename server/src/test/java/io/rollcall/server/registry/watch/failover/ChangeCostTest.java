package io.rollcall.server.registry.watch.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.testkit.ManualLoop;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares allocated bytes instead of times, because allocations do not depend on the machine's load. */
@Tag("system")
class ChangeCostTest {
    @ParameterizedTest
    @CsvSource({"'', 0", "public=west, 0", "public=west, 50"})
    void a_change_costs_about_the_same_with_ten_times_the_applications(String fallback, int heldPercent) {
        long large = allocated(fallback, 2_000, heldPercent);

        assertThat(large).isLessThan(2 * allocated(fallback, 200, heldPercent));
    }

    private static long allocated(String fallback, int applications, int heldPercent) {
        ManualLoop loop = new ManualLoop();
        TwoRegions node = new TwoRegions(loop, loop, fallback, applications);
        node.hold(applications * heldPercent / 100);
        MissedSwitchTest.filters().forEach(filter -> node.watch(filter, false));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (InstanceStatus status : List.of(InstanceStatus.DOWN, InstanceStatus.UP)) {
                node.register(0, status);
                node.copy(0, status);
                loop.advance(Duration.ofMillis(10));
                node.core.views().withRegions(Namespace.PUBLIC, List.of(node.west.name()));
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }
}
