package io.rollcall.server.system.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real Java client and Dubbo in a rolling restart. Each list changes while the clients of a stopping node move, and
 * not afterwards, so that only the push after their new subscription can bring the change.
 */
@Tag("system")
@LongRun
class NacosRollingRestartIT {
    private static final String SERVICE = "orders";
    private static final int STEADY_PORT = 1;

    @Test
    void the_java_client_and_dubbo_have_the_true_list_after_each_restart(@TempDir Path folder) throws IOException {
        // Skips the test before a node starts, if the clients are not built.
        NacosPrograms.dubboClassPath();
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            List<String> addresses = new ArrayList<>();
            for (RollcallProcess node : cluster.nodes) {
                int port = Ports.freePair(1_000);
                node.with("nacos.port=" + port);
                addresses.add("127.0.0.1:" + port);
            }
            cluster.start();
            // The test overrides one instance, so the provider must not register its application too.
            String registry =
                    "nacos://%s?backup=%s,%s&register-mode=interface&use-as-config-center=false&use-as-metadata-center=false"
                            .formatted(addresses.toArray());
            try (RealDubbo provider = new RealDubbo(folder.resolve("provider"), registry, "" + Ports.free());
                    RealDubbo consumer = new RealDubbo(folder.resolve("consumer"), registry);
                    RealNacosClient client = new RealNacosClient(
                            NacosPrograms.NEWEST,
                            "DEFAULT_GROUP",
                            folder.resolve("client"),
                            List.of(String.join(",", addresses), "", "", ""))) {
                client.call("register", SERVICE, "{'ip':'127.0.0.1','port':" + STEADY_PORT + "}");
                client.call("subscribe", SERVICE);
                awaitList(client, Set.of(STEADY_PORT));
                awaitCall(consumer, "hello");
                roll(cluster, client, consumer);
                assertThat(provider.isAlive()).isTrue();
            }
        }
    }

    private static void roll(ProcessCluster cluster, RealNacosClient client, RealDubbo consumer) {
        String override = providerPath(cluster.a) + "/override";
        Set<Integer> ports = new HashSet<>(Set.of(STEADY_PORT));
        for (RollcallProcess node : cluster.nodes) {
            RollcallProcess other = cluster.without(node).get(0);
            assertThat(other.put(override + "?status=OUT_OF_SERVICE").isGood()).isTrue();
            awaitCall(consumer, "No provider available");

            node.process().signal("TERM");
            Eventually.until(() -> !node.trySend("GET", "/health/ready", "", Eventually.PATIENCE)
                    .isGood());
            assertThat(other.delete(override).isGood()).isTrue();
            int port = STEADY_PORT + ports.size();
            ports.add(port);
            other.post("/eureka/apps/" + SERVICE, withoutRenewals(port)).expect(204);

            awaitList(client, ports);
            awaitCall(consumer, "hello");
            node.restart();
            cluster.awaitWhole();
        }
        // The first list may be older than the registration.
        List<Set<Integer>> lists = new ArrayList<>();
        client.call("events", SERVICE).forEach(hosts -> lists.add(portsOf(hosts)));
        assertThat(lists.stream().dropWhile(Set::isEmpty)).isNotEmpty().allMatch(list -> list.contains(STEADY_PORT));
    }

    private static InstanceBody withoutRenewals(int port) {
        return InstanceBody.up(SERVICE, "orders-" + port)
                .with("port", Map.of("$", port, "@enabled", "true"))
                .with("leaseInfo", Map.of("durationInSecs", 3_600));
    }

    private static String providerPath(RollcallProcess node) {
        return Eventually.present(
                "the provider",
                () -> node.json("/eureka/apps").findParents("instanceId").stream()
                        .filter(instance -> instance.path("app").asText().startsWith("PROVIDERS:"))
                        .map(instance ->
                                "/api/v1/instances/" + instance.path("app").asText() + "/"
                                        + instance.path("instanceId").asText())
                        .findFirst());
    }

    private static void awaitList(RealNacosClient client, Set<Integer> ports) {
        Eventually.asserted(
                () -> assertThat(portsOf(client.call("event", SERVICE))).isEqualTo(ports));
    }

    private static void awaitCall(RealDubbo consumer, String answer) {
        Eventually.asserted(() -> assertThat(consumer.call()).contains(answer));
    }

    private static Set<Integer> portsOf(JsonNode hosts) {
        return hosts.findValues("port").stream().map(JsonNode::asInt).collect(Collectors.toSet());
    }
}
