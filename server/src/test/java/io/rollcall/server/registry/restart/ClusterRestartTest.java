package io.rollcall.server.registry.restart;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.server.registry.restart.LastListTest.listed;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.protocol.dns.DnsServer;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Two nodes that restart, together or alone, and with or without their data. */
@Tag("system")
class ClusterRestartTest {
    /** Lets a node without a list and without a peer answer reads after sync.timeout. */
    private static final String NO_WAIT = "proxies.restart-grace=0s";

    private static final String CATALOG = "/v1/health/service/shop";
    private static final InstanceKey ONE = new InstanceKey("SHOP", "one");

    @AutoClose
    private final VirtualCluster cluster;

    private final VirtualTime time;
    private final Path folder;

    ClusterRestartTest(@TempDir Path folder) {
        this.folder = folder;
        cluster = new VirtualCluster(folder, 2).set("consul.enabled=true", "sync.timeout=5s");
        time = cluster.time;
    }

    /** The node has a store of its own, so that it does not wait for a Raft majority. */
    private LocalNode begin(String name, String... more) {
        return cluster.member(name).set(more).startWithOwnStore(MemoryStore.Fault.NONE);
    }

    private LocalNode start(String name, String... more) {
        LocalNode node = begin(name, more);
        time.passUntil(node.node::mayBeRead);
        return node;
    }

    /** Starts both nodes with two instances, of which one is drained. */
    private List<LocalNode> startBoth() {
        LocalNode a = begin("a");
        LocalNode b = start("b");
        time.passUntil(a.node::mayBeRead);
        a.override(a.register("SHOP", "one"), OUT_OF_SERVICE);
        b.register("SHOP", "two");
        time.pass(ofSeconds(3));
        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
        return List.of(a, b);
    }

    private void stop(LocalNode... nodes) {
        Stream.of(nodes).forEach(LocalNode::close);
        time.pass(ofSeconds(1));
    }

    private void startAndStopBoth() {
        stop(startBoth().toArray(LocalNode[]::new));
    }

    @Test
    void all_nodes_follow_the_registration_and_the_cancel_of_remembered_instances() {
        startAndStopBoth();
        LocalNode a = start("a");
        LocalNode b = start("b");
        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
        time.pass(ofSeconds(3));

        b.register("SHOP", "one");
        a.delete("/eureka/apps/SHOP/two").expect(200);
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE");
        assertThat(a.replica.lastList().rememberedCount()).isZero();
    }

    @ParameterizedTest(name = "the lists are from an earlier release: {0}")
    @ValueSource(booleans = {false, true})
    void a_drain_survives_although_the_node_that_missed_it_returns_long_before_the_other(boolean isUpgrade)
            throws IOException {
        List<LocalNode> both = startBoth();
        List<Integer> ports = both.stream().map(each -> each.node.port()).toList();
        InstanceKey lasting =
                both.get(0).register(LocalNode.instance("SHOP", "long").withLease(new LeaseTerms(30, 3_600)));
        time.pass(ofSeconds(3));
        stop(both.get(1));
        both.get(0).override(lasting, OUT_OF_SERVICE);
        stop(both.get(0));
        if (isUpgrade) {
            SavedLists.dropRecords(folder.resolve("a"), "a", ports.get(0), time);
            SavedLists.dropRecords(folder.resolve("b"), "b", ports.get(1), time);
        }
        LocalNode b = start("b");
        time.pass(ofSeconds(610));

        LocalNode a = start("a");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("long OUT_OF_SERVICE");
    }

    @Test
    void a_node_that_has_other_peers_now_imports_its_instances_without_the_vector() {
        List<LocalNode> both = startBoth();
        NodeId formerPeer = both.get(1).replica.self();
        stop(both.get(0), both.get(1));

        LocalNode a = start("a", "peers=");

        assertThat(listed(a)).containsExactly("one OUT_OF_SERVICE", "two UP");
        assertThat(a.replica.peering().vector().of(formerPeer)).isZero();
    }

