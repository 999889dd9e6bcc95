package io.rollcall.server.maintenance.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.random.Repetitions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rules for hosts at three nodes. {@code -Dseeds=N} runs more random histories. */
@Tag("system")
class ClusterRulesTest {
    private static final List<String> HOSTS = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");

    private final List<String> events = new ArrayList<>();

    @AutoClose
    private final VirtualCluster cluster;

    ClusterRulesTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3, new VirtualTime(), 0, events::add);
    }

    private Instance on(String host, String app) {
        return Instance.of(app, host + ":8080", host, host, new Port(8080, true))
                .withLease(new LeaseTerms(30, 3_000))
                .withLastDirtyTimestamp(cluster.time.millis());
    }

    private void pass(int seconds) {
        IntStream.range(0, seconds).forEach(second -> cluster.passSecond());
    }

    private static List<String> drained(LocalNode node) {
        return node.node.maintenance().rules().active().all().stream()
                .map(drain -> drain.target().host())
                .toList();
    }

    private ClusterRules.Spread write(LocalNode at, String host, boolean drains) {
        cluster.note((drains ? "drain " : "undrain ") + host + " at "
                + at.replica.self().name());
        Rulebook table = at.node.maintenance().rules();
        List<RuleTarget> target = List.of(new RuleTarget(host, "public"));
        long now = cluster.time.millis();
        var spread = at.node
                .maintenance()
                .cluster()
                .spread(
                        drains
                                ? assertDoesNotThrow(() ->
                                        table.begin(target, new Rulebook.Terms("", null), "", Baseline.EMPTY, now))
                                : table.end(target, now));
        pass(3);
        assertThat(spread).isCompleted();
        return spread.join();
    }

    static long[] seeds() {
        return Repetitions.seeds(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_last_write_wins_at_all_nodes_after_random_faults(long seed) {
        Random random = new Random(seed);
        Set<String> expected = new TreeSet<>();
        cluster.start();
        for (String host : HOSTS) {
            cluster.node("a").persist(on(host, "DB"));
            cluster.node("b").register(on(host, "DEV/ORDERS"));
        }
        for (int step = 1; step <= 40; step++) {
            VirtualNode member = cluster.members().get(random.nextInt(3));
            String host = HOSTS.get(random.nextInt(3));
            if (member.isDown()) {
                member.start();
            }
            switch (random.nextInt(9)) {
                case 0 -> member.kill();
                case 1 -> cluster.isolate(member);
                case 2 ->
                    cluster.blockCalls(
                            member, cluster.members().get((cluster.members().indexOf(member) + 1) % 3));
                case 3, 4 -> member.local().register(on(host, "ORDERS"));
                case 5, 6 -> {
                    write(member.local(), host, true);
                    expected.add(host);
                }
                default -> {
                    write(member.local(), host, false);
                    expected.remove(host);
                }
            }
            pass(1 + random.nextInt(4));
            if (step % 10 == 0) {
                cluster.heal();
                cluster.start();
                pass(6);
                cluster.nodes()
                        .forEach(node ->
                                assertThat(drained(node)).as("%s", events).containsExactlyElementsOf(expected));
            }
            cluster.nodes().forEach(this::assertOnlyDrainedInstancesAreOutOfService);
        }
    }

    private void assertOnlyDrainedInstancesAreOutOfService(LocalNode node) {
        for (String app : List.of("ORDERS", "DB", "DEV/ORDERS")) {
            for (LiveInstance shown : node.node.reader().own().instances(new StoredName(app))) {
                boolean isDrained = Namespace.of(shown.key()).isPublic()
                        && drained(node).contains(shown.encoded().instance().ipAddr());
                assertThat(List.of(shown.status(), shown.encoded().status(), shown.overriddenStatus()))
                        .as("%s after %s", shown.key(), events)
                        .containsExactly(
                                isDrained ? InstanceStatus.OUT_OF_SERVICE : InstanceStatus.UP,
                                InstanceStatus.UP,
                                InstanceStatus.UNKNOWN);
            }
        }
    }

    /** The namespace spare is a fallback, which must not offer the hosts that are drained in public. */
    @ParameterizedTest
    @ValueSource(strings = {"public", "spare"})
    void the_readers_of_all_protocols_follow_a_drain_and_its_end(String namespace) {
        String app = new Namespace(namespace).stored("ORDERS");
        if (namespace.equals("spare")) {
            cluster.set("fallback=public=spare", "fallback-except-persistent=false");
        }
        cluster.members().forEach(VirtualNode::serveAllProtocols);
        LocalNode a = cluster.start().node("a");
        a.register(on("10.0.0.1", app).withVips(new Vips("orders", null)));
        for (String host : HOSTS.subList(1, 3)) {
            a.putJson(
                            "/ns/" + namespace + "/api/v1/instances/ORDERS/" + host + ":8080?ephemeral=false",
                            InstanceBody.of(on(host, "ORDERS")))
                    .expect(200);
        }
        List<ListReader> readers = new ArrayList<>(ListReader.ofEachKind(cluster));
        readers.addAll(ListReader.changingNodes(cluster, "public"));
        try {
            assertRead(readers, HOSTS);
            write(a, "10.0.0.1", true);
            write(a, "10.0.0.2", true);
            assertRead(readers, List.of("10.0.0.3"));
            write(a, "10.0.0.1", false);
            write(a, "10.0.0.2", false);
            assertRead(readers, HOSTS);
        } finally {
            readers.forEach(ListReader::disconnect);
        }
    }

    private void assertRead(List<ListReader> readers, List<String> hosts) {
        Map<ListReader, Set<String>> last = new HashMap<>();
        for (int second = 0; second < 6; second++) {
            pass(1);
            readers.forEach(reader -> reader.read().forEach(list -> last.put(reader, list.addresses())));
        }
        assertThat(readers).allSatisfy(reader -> assertThat(last.get(reader)).hasSameElementsAs(hosts));
    }

    @Test
    void one_disk_brings_a_drain_through_a_crash_of_all_nodes_before_any_read() {
        cluster.start();
        write(cluster.node("a"), "10.0.0.1", true);
        cluster.members().forEach(VirtualNode::kill);
        cluster.member("a").replaceDisk();
        cluster.member("b").replaceDisk();
        cluster.member("c").start();
        for (String name : List.of("a", "b")) {
            LocalNode node = cluster.member(name).start();
            cluster.time.passUntil(node.node::mayBeRead);
            assertThat(drained(node)).containsExactly("10.0.0.1");
        }
    }

    @Test
    void a_silent_node_makes_a_drain_incomplete_and_its_later_undrain_wins() {
        cluster.start().node("c").persist(on("10.0.0.1", "ORDERS"));
        pass(1);
        cluster.isolate(cluster.member("c"));
        assertThat(write(cluster.node("a"), "10.0.0.1", true).unconfirmed()).containsExactly("c");
        write(cluster.node("c"), "10.0.0.1", false);
        cluster.heal();
        pass(20);
        cluster.nodes().forEach(node -> assertThat(drained(node)).isEmpty());
    }
}
