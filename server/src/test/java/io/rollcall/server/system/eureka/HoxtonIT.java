package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spring Cloud Hoxton on Java 8, with a secured node. Addresses, logins and trust come from the output of init. */
@Tag("system")
@LongRun
@SuppressWarnings("NullAway.Init")
class HoxtonIT {
    private static final String HOST = "127.0.0.1";
    /** A Eureka server ignores a peer with its own host name. */
    private static final String SERVER_HOST = "127.0.0.2";

    private static final String URLS = "eureka.client.service-url.defaultZone=";
    private static final String ORDERS = "/eureka/apps/ORDERS/";

    private final int gatewayPort = Ports.free();
    private SecuredSetup setup;

    @AutoClose
    private HoxtonApplications applications;

    @AutoClose
    private RollcallProcess node;

    @BeforeEach
    void runInit(@TempDir Path folder) throws IOException {
        int port = Ports.free();
        setup = SecuredSetup.create(folder, List.of("a=" + HOST + ":" + port));
        node = setup.node(port);
        applications = new HoxtonApplications(setup.folder().resolve("clients"));
    }

    @Test
    void with_only_the_printed_properties_ribbon_and_zuul_follow_a_drain_and_a_stop() {
        node.started();
        List<String> properties = printed("eureka.client.");
        startOrders("first", properties);
        TestProcess second = startOrders("second", properties);
        applications.start("Gateway", "gateway", HOST, gatewayPort, properties);
        awaitCallsReach("first", "second");

        drain("first");
        awaitCallsReach("second");
        undrain("first");
        awaitCallsReach("first", "second");

        second.stop();
        node.get(ORDERS + "second").expect(404);
        awaitCallsReach("first");
    }

    @Test
    void after_the_printed_keytool_command_a_server_replicates_in_both_directions() {
        applications.run(printed("keytool").get(0));
        String login =
                SecuredSetup.addName("servers", "eureka", setup.nodeFolder().resolve("access"));
        int port = Ports.freeAt(SERVER_HOST);
        ShowsInstances server = ShowsInstances.at("http://" + SERVER_HOST + ":" + port);
        node.with("eureka-peers=" + server.url() + "/eureka/", "sync.timeout=2s")
                .started();
        TestProcess moved = startOrders("moved", printed("eureka.client."));
        node.awaitStatus(200, ORDERS + "moved");
        drain("moved");

        String peers = URLS + "https://" + login + "@" + node.address() + "/eureka/";
        applications.start("Server", "server", SERVER_HOST, port, List.of(peers));
        awaitStatus(server, "moved", "OUT_OF_SERVICE");
        TestProcess staying = startOrders("staying", List.of(URLS + server.url() + "/eureka/"));
        applications.start("Gateway", "gateway", HOST, gatewayPort, printed("eureka.client."));
        awaitCallsReach("staying");

        undrain("moved");
        awaitStatus(server, "moved", "UP");
        awaitCallsReach("moved", "staying");
        server.put(ORDERS + "staying/status?value=OUT_OF_SERVICE").expect(200);
        awaitCallsReach("moved");

        staying.stop();
        node.awaitStatus(404, ORDERS + "staying");
        moved.stop();
        server.awaitStatus(404, ORDERS + "moved");
    }

    private List<String> printed(String part) {
        return setup.printed().lines().filter(line -> line.contains(part)).toList();
    }

    private TestProcess startOrders(String id, List<String> properties) {
        return applications.start("Orders", id, HOST, Ports.free(), properties);
    }

    private void drain(String id) {
        node.put(ORDERS + id + "/status?value=OUT_OF_SERVICE").expect(200);
    }

    private void undrain(String id) {
        node.delete(ORDERS + id + "/status?value=UP").expect(200);
    }

    private static void awaitStatus(ShowsInstances registry, String id, String status) {
        Eventually.asserted(() -> assertThat(
                        registry.read(ORDERS + id).at("/instance/status").asText())
                .isEqualTo(status));
    }

    /** Waits until Ribbon's RestTemplate and Zuul's route call exactly these instances, without a failure. */
    private void awaitCallsReach(String... ids) {
        ShowsInstances gateway = ShowsInstances.at("http://" + HOST + ":" + gatewayPort);
        for (String path : List.of("/ribbon", "/orders/id")) {
            Eventually.asserted(() -> assertThat(
                            Stream.generate(() -> gateway.get(path).text()).limit(6))
                    .as(path)
                    .containsOnly(ids));
        }
    }
}
