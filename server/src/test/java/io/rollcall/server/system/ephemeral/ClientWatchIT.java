package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Backoff;
import io.rollcall.client.ClientCounts;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollcall's client library watches three real nodes while they are killed and restarted. It continues where it was,
 * and never loses a live instance.
 */
@Tag("system")
class ClientWatchIT {
    private static final Duration LEASE = Duration.ofMinutes(1);

    private static final Duration LONGER_THAN_A_START = Duration.ofMinutes(10);
    /** Slightly longer than the time after which a client without a watch begins to poll. */
    private static final Duration LONGER_THAN_PATIENCE = Duration.ofSeconds(4);

    private static final Backoff SOON_AGAIN = new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));

    @AutoClose
    private ProxyNetwork network;

    @AutoClose
    private ProcessCluster cluster;

    @AutoClose
    private Traffic fleet;

    @AutoClose
    private RegistryClient client;

    private Losses losses;

    @BeforeEach
    void start(@TempDir Path folder) {
        network = new ProxyNetwork();
        // The nodes must restart empty, so that only the client can keep the list.
        cluster = new ProcessCluster(folder, network)
                .persistent()
                .with("sync.timeout=2m", "remember=false")
                .start();
        fleet = Traffic.of(12, LEASE, cluster.nodes);
        watch();
    }

    private void watch() {
        cluster.awaitShown(fleet.ids());
        // The first watch of a node can take longer than a client waits before it polls.
        for (RollcallProcess node : List.of(cluster.a, cluster.b)) {
            try (RegistryClient first = RegistryClient.start(
                    ClientSettings.builder().server(node.serviceUrl()).build())) {
                Eventually.until(first::isWatching);
            }
        }
        client = RegistryClient.start(ClientSettings.builder()
                .zone("near")
                .serverOfZone("near", cluster.a.serviceUrl())
                .serverOfZone("far", cluster.b.serviceUrl())
                .everyStatus()
                .retry(SOON_AGAIN)
                .quarantine(SOON_AGAIN)
                .build());
        client.awaitReady(Eventually.PATIENCE);
        Eventually.until("the fleet", () -> ids().containsAll(fleet.ids()));
        Eventually.until("the watch", client::isWatching);
        losses = new Losses();
        client.changes().subscribe(losses);
    }

    private Set<String> ids() {
        Set<String> ids = new TreeSet<>();
        client.application("FLEET").forEach(instance -> ids.add(instance.key().id()));
        return ids;
    }

    private Optional<String> number(String entry) {
        return client.directory()
                .instance(new InstanceKey(LedgerEntry.APP, entry))
                .map(shown -> shown.instance().metadata().getOrDefault("number", ""));
    }

    /** Writes a persistent entry, and waits until the client and each node that it may resume at have it. */
    private void put(String id) {
        new LedgerEntry(id, 1).awaitPut(cluster.c);
        LedgerEntry.awaitEqual(cluster.nodes);
        Eventually.until("the entry " + id, () -> number(id).isPresent());
    }

    private void cancel(String id) {
        new LedgerEntry(id, 0).awaitCancel(cluster.a);
    }

    /** Waits, and checks that the client loses no instance in that time. */
    private void keepsAllFor(Duration time) {
        long until = System.nanoTime() + time.toNanos();
        Eventually.until(() -> {
            assertThat(ids()).containsAll(fleet.ids());
            return System.nanoTime() >= until;
        });
    }

    private static void assertNothingWholeSince(ClientCounts before, ClientCounts now) {
        assertThat(now.watchedSnapshots()).as("snapshots").isEqualTo(before.watchedSnapshots());
        assertThat(now.fullFetches()).as("full fetches").isEqualTo(before.fullFetches());
        assertThat(now.unreadableAnswers()).isZero();
    }

    @Test
    @LongRun
    void a_client_gets_changes_from_other_nodes_and_of_persistent_entries() {
        ClientCounts before = client.counts();
        FleetInstance late = FleetInstance.of("late", LONGER_THAN_A_START);
        assertThat(late.register(cluster.c)).isEqualTo(204);
        Eventually.until("the new instance", () -> ids().contains("late"));
        assertThat(late.cancel(cluster.b)).isEqualTo(200);
        Eventually.until("its end", () -> !ids().contains("late"));

        new LedgerEntry("l-1", 1).awaitPut(cluster.b);
        Eventually.until("the persistent entry", () -> number("l-1").equals(Optional.of("1")));
        new LedgerEntry("l-1", 2).awaitPut(cluster.c);
        Eventually.until("its change", () -> number("l-1").equals(Optional.of("2")));
        cancel("l-1");
        Eventually.until("its end", () -> number("l-1").isEmpty());

        ClientCounts after = client.counts();
        assertThat(after.watches()).isEqualTo(1);
        assertThat(after.watchedSnapshots()).isEqualTo(1);
        assertThat(after.watchedChanges() - before.watchedChanges()).isGreaterThanOrEqualTo(5);
        assertThat(after.fullFetches() + after.deltas()).isZero();
    }

    @Test
    void after_its_node_is_killed_a_client_continues_at_another_and_gets_only_the_missed_changes() {
        put("kept");
        put("gone");
        ClientCounts before = client.counts();

        cluster.a.kill();
        // No client renews this instance, and it must still exist when the killed node is back.
        FleetInstance missed = FleetInstance.of("missed", LONGER_THAN_A_START);
        assertThat(missed.register(cluster.c)).isEqualTo(204);
        Eventually.until("the missed instance", () -> ids().contains("missed"));
        ClientCounts after = client.counts();
        assertThat(after.resumedWatches()).isEqualTo(before.resumedWatches() + 1);
        Eventually.until("the watch of b", client::isWatching);
        assertNothingWholeSince(before, after);

        cluster.a.started();
        cluster.awaitWhole();
        cancel("gone");
        Eventually.until("its end", () -> number("gone").isEmpty());
        assertThat(number("kept")).contains("1");
        assertThat(missed.cancel(cluster.c)).isEqualTo(200);
        Eventually.until("the end of the missed", () -> !ids().contains("missed"));
        Eventually.asserted(() -> assertThat(losses.ids).containsOnly("gone", "missed"));
        assertNothingWholeSince(before, client.counts());
    }

    /** Waits for the refusal by node a. On a busy machine, its first answers may come too late. */
    private void awaitRefused(String path) {
        Eventually.until("503 for " + path, () -> {
            int status = cluster.a.status("GET", path, "");
            assertThat(status).isIn(0, 503);
            return status == 503;
        });
    }

    @Test
    void a_node_that_is_not_synchronized_removes_no_instance_from_a_client() {
        put("stays");
        cluster.a.kill();
        Eventually.until("the watch of b", () -> client.counts().resumedWatches() > 0 && client.isWatching());
        network.isolate("a");
        cluster.a.start();
        cluster.a.awaitListening();
        awaitRefused("/api/v1/watch");
        awaitRefused("/eureka/apps");
        ClientCounts before = client.counts();

        // The client knows only a and b, so it has no node left to ask.
        assertThat(cluster.b.stop()).isZero();
        keepsAllFor(LONGER_THAN_PATIENCE);
        assertThat(client.isWatching()).isFalse();
        awaitRefused("/api/v1/watch");
        network.heal();
        cluster.a.awaitReady();
        Eventually.until("the watch of a", client::isWatching);
        keepsAllFor(Duration.ofSeconds(1));

        assertThat(client.counts().resumedWatches()).isGreaterThan(before.resumedWatches());
        assertThat(client.counts().watchedSnapshots()).isEqualTo(before.watchedSnapshots());
        assertThat(number("stays")).contains("1");
        assertThat(losses.ids).isEmpty();
    }

    @Test
    @LongRun
    void while_no_node_answers_a_client_keeps_its_list_and_later_watches_again() {
        put("stands");
        cluster.nodes.forEach(RollcallProcess::kill);
        Eventually.until("a stale list", () -> client.freshness().stale());
        keepsAllFor(LONGER_THAN_PATIENCE);
        assertThat(client.isWatching()).isFalse();
        assertThat(number("stands")).contains("1");
        assertThat(losses.ids).isEmpty();

        // The nodes return with only the persistent instance. The client keeps its list until the fleet is back.
        cluster.start();
        Set<String> all = fleet.ids();
        all.add("stands");
        cluster.awaitShown(all);
        Eventually.until("the watch", client::isWatching);
        Eventually.until("the fleet", () -> ids().equals(fleet.ids()));
        Eventually.until("trust", () -> !client.freshness().stale());
        assertThat(number("stands")).contains("1");
        assertThat(losses.ids).doesNotContain("stands");
    }

    /** Collects the instances that the client has reported as gone. */
    private static final class Losses implements Flow.Subscriber<RegistryChange> {
        private final Set<String> ids = new ConcurrentSkipListSet<>();

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(RegistryChange change) {
            if (change.action() == ActionType.DELETED) {
                ids.add(change.key().id());
            }
        }

        @Override
        public void onError(Throwable failure) {
            throw new IllegalStateException(failure);
        }

        @Override
        public void onComplete() {
            // The client is closed.
        }
    }
}
