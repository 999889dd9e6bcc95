package io.rollcall.server.system.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.CommandRun;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The acceptance test with unchanged Nacos clients. It starts a node with an access file. With {@code
 * -Dnacos.address=HOST:PORT} it uses a running Nacos server without logins instead, which shows that the test is right.
 */
@Tag("system")
class NacosClientsIT {
    private static final String NAMESPACE = "acceptance";
    private static final String GROUP = "PAY";
    private static final String USER = "apps";

    private static @Nullable RollcallProcess node;
    private static String address = System.getProperty("nacos.address", "");

    /** The test owns all ports that it registers, because a Nacos server connects to those of persistent instances. */
    private final List<Integer> ports = Ports.free(4);

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        // Skips the class before a node starts, if the clients are not built.
        NacosPrograms.classPath(NacosPrograms.NEWEST);
        if (address.isEmpty()) {
            int port = Ports.freePair(1_000);
            AccessList access = new AccessList(folder)
                    .add(USER, "register@" + NAMESPACE + "=*")
                    .add("ops", "admin");
            node = new RollcallProcess(
                            "nacos.port=" + port,
                            "access.file=" + access.path(),
                            "data-dir=" + folder.resolve("data"),
                            "self-preservation.enabled=false",
                            "log.requests=true")
                    .started();
            address = "127.0.0.1:" + port;
        }
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
            assertThat(node.output()).contains("accessToken=***").doesNotContain(AccessList.secret(USER), "ERROR");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.4.8", "2.0.4", "2.5.1", NacosPrograms.NEWEST, RealNacosClient.NODE_JS})
    @Execution(ExecutionMode.CONCURRENT)
    void a_client_registers_discovers_and_leaves(String version, @TempDir Path home) throws IOException {
        boolean isJava = !version.equals(RealNacosClient.NODE_JS);
        // A running server may still have the services of an earlier run.
        String service = "orders-" + ports.get(0);
        List<String> login = node == null ? List.of("", "") : List.of(USER, AccessList.secret(USER));
        try (RealNacosClient client =
                new RealNacosClient(version, GROUP, home, List.of(address, NAMESPACE, login.get(0), login.get(1)))) {
            Eventually.until(
                    "a connection", () -> client.call("status", "").asText().equals("UP"));
            registersAndSubscribes(client, service);
            if (node != null && isJava) {
                assertThat(CommandRun.of(
                                        "callers",
                                        GROUP + "@@" + service,
                                        "--at",
                                        operatorUrl(node),
                                        "--namespace",
                                        NAMESPACE)
                                .out())
                        .contains("is called by TILL, 1 instance.");
            }
            keepsPersistentInstances(client, "db-" + ports.get(0));
            if (isJava) {
                Eventually.asserted(() -> assertThat(client.call("services", ""))
                        .extracting(JsonNode::asText)
                        .contains(service));
                assertThat(client.call("config", "missing.yaml").asText())
                        .isEqualTo(node == null ? "null" : "error 403");
            }
            if (isJava) {
                maintainsServices(client, "maintained-" + ports.get(0));
            }
            if (isJava && version.compareTo("2.1") > 0) {
                registersBatches(client, "batch-" + ports.get(0));
            }
            client.call("register", service, instance(0, "'weight':1"));
            awaitEvent(client, service, 0, 1);
            if (node != null) {
                sharesTheRegistryWithEureka(node, client, service);
            }
            if (node != null && version.equals(NacosPrograms.NEWEST)) {
                assertThat(RollcallProcess.run(
                                "why",
                                GROUP + "@@" + service,
                                "127.0.0.1:" + ports.get(0),
                                "--at",
                                operatorUrl(node),
                                "--namespace",
                                NAMESPACE))
                        .contains("A Nacos client registered it.", "over Nacos");
            }

            client.kill();
            Eventually.asserted(() -> assertThat(portsOf(byHttp(service))).doesNotContain(ports.get(0)));
        }
    }

    private void registersAndSubscribes(RealNacosClient client, String service) {
        client.call("subscribe", service);
        String longLease = "&metadata=preserved.heart.beat.timeout%3D600000,preserved.ip.delete.timeout%3D600000";
        nacos().send("POST", "/instance" + about(service) + "&ip=127.0.0.1&port=" + ports.get(1) + longLease, "")
                .expect(200);
        awaitEvent(client, service, 1);

        String own = "'clusterName':'east','weight':2,'metadata':{'version':'7'}";
        client.call("register", service, instance(0, own));
        awaitEvent(client, service, 0, 1);
        for (JsonNode hosts : List.of(client.call("query", service), byHttp(service))) {
            assertThat(hosts)
                    .filteredOn(host -> host.path("port").asInt() == ports.get(0))
                    .singleElement()
                    .satisfies(host -> {
                        assertThat(host.path("clusterName").asText()).isEqualTo("east");
                        assertThat(host.path("weight").asDouble()).isEqualTo(2);
                        assertThat(host.path("healthy").asBoolean()).isTrue();
                        assertThat(host.path("metadata").toString()).isEqualTo("{\"version\":\"7\"}");
                    });
        }

        client.call("register", service, instance(0, own + ",'enabled':false"));
        awaitEvent(client, service, 1);
        client.call("register", service, instance(0, own));
        awaitEvent(client, service, 0, 1);
        client.call("deregister", service, instance(0, own));
        awaitEvent(client, service, 1);
    }

