package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a process with the Java client, at a node with the default settings. */
@Tag("system")
class KilledClientIT {
    /** A home's only instance is never late, and an expired one is removed. So only the close can cause the skip. */
    @Test
    void a_killed_java_client_is_skipped_because_its_connection_ends() {
        int port = Ports.free();
        try (RollcallProcess node = new RollcallProcess().started();
                TestProcess backend = TestProcess.java(List.of(
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledClientIT.class.getName(),
                        node.serviceUrl(),
                        "" + port))) {
            Eventually.until(() ->
                    node.read("/api/v1/cluster").at("/crashDetection/covered").asInt() == 1);

            backend.kill();

            Eventually.asserted(() -> assertThat(node.read("/eureka/apps").findValuesAsText("status"))
                    .containsExactly("UNKNOWN"));
            assertThat(CommandRun.of("why", "orders", "o-1", "--at", node.url()).out())
                    .contains("closed its connection; a probe of 127.0.0.1:" + port + " was refused");
        }
    }

    /** Listens, registers and watches. Takes the URL of a node, and its own port. */
    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[1]);
        Instance instance = Instance.of("ORDERS", "o-1", "127.0.0.1", "127.0.0.1", new Port(port, true));
        try (ServerSocket server = new ServerSocket(port, 5, InetAddress.getLoopbackAddress());
                RegistryClient client = RegistryClient.start(ClientSettings.builder()
                        .server(arguments[0])
                        .instance(instance)
                        .build())) {
            client.readyAsync().toCompletableFuture().join();
            while (true) {
                server.accept().close();
            }
        }
    }
}
