package io.rollcall.server.protocol.dns;

import static io.rollcall.server.protocol.dns.DnsNode.exchange;
import static io.rollcall.server.protocol.dns.DnsNode.query;
import static io.rollcall.server.registry.routing.Backends.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.format.Pieces;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Connections, their limits, and floods. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DnsSocketsTest {

    private final Message small = query("rollcall", Type.SOA);
    private final Message large = query("many.service.rollcall", Type.SRV);

    @AutoClose
    private final DnsNode dns = new DnsNode("dns.connections=2");

    @BeforeAll
    void register() {
        IntStream.range(0, 300).forEach(i -> dns.node.register(numbered("MANY", i)));
    }

    private void awaitConnections(int count) {
        Eventually.asserted(() -> assertThat(dns.metrics()).contains("registry_dns_connections " + count + ".0"));
    }

    @Test
    void a_query_may_arrive_byte_by_byte() throws IOException {
        try (Socket socket = dns.connect()) {
            socket.setTcpNoDelay(true);
            for (byte one : DnsNode.framed(small)) {
                socket.getOutputStream().write(one);
            }

            assertThat(DnsNode.receive(socket).getSection(Section.ANSWER)).hasSize(1);
        }
    }

    @Test
    void a_client_that_reads_late_holds_one_response_in_the_budget_and_delays_no_other_client() throws IOException {
        awaitConnections(0);
        try (Socket late = new Socket()) {
            late.setReceiveBufferSize(4_096);
            late.connect(new InetSocketAddress(DnsNode.LOOPBACK, dns.server.port()));
            for (int i = 0; i < 30; i++) {
                late.getOutputStream().write(DnsNode.framed(large));
            }

            Eventually.until(() -> dns.node.budget.used(Share.UNREAD_ANSWERS) > 0);
            assertThat(dns.node.budget.used(Share.UNREAD_ANSWERS)).isLessThan(20_000);
            assertThat(dns.tcp(small).getRcode()).isEqualTo(Rcode.NOERROR);
            for (int i = 0; i < 15; i++) {
                assertThat(DnsNode.receive(late).getSection(Section.ANSWER)).hasSize(300);
            }
        }
        Eventually.until(() -> dns.node.budget.used(Share.UNREAD_ANSWERS) == 0);
    }

    @Test
    void clients_that_do_not_read_take_at_most_a_quarter_of_the_room_for_unread_answers() throws IOException {
        List<Socket> stalled = new ArrayList<>();
        try (DnsNode small = new DnsNode(32 << 20)) {
            IntStream.range(0, 1_000).forEach(i -> small.node.register(numbered("MANY", i)));
            HeapBudget budget = small.node.budget;
            for (int i = 0; i < 40; i++) {
                Socket socket = new Socket();
                stalled.add(socket);
                socket.setReceiveBufferSize(4_096);
                socket.connect(new InetSocketAddress(DnsNode.LOOPBACK, small.server.port()));
                byte[] query = DnsNode.framed(large);
                socket.getOutputStream().write(Pieces.join(Collections.nCopies(10, query)));
            }

            Eventually.asserted(
                    () -> assertThat(small.metrics()).doesNotContain("registry_dns_connections_dropped_total 0.0"));
            Eventually.asserted(() -> assertThat(budget.used(Share.UNREAD_ANSWERS))
                    .isBetween(1L, budget.capacity(Share.UNREAD_ANSWERS) / 4));
            assertThat(small.tcp(large).getRcode()).isEqualTo(Rcode.NOERROR);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void a_large_application_gets_servfail_while_the_budget_has_no_room_for_its_records() {
        try (DnsNode full = new DnsNode()) {
            IntStream.range(0, 3_000).forEach(i -> full.node.register(numbered("MANY", i)));
            full.node.register(numbered("FEW", 1));
            long others = full.node.budget.room(Share.READS);
            full.node.budget.take(Share.READS, others);

            Message refused = full.ask("many.service.rollcall", Type.A);
            assertThat(refused.getRcode()).isEqualTo(Rcode.SERVFAIL);
            assertThat(refused.getOPT().toString()).contains("heap budget");
            assertThat(full.code("few.service.rollcall")).isEqualTo("NOERROR");

            full.node.budget.giveBack(Share.READS, others);
            assertThat(full.code("many.service.rollcall")).isEqualTo("NOERROR");
        }
    }

    @Test
    void a_connection_that_completes_no_query_is_closed() throws IOException {
        awaitConnections(0);
        try (Socket slow = dns.connect();
                Socket active = dns.connect()) {
            awaitConnections(2);
            dns.node.pass(TcpListener.IDLE.minusSeconds(1));
            slow.getOutputStream().write(0);
            exchange(active, small);
            // The listener notes the time after it has sent a response, so only the second one proves that.
            exchange(active, small);

            dns.node.pass(Duration.ofSeconds(1));
            // The listener looks for idle connections each time that it wakes up.
            exchange(active, small);

            awaitConnections(1);
            assertThat(exchange(active, small).getRcode()).isEqualTo(Rcode.NOERROR);
        }
    }

    @Test
    void at_the_limit_a_new_connection_replaces_the_one_that_has_been_idle_longest() throws IOException {
        awaitConnections(0);
        try (Socket older = dns.connect();
                Socket idle = dns.connect()) {
            exchange(idle, small);
            exchange(older, small);

            assertThat(dns.tcp(small).getRcode()).isEqualTo(Rcode.NOERROR);

            assertThat(idle.getInputStream().read()).isEqualTo(-1);
            assertThat(exchange(older, small).getRcode()).isEqualTo(Rcode.NOERROR);
            assertThat(dns.metrics()).doesNotContain("registry_dns_connections_dropped_total 0.0");
        }
    }

    @Test
    void a_length_that_no_query_has_closes_the_connection() throws IOException {
        try (Socket socket = dns.connect()) {
            socket.getOutputStream().write(new byte[] {'G', 'E'});

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void a_client_outside_the_allowed_networks_gets_one_refusal_and_loses_its_connection() throws IOException {
        try (DnsNode other = new DnsNode("dns.allow=10.0.0.0/8");
                Socket socket = other.connect()) {
            assertThat(exchange(socket, small).getRcode()).isEqualTo(Rcode.REFUSED);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(other.metrics()).contains("registry_dns_queries_total{code=\"REFUSED\",transport=\"tcp\"} 1.0");
        }
    }

    @Test
    void renewals_and_tcp_are_answered_during_a_flood_of_datagrams() {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> flood =
                CompletableFuture.runAsync(() -> flood(isOver), task -> new Thread(task).start());
        try {
            Eventually.asserted(() -> assertThat(dns.metrics()).doesNotContain("registry_dns_truncated_total 0.0"));
            for (int i = 0; i < 20; i++) {
                dns.node.put("/eureka/apps/MANY/n" + i).expect(200);
            }
            assertThat(dns.tcp(small).getRcode()).isEqualTo(Rcode.NOERROR);
            assertThat(flood).isNotDone();
        } finally {
            isOver.set(true);
            flood.join();
        }
    }

    private void flood(AtomicBoolean isOver) {
        byte[] query = large.toWire();
        try (DatagramSocket socket = new DatagramSocket()) {
            while (!isOver.get()) {
                socket.send(new DatagramPacket(query, query.length, DnsNode.LOOPBACK, dns.server.port()));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void a_taken_port_is_reported_with_its_key() {
        assertThatThrownBy(() -> new DnsNode("dns.port=" + dns.server.port()).close())
                .hasMessageContaining("cannot listen on 127.0.0.1 port " + dns.server.port() + " (dns.port)");
    }
}
