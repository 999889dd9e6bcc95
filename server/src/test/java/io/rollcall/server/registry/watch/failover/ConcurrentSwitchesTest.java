package io.rollcall.server.registry.watch.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.watch.WatchFilter;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.random.Repetitions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real threads switch the sources and change instances, while watchers join, stall and resume. */
@Tag("system")
class ConcurrentSwitchesTest {
    private static final int APPLICATIONS = 30;
    private static final int BURSTS = Repetitions.of(40);
    private static final List<WatchFilter> FILTERS =
            List.of(WatchFilter.ALL, TwoRegions.ONE_APPLICATION, TwoRegions.FOLLOWER, allOf("west"), allOf("dev"));

    private final ThreadLoop loop = new ThreadLoop("watches");
    private final ExecutorService threads = Executors.newFixedThreadPool(3);
    private final TwoRegions node = new TwoRegions(
            loop,
            InstantSource.fixed(Instant.ofEpochSecond(1_800_000_000)),
            "public=west; dev=public west",
            APPLICATIONS);
    private final List<ListCopy> watchers = new ArrayList<>();

    private static WatchFilter allOf(String namespace) {
        return new WatchFilter(new Namespace(namespace), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        loop.close();
    }

    @Test
    void each_watcher_ends_with_the_list_of_the_node_after_one_snapshot() {
        SplittableRandom seeds = new SplittableRandom(Repetitions.firstSeed());
        for (int burst = 0; burst < BURSTS; burst++) {
            watchers.add(node.watch(FILTERS.get(burst % FILTERS.size()), burst % 3 == 2));
            CompletableFuture.allOf(
                            repeat(6, seeds.split(), this::switchSources),
                            // Every other burst changes no instance, because such a change could hide that a watcher
                            // has missed a switch of sources.
                            repeat(burst % 2 * 10, seeds.split(), this::changeInstance),
                            repeat(20, seeds.split(), this::disturbWatcher))
                    .join();

            watchers.forEach(ListCopy::read);
            Eventually.asserted(() -> watchers.forEach(watcher -> assertThat(watcher.statusById())
                    .as("%s", watcher.filter)
                    .isEqualTo(node.statusById(watcher.filter))));
        }
        // Check only the watchers of the whole list. A watcher of named applications gets a new snapshot when it
        // reconnects, if they have changed.
        assertThat(watchers)
                .filteredOn(watcher -> watcher.filter.interest() == null)
                .map(ListCopy::snapshots)
                .containsOnly(1);
    }

    private CompletableFuture<Void> repeat(int times, RandomGenerator random, Consumer<RandomGenerator> action) {
        return CompletableFuture.runAsync(
                () -> {
                    for (int i = 0; i < times; i++) {
                        action.accept(random);
                        // Wait for the hub's loop, so that its rounds interleave with the actions.
                        CompletableFuture.runAsync(() -> {}, loop::execute).join();
                    }
                },
                threads);
    }

    private void switchSources(RandomGenerator random) {
        if (random.nextInt(4) == 0) {
            node.west.setStale(random.nextInt(3) == 0);
        } else {
            node.hold(random.nextInt(3) * APPLICATIONS / 2);
        }
    }

    private void changeInstance(RandomGenerator random) {
        InstanceStatus status = random.nextInt(3) == 0 ? InstanceStatus.DOWN : InstanceStatus.UP;
        switch (random.nextInt(3)) {
            case 0 -> node.register(random.nextInt(4), status);
            case 1 -> node.copy(random.nextInt(4), status);
            default -> node.core.publisher().expireChanges();
        }
    }

    private void disturbWatcher(RandomGenerator random) {
        ListCopy watcher = watchers.get(random.nextInt(watchers.size()));
        switch (random.nextInt(4)) {
            case 0 -> watcher.stall();
            case 1 -> watcher.read();
            default -> watcher.connect();
        }
    }
}
