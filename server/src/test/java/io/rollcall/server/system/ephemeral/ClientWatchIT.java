package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Backoff;
import io.rollcall.client.ClientCounts;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Flow;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollcall's client library watches three real nodes while they are killed and restarted. It continues where it was,
 * and never loses a live instance. Each test leaves the nodes as it found them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class ClientWatchIT {
    private static final Duration LEASE = Duration.ofSeconds(6);

    private static final Duration LONGER_THAN_A_START = Duration.ofMinutes(2);
    /** Slightly longer than the time after which a client without a watch begins to poll. */
    private static final Duration LONGER_THAN_PATIENCE = Duration.ofSeconds(4);

    private static final Backoff SOON_AGAIN = new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));

    private static ProcessCluster cluster;
    private static Traffic fleet;

    @AutoClose
    private RegistryClient client;

    private Losses losses;

    @BeforeAll
    static void start(@TempDir Path folder) {
        List<Integer> ports = Ports.free(3);
        cluster = new ProcessCluster(
                new ProxyNetwork(),
                folder,
                "--sync.timeout=60s",
                "--data-dir=" + folder.resolve("data"),
                "--raft.members=a@127.0.0.1:%d,b@127.0.0.1:%d,c@127.0.0.1:%d".formatted(ports.toArray()));
        fleet = Traffic.of(12, LEASE, cluster.nodes);
    }

    @AfterAll
    static void stop() {
        fleet.close();
        cluster.close();
    }

    @BeforeEach
    void watch() {
        client = RegistryClient.start(ClientSettings.builder()
                .zone("near")
                .serverOfZone("near", url(cluster.a))
                .serverOfZone("far", url(cluster.b))
                .everyStatus()
                .retry(SOON_AGAIN)
                .quarantine(SOON_AGAIN)
                .build());
        client.awaitReady(Duration.ofSeconds(10));
        awaits("the fleet").until(() -> ids().containsAll(fleet.ids()));
        assertThat(client.isWatching()).isTrue();
        awaits("the end of the last test's entries")
                .until(() -> client.application(LedgerEntry.APP).isEmpty());
        losses = new Losses();
        client.changes().subscribe(losses);
    }

    private static String url(ClusterNode node) {
        return "http://" + cluster.network.address(node.name()) + "/eureka/";
    }

    private static ConditionFactory awaits(String what) {
        return Awaitility.await(what).atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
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

    private static void cancel(String... ledgerIds) {
        for (String id : ledgerIds) {
            new LedgerEntry(id, 0).awaitCancel(cluster.a);
        }
    }

    /** Waits, and checks that the client loses no instance in that time. */
    private void keepsAllFor(Duration time) {
        long until = System.nanoTime() + time.toNanos();
        Awaitility.await()
                .atMost(time.plusSeconds(10))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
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
    void a_client_gets_changes_from_other_nodes_and_of_persistent_entries() {
        ClientCounts before = client.counts();
        FleetInstance late = FleetInstance.of("late", LEASE);
        assertThat(late.register(cluster.c)).isEqualTo(204);
        awaits("the new instance").until(() -> ids().contains("late"));
        assertThat(late.cancel(cluster.b)).isEqualTo(200);
        awaits("its end").until(() -> !ids().contains("late"));

        new LedgerEntry("l-1", 1).awaitPut(cluster.b);
        awaits("the persistent entry").until(() -> number("l-1").equals(Optional.of("1")));
        new LedgerEntry("l-1", 2).awaitPut(cluster.c);
        awaits("its change").until(() -> number("l-1").equals(Optional.of("2")));
        cancel("l-1");
        awaits("its end").until(() -> number("l-1").isEmpty());

        ClientCounts after = client.counts();
        assertThat(after.watches()).isEqualTo(1);
        assertThat(after.watchedSnapshots()).isEqualTo(1);
        assertThat(after.watchedChanges() - before.watchedChanges()).isGreaterThanOrEqualTo(5);
        assertThat(after.fullFetches() + after.deltas()).isZero();
    }

    @Test
    void after_its_node_is_killed_a_client_continues_at_another_and_gets_only_the_missed_changes() {
        new LedgerEntry("kept", 1).awaitPut(cluster.c);
        new LedgerEntry("gone", 1).awaitPut(cluster.c);
        awaits("the entries")
                .until(() -> number("kept").isPresent() && number("gone").isPresent());
        ClientCounts before = client.counts();

        cluster.a.kill();
        // No client renews this instance, and it must still exist when the killed node is back.
        FleetInstance missed = FleetInstance.of("missed", LONGER_THAN_A_START);
        assertThat(missed.register(cluster.c)).isEqualTo(204);
        awaits("the missed instance").until(() -> ids().contains("missed"));
        ClientCounts after = client.counts();
        assertThat(after.resumedWatches()).isEqualTo(before.resumedWatches() + 1);
        assertThat(client.isWatching()).isTrue();
        assertNothingWholeSince(before, after);

        cluster.a.start();
        cluster.a.awaitReady();
        cluster.awaitWhole();
        cancel("gone");
        awaits("its end").until(() -> number("gone").isEmpty());
        assertThat(number("kept")).contains("1");
        assertThat(missed.cancel(cluster.c)).isEqualTo(200);
        awaits("the end of the missed").until(() -> !ids().contains("missed"));
        assertThat(losses.ids()).containsOnly("gone", "missed");
        assertNothingWholeSince(before, client.counts());
        cancel("kept");
    }

    /** Waits for the refusal by node a. On a busy machine, its first answers may come too late. */
    private static void awaitRefused(String path) {
        awaits("503 for " + path).until(() -> {
            int status = cluster.a.status("GET", path, "");
            assertThat(status).isIn(0, 503);
            return status == 503;
        });
    }

    /**
     * Runs last: its nodes repair their records after the isolation, and a node that has done so answers resumed watches
     * with the whole list for ten minutes.
     */
    @Test
    @Order(Integer.MAX_VALUE)
    void a_node_that_is_not_synchronized_removes_no_instance_from_a_client() {
        new LedgerEntry("stays", 1).awaitPut(cluster.c);
        awaits("the entry").until(() -> number("stays").isPresent());
        cluster.a.kill();
        awaits("the watch of b").until(() -> client.counts().resumedWatches() == 1 && client.isWatching());
        cluster.network.isolate("a");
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
        cluster.network.heal();
        cluster.a.awaitReady();
        awaits("the watch of a").until(client::isWatching);
        keepsAllFor(Duration.ofSeconds(1));

        assertThat(client.counts().resumedWatches()).isGreaterThan(before.resumedWatches());
        assertThat(client.counts().watchedSnapshots()).isEqualTo(before.watchedSnapshots());
        assertThat(number("stays")).contains("1");
        assertThat(losses.ids()).isEmpty();
        cluster.b.start();
        cluster.b.awaitReady();
        cluster.awaitWhole();
        cancel("stays");
    }

    @Test
    void while_no_node_answers_a_client_keeps_its_list_and_later_watches_again() {
        new LedgerEntry("stands", 1).awaitPut(cluster.b);
        awaits("the entry").until(() -> number("stands").isPresent());
        cluster.nodes.forEach(ClusterNode::kill);
        keepsAllFor(LONGER_THAN_PATIENCE);
        assertThat(client.isWatching()).isFalse();
        assertThat(client.freshness().stale()).isTrue();
        assertThat(number("stands")).contains("1");
        assertThat(losses.ids()).isEmpty();

        // The nodes return with only the persistent instance. The client keeps its list until the fleet is back.
        cluster.nodes.forEach(ClusterNode::start);
        cluster.nodes.forEach(ClusterNode::awaitReady);
        cluster.awaitWhole();
        cluster.awaitShown(withStanding(), LEASE);
        awaits("the watch").until(client::isWatching);
        awaits("the fleet").until(() -> ids().equals(fleet.ids()));
        awaits("trust").until(() -> !client.freshness().stale());
        assertThat(number("stands")).contains("1");
        assertThat(losses.ids()).doesNotContain("stands");
        cancel("stands");
    }

    private static Set<String> withStanding() {
        Set<String> all = new TreeSet<>(fleet.ids());
        all.add("stands");
        return all;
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

        Set<String> ids() {
            return ids;
        }
    }
}
