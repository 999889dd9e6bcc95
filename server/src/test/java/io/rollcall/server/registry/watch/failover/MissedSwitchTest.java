package io.rollcall.server.registry.watch.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.watch.WatchFilter;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MissedSwitchTest {
    private final ManualLoop loop = new ManualLoop();
    private final TwoRegions node = new TwoRegions(loop, loop, "public=west", 3);

    static List<WatchFilter> filters() {
        return List.of(WatchFilter.ALL, TwoRegions.ONE_APPLICATION, TwoRegions.FOLLOWER);
    }

    private void settle() {
        loop.advance(Duration.ofSeconds(1));
    }

    private void assertFailedOver(ListCopy watcher, int snapshots) {
        settle();
        assertThat(watcher.statusById()).containsKey("west0").isEqualTo(node.statusById(watcher.filter));
        assertThat(watcher.snapshots()).isEqualTo(snapshots);
    }

    @ParameterizedTest
    @MethodSource("filters")
    void a_round_sends_a_switch_that_the_feed_has_not_reported_yet(WatchFilter filter) throws InterruptedException {
        ListCopy watcher = node.watch(filter, false);
        settle();

        Thread holding = new Thread(() -> node.hold(1));
        // Holding this lock keeps the change feed from reporting the switch.
        node.core.publisher().locked(() -> {
            holding.start();
            Eventually.until(() -> node.statusById(filter).containsKey("west0"));
            settle();
        });
        holding.join();

        assertFailedOver(watcher, 1);
    }

    @ParameterizedTest
    @MethodSource("filters")
    void a_stalled_watcher_gets_the_changes_of_the_rounds_that_it_missed(WatchFilter filter) {
        ListCopy watcher = node.watch(filter, false);
        settle();

        watcher.stall();
        for (int held : List.of(3, 0, 1, 2)) {
            node.hold(held);
            settle();
        }
        watcher.read();

        assertFailedOver(watcher, 1);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 2"})
    void a_lone_long_poll_gets_changes_instead_of_a_snapshot_after_a_short_pause(int minutes, int snapshots) {
        ListCopy watcher = node.watch(WatchFilter.ALL, true);
        settle();

        watcher.leave();
        settle();
        node.hold(1);
        loop.advance(Duration.ofMinutes(minutes).minusSeconds(2));
        watcher.connect();

        assertFailedOver(watcher, snapshots);
    }

    @Test
    void the_log_gives_its_heap_back_after_the_last_watcher() {
        ListCopy watcher = node.watch(WatchFilter.ALL, false);
        settle();
        node.hold(1);
        loop.advance(Duration.ofMinutes(4));
        node.core.publisher().expireChanges();
        assertThat(node.core.budget().used(Share.DELTAS)).isPositive();

        watcher.leave();
        loop.advance(Duration.ofMinutes(4));

        assertThat(node.core.budget().used(Share.DELTAS)).isZero();
    }
}