    private void keepsPersistentInstances(RealNacosClient client, String service) {
        client.call("register", service, instance(2, "'ephemeral':false"));
        Eventually.asserted(() -> assertThat(client.call("query", service).findValuesAsText("ephemeral"))
                .containsExactly("false"));
        client.call("deregister", service, instance(2, "'ephemeral':false"));
        Eventually.asserted(() -> assertThat(byHttp(service)).isEmpty());
    }

    private void maintainsServices(RealNacosClient client, String service) {
        client.call("register", service, instance(2, "'metadata':{'version':'7'}"));

        JsonNode results = client.call("maintain", service, instance(2, "'weight':5,'metadata':{'canary':'yes'}"));

        assertThat(results).extracting(JsonNode::asText).containsExactly(service, "true");
        Eventually.asserted(() -> {
            JsonNode host = byHttp(service).path(0);
            assertThat(host.path("weight").asInt()).isEqualTo(5);
            assertThat(host.path("metadata")).extracting(JsonNode::asText).containsExactlyInAnyOrder("7", "yes");
        });
    }

    private void registersBatches(RealNacosClient client, String service) {
        client.call("subscribe", service);
        client.call("batch", service, "[" + instance(2, "'weight':1") + "," + instance(3, "'weight':1") + "]");
        awaitEvent(client, service, 2, 3);
        client.call("batch", service, "[" + instance(3, "'weight':1") + "]");
        awaitEvent(client, service, 3);
    }

    private void sharesTheRegistryWithEureka(RollcallProcess rollcall, RealNacosClient client, String service) {
        HttpTarget operator = HttpTarget.of(operatorUrl(rollcall) + "/ns/" + NAMESPACE);
        String application = "/" + GROUP + "@@" + service;
        String own = "/eureka/apps" + application + "/127.0.0.1:" + ports.get(0);

        // The client's beat or its connection brings a cancelled instance back.
        operator.delete(own).expect(200);
        Eventually.until("the instance to return", () -> operator.get(own).status() == 200);

        JsonNode drain = operator.send(
                        "POST", "/api/v1/instances" + application + "/127.0.0.1:" + ports.get(1) + "/drain?wait=2s", "")
                .expect(200)
                .json();
        assertThat(drain.path("watchers").asInt() + drain.path("behind").asInt())
                .isPositive();
        awaitEvent(client, service, 0);

        // The Node.js client discards an empty list, so it gets the last instance as disabled.
        operator.put(own + "/status?value=OUT_OF_SERVICE").expect(200);
        Eventually.asserted(() -> assertThat(client.call("event", service).findValuesAsText("enabled"))
                .doesNotContain("true"));
        operator.delete(own + "/status?value=UP").expect(200);
    }

    private static String operatorUrl(RollcallProcess rollcall) {
        return "http://ops:" + AccessList.secret("ops") + "@" + rollcall.address();
    }

    private String instance(int index, String fields) {
        return "{'ip':'127.0.0.1','port':" + ports.get(index) + "," + fields + "}";
    }

    /** Waits until the client's listener has got exactly the instances with these indexes. */
    private void awaitEvent(RealNacosClient client, String service, int... indexes) {
        List<Integer> expected = IntStream.of(indexes).mapToObj(ports::get).toList();
        Eventually.asserted(
                () -> assertThat(portsOf(client.call("event", service))).containsExactlyInAnyOrderElementsOf(expected));
    }

    private static List<Integer> portsOf(JsonNode hosts) {
        return hosts.findValues("port").stream().map(JsonNode::asInt).toList();
    }

    private static HttpTarget nacos() {
        return HttpTarget.of("http://" + address + "/nacos/v1/ns");
    }

    private static String about(String service) {
        return "?namespaceId=" + NAMESPACE + "&serviceName=" + GROUP + "@@" + service + "&username=" + USER
                + "&password=" + AccessList.secret(USER);
    }

    private static JsonNode byHttp(String service) {
        return nacos().get("/instance/list" + about(service)).expect(200).json().path("hosts");
    }
}
