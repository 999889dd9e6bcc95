package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Faults of DNS and of the links between hosts. All tests share one cluster. A fault lasts until its test has seen the
 * expected result, so a slow machine only takes longer.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkFaultsIT {
    /** After this time, the DNS answers that a node's JVM has cached have expired. */
    private static final Duration DNS_CACHE = Duration.ofSeconds(6);

    private static final String DNS_FINDING = "problem DNS does not resolve";

    private final Deque<Runnable> closings = new ArrayDeque<>();
    private HostCluster cluster;
    private HostNetwork network;
    private Shop shop;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        cluster = new HostCluster(folder);
        closings.push(cluster::close);
        network = cluster.network;
        cluster.start();
        shop = new Shop(cluster);
        closings.push(shop::close);
    }

    @BeforeEach
    void heal(TestInfo test) {
        network.heal();
        cluster.awaitWhole();
        System.out.println(Instant.now() + " begins: " + test.getDisplayName());
    }

    @AfterAll
    void stop() {
        closings.forEach(Runnable::run);
    }

    /** Breaks DNS, lets the caches expire, and forces the nodes and the Java client to connect again. */
    private void breakDnsAndConnections(NameServer.State outage) {
        network.dns(outage);
        Eventually.pass(DNS_CACHE);
        assertThat(network.resolvesAt(JavaShopClient.HOST)).isFalse();
        network.resetConnections();
    }

    private void assertAllWritesArrive() {
        shop.assertChangesArriveEverywhere();
        cluster.awaitPersistentWrites(cluster.nodes);
    }

    @ParameterizedTest(name = "DNS {0}")
    @EnumSource(names = {"FAILS", "HANGS"})
    void nodes_and_clients_need_no_dns_even_for_new_connections(NameServer.State outage) {
        shop.assertNothingLostDuring(() -> {
            breakDnsAndConnections(outage);
            Shop.forOneLease(() -> {
                assertAllWritesArrive();
                cluster.awaitDoctorSays(DNS_FINDING);
            });
        });
    }

    @Test
    void a_node_that_its_peers_cannot_call_keeps_their_instances() {
        shop.assertNothingLostDuring(() -> {
            RollcallProcess closed = shop.java.awaitNode();
            cluster.closeToPeers(closed, HostNetwork.HTTP_PORT);
            Shop.forOneLease(() -> {
                List<RollcallProcess> peers = cluster.without(closed);
                shop.awaitCallable(shop.register(peers.get(0), Map.of()), peers);
                cluster.awaitDoctorSays("One-way link: node " + peers.get(0) + " cannot call node " + closed);
            });
        });
    }

    @Test
    void the_java_client_leaves_a_node_that_is_cut_off() {
        assertLeavesCutOffNode(shop.java);
    }

    @Test
    void the_nacos_client_leaves_a_node_that_is_cut_off() {
        assertLeavesCutOffNode(shop.nacos);
    }

    private void assertLeavesCutOffNode(ShopClient client) {
        String old = shop.register(cluster.a, Map.of());
        shop.awaitCallable(old, cluster.nodes);
        shop.assertNothingLostDuring(() -> {
            RollcallProcess alone = client.awaitNode();
            List<RollcallProcess> majority = cluster.without(alone);
            cluster.cutOff(alone);
            shop.allowSkipAt(alone);

            String successor = shop.register(majority.get(0), Map.of());
            shop.drain(majority.get(0), old);

            shop.awaitCallable(successor, majority);
            shop.awaitNotCallable(old, majority);
            assertThat(alone.instances().orElseThrow()).contains(old).doesNotContain(successor);
        });
    }

    @Test
    void a_drain_is_complete_only_when_an_unreached_watcher_has_it() {
        shop.assertChangesArriveEverywhere();
        String id = shop.register(cluster.a, Map.of());
        shop.awaitCallable(id, cluster.nodes);
        RollcallProcess other = cluster.without(shop.java.awaitNode()).get(0);
        cluster.nodes.forEach(node -> network.dropBothWays(node.name(), JavaShopClient.HOST, ""));

        JsonNode answer = shop.drain(other, id);

        assertThat(shop.java.list()).contains(id);
        assertThat(answer.required("complete").asBoolean()).as("%s", answer).isFalse();
        network.heal();
        shop.awaitCompleteDrain(other, id);
        shop.awaitNotCallable(id, cluster.nodes);
    }

    @Test
    void a_killed_process_loses_its_calls_but_a_paused_one_keeps_them_even_behind_a_reject_rule() {
        try (ListeningClient killed = new ListeningClient(cluster, "killed");
                ListeningClient paused = new ListeningClient(cluster, "paused");
                ListeningClient rejecting = new ListeningClient(cluster, "rejecting")) {
            List.of(killed, paused, rejecting).forEach(ListeningClient::awaitEmptyConnection);

            paused.process.signal("STOP");
            network.reject(rejecting.name, ListeningClient.PORT);
            rejecting.process.signal("STOP");
            Eventually.until("a refused connect", () -> cluster.nodes.stream().allMatch(rejecting::isHeldAt));
            killed.process.kill();

            Eventually.until("the end of calls", () -> cluster.nodes.stream().noneMatch(killed::getsCallsAt));
            assertThat(cluster.nodes).allMatch(paused::getsCallsAt).noneMatch(paused::isHeldAt);
            assertThat(cluster.nodes).allMatch(rejecting::getsCallsAt);
        }
    }

    @Test
    void a_leader_whose_raft_port_is_closed_hands_over() {
        shop.assertNothingLostDuring(() -> {
            RollcallProcess leader = cluster.awaitLeader();
            cluster.closeToPeers(leader, HostNetwork.RAFT_PORT);

            List<RollcallProcess> majority = cluster.without(leader);
            cluster.awaitPersistentWrites(majority);
            shop.awaitCallable(shop.persist(majority.get(0)), majority);
        });
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void the_instances_that_die_with_a_killed_node_are_held_and_skipped() {
        RollcallProcess killed = shop.java.awaitNode();
        List<RollcallProcess> survivors = cluster.without(killed);
        String dead = shop.instanceAt(killed).id();
        shop.awaitCallable(dead, cluster.nodes);
        shop.assertNothingLostDuring(survivors, () -> {
            killed.kill();
            shop.awaitNotCallable(dead, survivors);
            // Probes can skip the instance before its lease ends.
            Eventually.asserted(() -> survivors.forEach(
                    node -> assertThat(node.get("/api/v1/protection").text())
                            .contains("node " + killed.name() + " stopped", dead)));
        });
    }

    @Test
    @LongRun
    void ten_minutes_without_dns_lose_no_instance_and_no_drain() {
        shop.assertNothingLostDuring(() -> {
            for (int minute = 0; minute < 10; minute++) {
                breakDnsAndConnections(minute < 5 ? NameServer.State.FAILS : NameServer.State.HANGS);
                Eventually.pass(Duration.ofMinutes(1).minus(DNS_CACHE));
                assertAllWritesArrive();
            }
        });
    }

    @Test
    @LongRun
    void members_elect_a_leader_without_dns() {
        shop.assertNothingLostDuring(() -> {
            // Make the Nacos client's node the leader. It will ask the client to move, which fails without DNS.
            RollcallProcess leader = shop.nacos.awaitNode();
            cluster.makeLeader(leader);
            breakDnsAndConnections(NameServer.State.HANGS);
            List<RollcallProcess> majority = cluster.without(leader);
            majority.forEach(
                    peer -> network.dropBothWays(leader.name(), peer.name(), "tcp dport " + HostNetwork.RAFT_PORT));

            Shop.forOneLease(() -> cluster.awaitPersistentWrites(majority));
            cluster.awaitDoctorBlamesOnly(leader, DNS_FINDING);
        });
    }

    @Test
    @LongRun
    void links_that_drop_large_packets_hide_no_instance() {
        shop.assertNothingLostDuring(() -> {
            // The Java client will leave this node, which does not see its further renewals.
            RollcallProcess faulty = shop.java.awaitNode();
            List<RollcallProcess> majority = cluster.without(faulty);
            majority.forEach(peer -> network.dropBothWays(faulty.name(), peer.name(), "meta length > 1400"));
            shop.allowSkipAt(faulty);
            // Random text stays large if a message is compressed.
            String large = new BigInteger(20_000, new Random(1)).toString(Character.MAX_RADIX);
            List<String> ids = cluster.nodes.stream()
                    .map(node -> shop.register(node, Map.of("large", large)))
                    .toList();

            Shop.forOneLease(() -> cluster.awaitPersistentWrites(majority));
            cluster.awaitDoctorBlamesOnly(faulty, "the MTU");

            network.heal();
            ids.forEach(id -> shop.awaitCallable(id, cluster.nodes));
        });
    }

    @Test
    @LongRun
    void peers_and_clients_follow_changed_addresses() {
        // All nodes change their addresses, so that no client can keep using an old one.
        for (RollcallProcess node : cluster.nodes) {
            network.changeAddress(node.name());
            cluster.awaitWhole();
        }
        assertAllWritesArrive();
        shop.clients.forEach(client -> shop.awaitCallable(client.id(), cluster.nodes));
        cluster.awaitDoctorFindsNoProblem();
    }
}
