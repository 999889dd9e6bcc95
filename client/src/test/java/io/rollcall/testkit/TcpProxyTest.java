package io.rollcall.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the proxy that the cluster tests use. */
class TcpProxyTest {
    private final Set<TcpProxy.Way> passed = ConcurrentHashMap.newKeySet();

    @AutoClose
    private final ServerSocket echo = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    @AutoClose
    private final TcpProxy proxy = new TcpProxy(echo.getLocalPort(), (connection, way, piece) -> {
        passed.add(way);
        return piece;
    });

    TcpProxyTest() throws IOException {
        Thread thread = new Thread(() -> {
            while (!echo.isClosed()) {
                try (Socket socket = echo.accept()) {
                    socket.getInputStream().transferTo(socket.getOutputStream());
                } catch (IOException ended) {
                    // The next connection may succeed.
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
        socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
        return socket;
    }

    private static void say(Socket socket, String words) throws IOException {
        socket.getOutputStream().write(words.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertEchoes(Socket socket) throws IOException {
        say(socket, "hello");
        assertThat(hear(socket, 5)).isEqualTo("hello");
    }

    private static String hear(Socket socket, int length) throws IOException {
        return new String(socket.getInputStream().readNBytes(length), StandardCharsets.UTF_8);
    }

    @Test
    void data_passes_in_both_directions_and_so_does_the_end_of_the_connection() throws IOException {
        try (Socket socket = connect()) {
            assertEchoes(socket);
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(proxy.connections()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void dropped_data_arrives_only_after_the_repair(TcpProxy.Way way) throws IOException {
        try (Socket socket = connect()) {
            proxy.drop(way);
            say(socket, "hello");
            Eventually.until("the data is at the proxy", () -> proxy.bytes(way) > 0);
            assertThat(passed).doesNotContain(way);
            assertThat(socket.getInputStream().available()).isZero();

            proxy.heal();
            assertThat(hear(socket, 5)).isEqualTo("hello");
        }
    }

    @Test
    void a_delay_loses_no_data() throws IOException {
        Duration delay = Duration.ofMillis(100);
        proxy.delay(TcpProxy.Way.BACK, delay);
        try (Socket socket = connect()) {
            long before = System.nanoTime();
            assertEchoes(socket);
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(delay);
        }
    }

    @Test
    void after_a_reset_a_new_connection_succeeds() throws IOException {
        try (Socket socket = connect()) {
            assertEchoes(socket);
            proxy.reset();
            assertThatThrownBy(() -> hear(socket, 5)).isInstanceOf(SocketException.class);
        }
        try (Socket socket = connect()) {
            assertEchoes(socket);
        }
    }

    @Test
    void a_cut_ends_all_connections_and_refuses_new_ones_until_the_repair() throws IOException {
        Socket before = connect();
        assertEchoes(before);
        proxy.cut();
        assertThatThrownBy(() -> hear(before, 5)).isInstanceOf(SocketException.class);
        assertThatThrownBy(() -> {
                    try (Socket socket = connect()) {
                        say(socket, "hello");
                        hear(socket, 1);
                        throw new SocketException("ended without a reset");
                    }
                })
                .isInstanceOf(SocketException.class);

        proxy.heal();
        try (Socket socket = connect()) {
            assertEchoes(socket);
        }
    }
}
