package io.rollcall.server.system.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Spring Cloud Alibaba and a Spring Cloud Netflix application, in one namespace of a secured cluster. */
@Tag("system")
class AlibabaAndNetflixIT {
    private static final String NAMESPACE = "shop";

    private final Path folder;

    private final int alibabaPort = Ports.free();
    private final int netflixPort = Ports.free();
    private final HttpTarget alibaba = HttpTarget.at(alibabaPort);
    private final HttpTarget netflix = HttpTarget.at(netflixPort);
    private final List<TestProcess> applications = new ArrayList<>();
    private final List<String> wrongAnswers = new CopyOnWriteArrayList<>();

    AlibabaAndNetflixIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        applications.forEach(TestProcess::kill);
        applications.forEach(application -> System.out.println(application.output()));
    }

    @Test
    void they_call_each_other_by_name_while_one_node_after_the_other_is_killed() throws Exception {
        String alibabaClasses = NacosPrograms.classPath(NacosPrograms.NEWEST);
        String netflixClasses = SpringEurekaServer.classPath();
        try (ProcessCluster cluster = new ProcessCluster(folder).secured()) {
            List<String> nacosAddresses = new ArrayList<>();
            for (RollcallProcess node : cluster.nodes) {
                int port = Ports.freePair(1_000);
                node.with("nacos.port=" + port);
                nacosAddresses.add("https://127.0.0.1:" + port);
            }
            SecuredSetup setup = cluster.a.setup().orElseThrow();
            String credentials = addName(cluster, setup);
            cluster.start();
            startAlibaba(alibabaClasses, setup, nacosAddresses, credentials);
            startNetflix(netflixClasses, cluster, setup, credentials);
            for (HttpTarget application : List.of(alibaba, netflix)) {
                Eventually.until(() -> application
                        .trySend("GET", "/name", "", Eventually.PATIENCE)
                        .isGood());
            }
            Eventually.asserted(() -> assertThat(calls()).containsExactly("orders called cart", "cart called orders"));
            assertThat(cluster.a.instances()).as("the namespace public").contains(Set.of());

            int round = 0;
            for (RollcallProcess killed : cluster.nodes) {
                killed.kill();
                requireFreshLists(cluster.without(killed), ++round);
                killed.start();
                callUntil(killed + " to be ready", killed::isReady);
                cluster.awaitWhole();
            }

            assertThat(wrongAnswers).isEmpty();
        }
    }

    /** Gives all nodes the same line, which the tokens of the Nacos client need. */
    private static String addName(ProcessCluster cluster, SecuredSetup setup) throws IOException {
        Path first = setup.nodeFolder().resolve("access");
        String credentials = SecuredSetup.addName("shop", "register@" + NAMESPACE + "=ORDERS,CART", first);
        for (RollcallProcess other : cluster.without(cluster.a)) {
            Files.copy(
                    first, setup.folder().resolve(other.name()).resolve("access"), StandardCopyOption.REPLACE_EXISTING);
        }
        return credentials;
    }

    /** Cached lists would let the calls succeed without any node. So both must see a change, and keep their leases. */
    private void requireFreshLists(List<RollcallProcess> alive, int round) {

        // Nacos clients see only one of several instances with the same address.
        Instance marker = Instance.of("marker", "m" + round, "localhost", "127.0.0.1", new Port(round, true))
                .withLease(new LeaseTerms(30, 3_600));
        alive.get(0)
                .post("/ns/" + NAMESPACE + "/eureka/apps/MARKER", InstanceBody.of(marker))
                .expect(204);
        callUntil(
                "both to see the new instance",
                () -> Stream.of(alibaba, netflix)
                        .allMatch(application ->
                                application.get("/count/marker").text().equals("" + round)));
        for (String application : List.of("ORDERS", "CART")) {
            callUntil(
                    "a live node to keep the lease of " + application,
                    () -> alive.stream()
                            .map(node -> node.read("/ns/" + NAMESPACE + "/api/v1/applications/" + application)
                                    .at("/instances/0"))
                            .anyMatch(instance -> instance.has("id") && !instance.hasNonNull("vouchedBy")));
        }
    }

    private void callUntil(String what, Callable<Boolean> condition) {
        Eventually.until(what, () -> {
            calls().stream()
                    .filter(answer -> !answer.matches("orders called cart|cart called orders"))
                    .forEach(wrongAnswers::add);
            return condition.call();
        });
    }

    private List<String> calls() {
        return List.of(
                alibaba.trySend("GET", "/call/cart", "", Eventually.PATIENCE).text(),
                netflix.trySend("GET", "/call/orders", "", Eventually.PATIENCE).text());
    }

    private void startAlibaba(String classes, SecuredSetup setup, List<String> addresses, String credentials)
            throws Exception {
        List<String> properties = new ArrayList<>(NacosPrograms.securedAlibaba(setup, addresses, credentials));
        properties.add("spring.cloud.nacos.discovery.namespace=" + NAMESPACE);
        start(classes, "orders", alibabaPort, properties);
    }

    private void startNetflix(String classes, ProcessCluster cluster, SecuredSetup setup, String credentials)
            throws URISyntaxException {
        List<String> properties = new ArrayList<>(setup.springTrust());
        properties.addAll(List.of(
                cluster.nodes.stream()
                        .map(node -> "https://" + credentials + "@" + node.address() + "/ns/" + NAMESPACE + "/eureka/")
                        .collect(Collectors.joining(",", "eureka.client.service-url.defaultZone=", "")),
                "eureka.client.jersey.enabled=false",
                "eureka.client.registry-fetch-interval-seconds=1",
                "eureka.instance.lease-renewal-interval-in-seconds=1",
                "eureka.instance.hostname=localhost",
                "eureka.instance.ip-address=127.0.0.1"));
        start(classes, "cart", netflixPort, properties);
    }

    private void start(String classes, String name, int port, List<String> properties) throws URISyntaxException {
        applications.add(NacosPrograms.startSpring(folder, classes, name, port, properties));
    }
}
