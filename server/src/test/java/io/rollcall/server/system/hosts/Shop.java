package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * An application in a {@link HostCluster}. It has five living instances: one of each real client, and one that renews
 * at each node. Ids have the form {@code ip:port}, because Nacos clients identify an instance only by its address.
 */
final class Shop implements AutoCloseable {
    static final String APP = "SHOP";

    /** The lease is long enough to survive the stalls of a busy machine. */
    private static final LeaseTerms LEASE = new LeaseTerms(2, 20);

    private static final LeaseTerms LONG_LEASE = new LeaseTerms(1_200, 3_600);
    private static final Duration EVICTION_DELAY = Duration.ofSeconds(5);
    private static final String PATH = "/eureka/apps/" + APP;
    private static final String ADDRESS = "10.66.0.200";

    final JavaShopClient java;
    final NacosShopClient nacos;
    final List<ShopClient> clients;

    private final HostCluster cluster;
    private final BackgroundTasks renewals = new BackgroundTasks(3);
    private final Set<String> skippable = new TreeSet<>();
    private int lastPort = 9_000;

    /** Starts the clients in a running cluster. */
    Shop(HostCluster cluster) throws IOException {
        this.cluster = cluster;
        nacos = new NacosShopClient(cluster);
        java = new JavaShopClient(cluster);
        clients = List.of(java, nacos);
        nacos.registerAndSubscribe();
        cluster.nodes.forEach(
                node -> renewals.pausing(Duration.ofSeconds(LEASE.renewalSeconds()), () -> renewAt(node)));
    }

    static Instance instance(String address, int port) {
        return Instance.of(APP, address + ":" + port, address, address, new Port(port, true))
                .withLease(LEASE);
    }

    /** Returns the instance that renews only at this node, and so dies with it. */
    Instance instanceAt(RollcallProcess node) {
        return instance(ADDRESS, 8_001 + cluster.nodes.indexOf(node));
    }

    private void renewAt(RollcallProcess node) {
        Instance instance = instanceAt(node);
        // Use the clients' login. With the operator's login, each renewal would add a line to the audit log.
        ShowsInstances asClient =
                new SecuredNode(node.url().replaceFirst("//.*@", "//"), node.client(), cluster.setup.clients());
        if (asClient.status("PUT", PATH + "/" + instance.id(), "") == 404) {
            asClient.status("POST", PATH, InstanceBody.of(instance).json());
        }
    }

    /**
     * Lets the clients stop calling the instance of a node that is cut off. To the other nodes, it looks like an
     * instance on a dead host, so they skip it after one and a half leases. They must still list it.
     */
    void allowSkipAt(RollcallProcess cutOff) {
        skippable.add(instanceAt(cutOff).id());
    }

    /** Runs a scenario, and fails if a living instance has meanwhile left a list of a node or a client. */
    void assertNothingLostDuring(Runnable scenario) {
        assertNothingLostDuring(cluster.nodes, scenario);
    }

    /** Asserts that no instance is lost during a scenario that only these nodes survive. */
    void assertNothingLostDuring(List<RollcallProcess> survivors, Runnable scenario) {
        Set<String> living = new TreeSet<>(List.of(java.id(), nacos.id()));
        survivors.forEach(node -> living.add(instanceAt(node).id()));
        living.forEach(id -> awaitCallable(id, survivors));
        Map<ShopClient, Integer> earlier = new LinkedHashMap<>();
        clients.forEach(client -> earlier.put(client, client.lists().size()));
        try (Watch watch = Watch.ofEveryList(survivors, living, Duration.ofMillis(500))) {
            scenario.run();
            assertThat(watch.losses()).as("losses at the nodes").isEmpty();
        }
        Set<String> callable = new TreeSet<>(living);
        callable.removeAll(skippable);
        earlier.forEach((client, count) -> assertThat(client.lists().stream().skip(count))
                .as("the lists of %s", client)
                .allSatisfy(list -> assertThat(list).containsAll(callable)));
        // Check the lists again, because the background check skips a node that refuses reads.
        survivors.forEach(node -> node.awaitListed(living));
    }

    /**
     * Runs the steps, and then waits long enough that an instance would be evicted if it had not renewed since the
     * steps began.
     */
    static void forOneLease(Runnable steps) {
        long start = System.nanoTime();
        steps.run();
        Duration left = EVICTION_DELAY.plusSeconds(LEASE.durationSeconds()).minusNanos(System.nanoTime() - start);
        if (!left.isNegative()) {
            Eventually.pass(left);
        }
    }

    /** Registers a further instance that needs no renewals, and returns its id. */
    String register(RollcallProcess at, Map<String, String> metadata) {
        Instance instance = next().withMetadata(metadata);
        at.post(PATH, InstanceBody.of(instance)).expect(204);
        return instance.id();
    }

    /** Registers a persistent instance as soon as the node accepts it, and returns its id. */
    String persist(RollcallProcess at) {
        Instance instance = next();
        String body = InstanceBody.of(instance).json();
        Eventually.until(
                "a persistent write at " + at, () -> at.status("POST", PATH + "?ephemeral=false", body) == 204);
        return instance.id();
    }

    private Instance next() {
        lastPort++;
        return instance(ADDRESS, lastPort).withLease(LONG_LEASE);
    }

    JsonNode drain(RollcallProcess at, String id) {
        return at.send("POST", "/api/v1/instances/" + APP + "/" + id + "/drain?wait=3s", "")
                .expect(200)
                .json();
    }

    void awaitCompleteDrain(RollcallProcess at, String id) {
        Eventually.asserted(() -> {
            JsonNode answer = drain(at, id);
            assertThat(answer.path("complete").asBoolean()).as("%s", answer).isTrue();
        });
    }

    /** Registers and drains an instance at each node, and waits until all nodes and clients have each change. */
    void assertChangesArriveEverywhere() {
        for (RollcallProcess node : cluster.nodes) {
            String id = register(node, Map.of());
            awaitCallable(id, cluster.nodes);
            awaitCompleteDrain(node, id);
            awaitNotCallable(id, cluster.nodes);
            node.delete(PATH + "/" + id).expect(200);
        }
    }

    /** Waits until these nodes and both clients list an instance as UP. */
    void awaitCallable(String id, List<RollcallProcess> nodes) {
        awaitLists(nodes, (reader, list) -> assertThat(list).as("at %s", reader).contains(id));
    }

    void awaitNotCallable(String id, List<RollcallProcess> nodes) {
        awaitLists(
                nodes,
                (reader, list) ->
                        assertThat(list).as("at %s", reader).isNotEmpty().doesNotContain(id));
    }

    private void awaitLists(List<RollcallProcess> nodes, BiConsumer<Object, Set<String>> assertion) {
        nodes.forEach(node -> Eventually.asserted(() -> assertion.accept(node, callableAt(node))));
        clients.forEach(client -> Eventually.asserted(() -> assertion.accept(client, client.list())));
    }

    private static Set<String> callableAt(RollcallProcess node) {
        return node.read(PATH).findParents("instanceId").stream()
                .filter(instance -> instance.path("status").asText().equals("UP"))
                .map(instance -> instance.path("instanceId").asText())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        clients.forEach(ShopClient::close);
        renewals.close();
    }
}
