package io.rollcall.server.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Real sockets on loopback, where the kernel completes a connect without delay. */
class SocketConnectorTest {
    private final ManualLoop loop = new ManualLoop();

    @AutoClose
    private final SocketConnector connector = new SocketConnector(loop);

    private Result connect(int port) {
        List<Result> results = new ArrayList<>();
        connector.connect(Ports.loopback(port), results::add);
        Eventually.until(() -> {
            loop.advance(Duration.ofMillis(50));
            return !results.isEmpty();
        });
        return results.get(0);
    }

    @Test
    void only_the_addresses_of_this_machine_are_its_own() throws IOException {
        assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
                .isNotEmpty()
                .allMatch(connector::isOwn);
        assertThat(connector.isOwn(InetAddress.getByName("203.0.113.77"))).isFalse();
    }

    @Test
    void a_server_that_greets_gets_no_byte_and_no_reset() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThat(connect(server.getLocalPort())).isEqualTo(Result.ACCEPTED);
            try (Socket accepted = server.accept()) {
                // After a reset, the second write would fail.
                for (int i = 0; i < 3; i++) {
                    accepted.getOutputStream().write(new byte[100]);
                    loop.advance(Duration.ofSeconds(1));
                }
                assertThat(accepted.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void a_closed_port_refuses() {
        assertThat(connect(Ports.refusing())).isEqualTo(Result.REFUSED);
    }

    @Tag("system")
    @Test
    @EnabledOnOs(OS.LINUX)
    void a_full_backlog_gives_no_answer() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Stream.generate(() -> connect(server.getLocalPort()))
                            .limit(10)
                            .filter(result -> result != Result.ACCEPTED)
                            .findFirst())
                    .contains(Result.UNANSWERED);
        }
    }
}
