package io.rollcall.server.platform.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.testkit.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The real DNS client against a name server in the test. */
class JdkDnsTest {
    private static final int NAME_ERROR = 3;

    /** Sends the same answer to every question, until it is closed. */
    private static final class NameServer implements AutoCloseable {
        private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        private final List<Dns.Target> targets;

        NameServer(List<Dns.Target> targets) throws IOException {
            this.targets = targets;
            Thread thread = new Thread(this::serve, "name server");
            thread.setDaemon(true);
            thread.start();
        }

        List<Dns.Target> ask() throws IOException {
            return new JdkDns("dns://127.0.0.1:" + socket.getLocalPort(), Eventually.PATIENCE)
                    .targets("_rollcall._tcp.example.org");
        }

        private void serve() {
            byte[] buffer = new byte[1_500];
            try {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                    socket.receive(packet);
                    byte[] answer = answer(Arrays.copyOf(buffer, packet.getLength()));
                    socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
                }
            } catch (IOException closed) {
                assertThat(socket.isClosed()).isTrue();
            }
        }

        /** RFC 1035, 4.1: repeats the question and adds an SRV record (RFC 2782) for each target. */
        private byte[] answer(byte[] query) throws IOException {
            int end = 12;
            while (query[end] != 0) {
                end += query[end] + 1;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.write(query, 0, 2);
            out.writeShort(0x8580 | (targets.isEmpty() ? NAME_ERROR : 0));
            out.writeShort(1);
            out.writeShort(targets.size());
            out.writeInt(0);
            out.write(query, 12, end + 5 - 12);
            for (Dns.Target target : targets) {
                byte[] name = name(target.host());
                out.writeShort(0xc00c);
                out.writeShort(33);
                out.writeShort(1);
                out.writeInt(5);
                out.writeShort(6 + name.length);
                out.writeShort(10);
                out.writeShort(20);
                out.writeShort(target.port());
                out.write(name);
            }
            return bytes.toByteArray();
        }

        private static byte[] name(String host) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (String label : host.isEmpty() ? new String[0] : host.split("\\.", -1)) {
                bytes.write(label.length());
                bytes.write(label.getBytes(StandardCharsets.US_ASCII));
            }
            bytes.write(0);
            return bytes.toByteArray();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    @Test
    void the_targets_of_a_service_come_from_its_srv_records() throws IOException {
        List<Dns.Target> targets = List.of(new Dns.Target("a.example.org", 8_761), new Dns.Target("b", 65_535));
        try (NameServer server = new NameServer(targets)) {
            assertThat(server.ask()).containsExactlyInAnyOrderElementsOf(targets);
        }
    }

    @Test
    void an_unknown_service_is_an_error() throws IOException {
        try (NameServer server = new NameServer(List.of())) {
            assertThatThrownBy(server::ask)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no SRV record of _rollcall._tcp.example.org was found");
        }
        try (NameServer server = new NameServer(List.of(new Dns.Target("", 0)))) {
            assertThatThrownBy(server::ask)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("there is no SRV record");
        }
    }

    @Test
    void a_silent_name_server_times_out() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            JdkDns dns = new JdkDns("dns://127.0.0.1:" + silent.getLocalPort(), Duration.ofMillis(10));

            assertThatThrownBy(() -> dns.targets("_rollcall._tcp.example.org")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void a_host_name_resolves_to_its_addresses() throws IOException {
        assertThat(new JdkDns().addresses("localhost")).contains("127.0.0.1");
        // The JDK finds this name unknown without asking a name server.
        assertThatThrownBy(() -> new JdkDns().addresses("[no.such.host]"))
                .isInstanceOf(IOException.class)
                .hasMessage("no address of [no.such.host] was found");
    }
}