    @ParameterizedTest(name = "the new peer starts {0} s earlier")
    @ValueSource(ints = {0, 20, 1_200})
    void a_single_node_keeps_its_instances_and_drains_when_it_joins_a_new_peer(int seconds) {
        LocalNode single = start("a", "peers=");
        single.override(single.register("SHOP", "one"), OUT_OF_SERVICE);
        stop(single);
        LocalNode b = begin("b");
        time.pass(ofSeconds(seconds));
        b.register("SHOP", "two");

        cluster.member("a").unset("peers");
        LocalNode a = start("a");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
    }

    @Test
    void a_drained_client_that_registers_while_its_single_node_joins_a_peer_gets_no_calls() {
        LocalNode single = start("a", "peers=");
        single.override(single.register("SHOP", "one"), OUT_OF_SERVICE);
        stop(single);
        cluster.member("a").unset("peers");

        LocalNode a = begin("a");
        a.register("SHOP", "one");

        assertThat(a.node.mayBeRead()).isFalse();
        assertThat(a.stored(ONE).status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void a_node_from_another_cluster_logs_why_it_skips_its_list() {
        cluster.member("a").useOtherPeerUrls();
        startAndStopBoth();
        cluster.member("b").replaceDisk();
        start("b", "proxies.restart-grace=1s").register("SHOP", "three");
        time.pass(ofSeconds(3));

        try (CapturedLog log = new CapturedLog(ListRestorer.class.getName())) {
            cluster.member("a").unset("peers");

            assertThat(listed(start("a"))).containsExactly("three UP");
            assertThat(log.linesWith("skips its saved registry " + folder))
                    .singleElement()
                    .asString()
                    .contains("had other peers");
        }
    }

    /** Starts node b. As soon as b has copied the registry of node a, its calls to a time out. */
    private LocalNode beginAndLoseTheSource() {
        cluster.isolateAtQuestion(cluster.member("b"), "knows-registry");
        LocalNode b = begin("b");
        time.passUntil(() -> !cluster.callEachOther(cluster.member("a"), cluster.member("b")));
        return b;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void a_restarted_peer_that_falls_silent_after_the_copy_does_not_count(int silentSeconds) {
        startAndStopBoth();
        start("a", NO_WAIT);
        LocalNode b = beginAndLoseTheSource();
        time.pass(ofSeconds(silentSeconds));
        cluster.heal();
        time.passUntil(b.node::mayBeRead);

        assertThat(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
    }

    @Test
    void a_starting_node_names_its_open_question_and_gives_up_after_ten_seconds() {
        start("a", NO_WAIT);
        LocalNode b = beginAndLoseTheSource();

        time.pass(ofSeconds(4));
        assertThat(b.get("/health/ready").expect(503).text()).contains("this node asks its peers wh");
        time.pass(ofSeconds(5));
        assertThat(b.node.mayBeRead()).isFalse();
        time.pass(ofSeconds(2));
        assertThat(b.node.mayBeRead()).isTrue();
    }

    @Test
    void a_starting_node_does_not_wait_for_the_answers_of_a_peer_that_has_stopped() {
        start("a", NO_WAIT);
        LocalNode b = beginAndLoseTheSource();
        cluster.member("a").kill();
        cluster.heal();
        time.pass(ofSeconds(5));

        assertThat(b.node.mayBeRead()).isTrue();
    }

    @Test
    void the_vector_of_a_peer_removes_saved_instances_whose_tombstones_have_expired() {
        List<LocalNode> both = startBoth();
        stop(both.get(1));
        both.get(0).cancel(ONE);
        both.get(0).cancel(new InstanceKey("SHOP", "two"));
        // Wait until all tombstones have expired.
        time.pass(ofMinutes(16));
        LocalNode b = beginAndLoseTheSource();
        time.pass(ofSeconds(3));
        cluster.heal();
        time.passUntil(b.node::mayBeRead);

        assertThat(listed(b)).isEmpty();
    }

    @Test
    void the_lease_of_a_remembered_instance_begins_when_the_node_answers_reads() {
        startAndStopBoth();
        LocalNode a = start("a", "sync.timeout=60s");

        time.pass(ofSeconds(88));
        assertThat(listed(a)).containsExactly("one OUT_OF_SERVICE", "two UP");
        time.pass(ofSeconds(3));
        assertThat(listed(a)).containsExactly("one OUT_OF_SERVICE", "two UNKNOWN");
    }

    @Test
    void a_node_serves_nothing_of_its_list_if_a_peer_knows_the_registry() {
        List<LocalNode> both = startBoth();
        LocalNode b = both.get(1);
        stop(both.get(0));
        b.register(LocalNode.instance("SHOP", "one").withLease(new LeaseTerms(30, 3_600)));
        b.clearOverride(ONE, UP);
        b.cancel(new InstanceKey("SHOP", "two"));
        // Wait until all tombstones have expired.
        time.pass(ofMinutes(16));

        LocalNode a = start("a");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one UP");
    }

    @Test
    void a_last_list_loses_against_the_records_of_a_running_node_and_brings_nothing_back_there() {
        List<LocalNode> both = startBoth();
        LocalNode b = both.get(1);
        stop(both.get(0));
        b.register(LocalNode.instance("SHOP", "one").withMoreMetadata(Map.of("version", "2")));
        b.clearOverride(ONE, UP);
        b.cancel(new InstanceKey("SHOP", "two"));
        cluster.isolate(cluster.member("a"));
        time.pass(ofSeconds(15));
        LocalNode a = start("a");
        assertThat(listed(a)).containsExactly("one OUT_OF_SERVICE", "two UP");

        cluster.heal();
        time.passUntil(() -> listed(a).equals(List.of("one UP")));

        assertThat(listed(b)).containsExactly("one UP");
        assertThat(a.stored(ONE).encoded().instance().metadata()).containsEntry("version", "2");
    }

    @Test
    void an_older_list_does_not_bring_back_a_drain_that_has_ended() {
        List<LocalNode> both = startBoth();
        stop(both.get(0));
        both.get(1).clearOverride(ONE, UP);
        stop(both.get(1));

        LocalNode a = start("a");
        assertThat(listed(a)).contains("one OUT_OF_SERVICE");
        LocalNode b = start("b");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one UP", "two UP");
    }

    @Test
    void a_later_list_replaces_the_statement_that_a_client_has_renewed_at_a_node_with_an_older_list() {
        List<LocalNode> both = startBoth();
        both.get(1).put("/eureka/apps/SHOP/one/metadata?canary=true").expect(200);
        time.pass(ofSeconds(3));
        stop(both.get(0));
        both.get(1).put("/eureka/apps/SHOP/one/metadata?canary=false").expect(200);
        stop(both.get(1));
        time.pass(ofMinutes(2));
        LocalNode a = start("a");
        String renewal = "/eureka/apps/SHOP/one?lastDirtyTimestamp=" + LocalNode.START.toEpochMilli();

        a.put(renewal).expect(200);
        LocalNode b = start("b");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).contains("one OUT_OF_SERVICE");
        assertThat(a.stored(ONE).encoded().instance().metadata()).containsEntry("canary", "false");
        assertThat(b.stored(ONE).isRemembered()).isFalse();
    }

    @Test
    void an_instance_that_cancels_while_the_node_waits_for_its_peers_is_not_remembered() {
        startAndStopBoth();
        LocalNode a = begin("a");

        a.delete("/eureka/apps/SHOP/two");
        time.passUntil(a.node::mayBeRead);
        LocalNode b = start("b");

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE");
    }

    @ParameterizedTest(name = "it is killed: {0}")
    @ValueSource(booleans = {false, true})
    void an_undrain_survives_although_its_node_ends_while_it_waits_for_its_peers(boolean isKilled) {
        startAndStopBoth();
        LocalNode early = begin("a");
        early.delete("/api/v1/instances/SHOP/one/override").expect(204);
        if (isKilled) {
            time.pass(ofSeconds(1));
            cluster.member("a").kill();
        } else {
            stop(early);
        }

        // With other peers, the node imports the list instead of loading it.
        assertThat(listed(isKilled ? start("a") : start("a", "peers="))).containsExactly("one UP", "two UP");
    }

    @Test
    void a_stop_before_the_first_read_leaves_the_list_as_it_is() {
        startAndStopBoth();
        LocalNode early = begin("a");
        time.pass(ofSeconds(2));
        stop(early);

        assertThat(listed(start("a"))).hasSize(2);
    }

    @Test
    void a_node_with_a_new_disk_lists_the_remembered_instances_and_drains_of_its_peer() throws IOException {
        startAndStopBoth();
        PrivateFile.delete(folder.resolve("b"));
        LocalNode a = start("a");
        LocalNode b = start("b");

        assertThat(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
        assertThat(b.replica.lastList().rememberedCount()).isEqualTo(2);
        b.get("/v1/health/service/other").expectProblem(503, "proxies.restart-grace");
        b.register("SHOP", "one");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).isEqualTo(listed(b)).containsExactly("one OUT_OF_SERVICE", "two UP");
    }

    @Test
    void a_cancel_at_a_node_with_a_new_disk_removes_the_drained_instance_that_its_peer_remembers() throws IOException {
        startAndStopBoth();
        PrivateFile.delete(folder.resolve("b"));
        LocalNode a = start("a");
        LocalNode b = start("b");
        time.pass(ofSeconds(3));

        b.delete("/eureka/apps/SHOP/one");
        time.pass(ofSeconds(3));

        assertThat(listed(a)).containsExactly("two UP");
    }

    @Test
    void a_peer_with_a_new_disk_that_started_first_does_not_count() throws IOException {
        startAndStopBoth();
        PrivateFile.delete(folder.resolve("a"));
        begin("a");
        time.pass(Duration.ofMinutes(2));

        assertThat(listed(start("b"))).containsExactly("one OUT_OF_SERVICE", "two UP");
    }

    @Test
    void a_new_cluster_reports_a_missing_application_at_once() {
        LocalNode a = begin("a");
        time.pass(ofSeconds(30));

        assertThat(start("b").json(CATALOG)).isEmpty();
        time.passUntil(a.node::mayBeRead);
        assertThat(a.json(CATALOG)).isEmpty();
    }

    @Test
    void a_watcher_that_moves_from_a_node_with_remembered_instances_gets_a_snapshot() throws IOException {
        startAndStopBoth();
        PrivateFile.delete(folder.resolve("b"));
        LocalNode a = start("a");
        LocalNode b = start("b");
        time.pass(ofSeconds(3));
        JsonNode snapshot = a.json("/api/v1/watch");

        JsonNode next = b.json("/api/v1/watch?since=" + snapshot.path("token").asText());

        assertThat(next.path("type")).isEqualTo(snapshot.path("type"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void the_dns_port_stays_closed_and_reserved_until_the_node_has_the_registry(String bind) throws IOException {
        LocalNode a = begin("a", "dns.port=0", "dns.bind=" + bind, "dns.allow=loopback", NO_WAIT);
        int port = a.node.part(DnsServer.class).port();
        InetAddress host = InetAddress.getLoopbackAddress();
        time.pass(ofSeconds(4));

        assertThatThrownBy(() -> askDns(port)).isInstanceOf(PortUnreachableException.class);
        assertThatThrownBy(() -> new Socket(host, port).close()).isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> new DatagramSocket(port, host).close()).isInstanceOf(BindException.class);

        time.passUntil(() -> a.node.notReadyBecause().isEmpty());
        assertThat(askDns(port)).isEqualTo(Rcode.NXDOMAIN);
        new Socket(host, port).close();
    }

    private static int askDns(int port) throws IOException {
        byte[] query = Message.newQuery(
                        Record.newRecord(Name.fromConstantString("shop.service.rollcall."), Type.A, DClass.IN))
                .toWire();
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket answer = new DatagramPacket(new byte[512], 512);
            socket.receive(answer);
            return new Message(answer.getData()).getRcode();
        }
    }
}
