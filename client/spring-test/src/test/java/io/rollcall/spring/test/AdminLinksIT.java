package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.rollcall.spring.test.SmallApplications.Admin;
import io.rollcall.spring.test.SmallApplications.Plain;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Spring Boot Admin for instances that register no links, once with the Netflix client and once with the starter. */
@Tag("contract")
@Tag("system")
@WithRollcall
class AdminLinksIT {
    private static final String SERVICES = """
            {"kind": "ServiceList", "metadata": {}, "items": [{
              "metadata": {"name": "pod", "namespace": "shop", "annotations": {"rollcall/metadata.management.port": "PORT"}},
              "spec": {"ipFamilies": ["IPv4"], "ports": [{"name": "http", "port": 80, "protocol": "TCP"}]}}]}""";
    private static final String SLICES = """
            {"kind": "EndpointSliceList", "metadata": {}, "items": [{
              "metadata": {"name": "pod-x", "namespace": "shop", "labels": {"kubernetes.io/service-name": "pod"}},
              "addressType": "IPv4", "ports": [{"name": "http", "port": 1, "protocol": "TCP"}],
              "endpoints": [{"addresses": ["127.0.0.1"], "conditions": {"ready": true}}]}]}""";

    private final int podPort = Ports.free();

    @Test
    void admin_shows_a_pod_and_a_nacos_instance_as_up(TestRegistry registry, @TempDir Path folder) throws Exception {
        int port = Ports.free();
        int nacosPort = Ports.freePair(1_000);
        int providerPort = Ports.free();
        try (JdkServer apiServer = new JdkServer(this::listPod);
                TestProcess node = TestProcess.javaIn(
                        folder,
                        List.of(
                                "-jar",
                                Path.of(ServerJar.unpacked().toURI()).toString(),
                                "--port=" + port,
                                "--nacos.port=" + nacosPort,
                                "--remotes=pods=kubernetes http://127.0.0.1:" + apiServer.port() + " namespace=shop",
                                "--fallback=public=+pods"));
                ContractRig rig = new ContractRig(registry)) {
            // Only the starter's converter applies Admin's own setting for the path.
            String path = Difference.STARTER ? "/manage" : "/actuator";
            for (int each : List.of(podPort, providerPort)) {
                rig.start(
                        Plain.class,
                        "unregistered",
                        "eureka.client.enabled=false",
                        "server.port=" + each,
                        "management.endpoints.web.base-path=" + path);
            }
            String register = "/nacos/v1/ns/instance?serviceName=nacos&ephemeral=false&ip=127.0.0.1&port=";
            Eventually.asserted(() -> assertThat(HttpTarget.at(nacosPort)
                            .trySend("POST", register + providerPort, "", Eventually.PATIENCE)
                            .text())
                    .as(node::output)
                    .isEqualTo("ok"));

            var admin = rig.start(
                    Admin.class,
                    "admin",
                    ContractRig.URL + "http://127.0.0.1:" + port + "/eureka/",
                    "eureka.client.register-with-eureka=false",
                    "spring.boot.admin.discovery.converter.management-context-path=" + path);

            Eventually.asserted(
                    () -> assertThat(Admin.statuses(admin)).containsExactlyInAnyOrder("POD UP", "NACOS UP"));
        } finally {
            ContractRig.awaitStops();
        }
    }

    private void listPod(HttpExchange exchange) throws IOException {
        String list = exchange.getRequestURI().getPath().endsWith("/services") ? SERVICES : SLICES;
        byte[] body = list.replace("PORT", Integer.toString(podPort)).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }
}
