package io.rollcall.server.protocol.dns;

import static io.rollcall.server.protocol.dns.DnsNode.query;
import static io.rollcall.server.registry.routing.Backends.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.discovery.ScriptedDns;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Instances that have only a host name. */
@Tag("system")
class HostNamesTest {

    private static final String DB = "db.service.rollcall";
    private static final String HOST = "db.example";

    private final DnsNode dns = new DnsNode(64 << 20);
    private final ScriptedDns resolver = dns.node.resolver;
    private final InstanceKey db = dns.node.register(at("DB", "a", HOST, 5432));

    HostNamesTest() {
        resolver.hosts.put(HOST, List.of("10.0.0.1"));
    }

    @AfterEach
    void close() {
        resolver.resume();
        dns.close();
    }

    private void awaitMetric(String name, int value) {
        Eventually.asserted(() -> assertThat(dns.metrics()).contains("registry_dns_" + name + " " + value + ".0"));
    }

    /** Returns once the query waits. */
    private CompletableFuture<List<String>> askAndWait(String name) {
        awaitMetric("waiting_queries", 0);
        CompletableFuture<List<String>> answer =
                CompletableFuture.supplyAsync(() -> dns.values(name, Type.A), task -> new Thread(task).start());
        awaitMetric("waiting_queries", 1);
        return answer;
    }

    @Test
    void the_first_query_gets_the_addresses_and_srv_keeps_the_name() {
        resolver.hosts.put(HOST, List.of("10.0.0.1", "fd00::1", "10.0.0.2"));

        assertThat(dns.values(DB, Type.A)).containsExactlyInAnyOrder("10.0.0.1", "10.0.0.2");
        assertThat(dns.values(DB, Type.AAAA)).containsExactly("fd00:0:0:0:0:0:0:1");
        assertThat(dns.values(DB, Type.CNAME)).isEmpty();
        assertThat(dns.values(DB, Type.SRV)).containsExactly("1 1 5432 db.example.");
        assertThat(resolver.asked).hasValue(1);
    }

    @Test
    void names_and_registered_addresses_make_one_list_without_duplicates() {
        resolver.hosts.put("other.example", List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        dns.node.register(at("DB", "b", "other.example", 5432));
        dns.node.register(at("DB", "c", "10.0.0.3", 5432));
        dns.node.register(at("DB", "d", "unknown.example", 5432));

        assertThat(dns.values(DB, Type.A)).containsExactlyInAnyOrder("10.0.0.1", "10.0.0.2", "10.0.0.3");
        assertThat(dns.values(DB, Type.AAAA)).isEmpty();
    }

    @Test
    void a_frequent_client_follows_a_moved_name_without_waiting() {
        dns.values(DB, Type.A);
        resolver.hosts.put(HOST, List.of("10.0.0.2"));
        resolver.stall(HOST);
        dns.node.pass(HostAddresses.REFRESH);

        assertThat(dns.values(DB, Type.A)).containsExactly("10.0.0.1");

        resolver.resume();
        awaitMetric("host_lookups_total{result=\"found\"}", 2);
        assertThat(dns.values(DB, Type.A)).containsExactly("10.0.0.2");
    }

    @Test
    void a_rare_client_gets_the_new_address_at_once() {
        dns.values(DB, Type.A);
        resolver.hosts.put(HOST, List.of("10.0.0.2"));
        dns.node.pass(HostAddresses.OUTDATED);

        assertThat(dns.values(DB, Type.A)).containsExactly("10.0.0.2");
    }

    @Test
    void a_failure_gives_the_last_address_or_else_the_cname() {
        resolver.away = true;
        assertThat(dns.values(DB, Type.A)).containsExactly("db.example.");

        for (boolean isAway : List.of(false, true)) {
            resolver.away = isAway;
            dns.node.pass(HostAddresses.OUTDATED);
            assertThat(dns.values(DB, Type.A)).containsExactly("10.0.0.1");
        }
        awaitMetric("host_lookups_total{result=\"failed\"}", 2);
    }

    @Test
    void a_datagram_waits_for_one_second_and_delays_no_other_query() {
        resolver.stall(HOST);
        resolver.hosts.put("cache.example", List.of("10.0.0.9"));
        dns.node.register(at("CACHE", "a", "cache.example", 6379));
        CompletableFuture<List<String>> answer = askAndWait(DB);

        dns.node.pass(Duration.ofMillis(999));
        assertThat(dns.values("cache.service.rollcall", Type.A)).containsExactly("10.0.0.9");
        assertThat(answer).isNotDone();

        dns.node.pass(Duration.ofMillis(1));
        assertThat(answer.join()).containsExactly("db.example.");
        assertThat(dns.values(DB, Type.A)).containsExactly("db.example.");
        assertThat(resolver.asked).hasValue(2);
        assertThat(dns.metrics()).contains("registry_dns_queries_total{code=\"NOERROR\",transport=\"udp\"} 3.0");
    }

    @Test
    void an_instance_that_leaves_during_the_wait_is_not_in_the_answer() {
        resolver.stall(HOST);
        CompletableFuture<List<String>> answer = askAndWait(DB);

        dns.node.cancel(db);
        resolver.resume();

        assertThat(answer.join()).isEmpty();
    }

    @Test
    void a_connection_gets_later_answers_first_and_the_awaited_one_also_after_it_has_stopped_sending()
            throws IOException {
        resolver.stall(HOST);
        try (Socket socket = dns.connect()) {
            socket.getOutputStream().write(DnsNode.framed(query(DB, Type.A)));
            assertThat(DnsNode.exchange(socket, query(DB, Type.SRV))
                            .getQuestion()
                            .getType())
                    .isEqualTo(Type.SRV);
            socket.shutdownOutput();
            // The listener has seen the end of the input once it has served a later connection.
            dns.tcp(query(DB, Type.SRV));

            resolver.resume();

            assertThat(DnsNode.values(DnsNode.receive(socket), Section.ANSWER)).containsExactly("10.0.0.1");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void queries_beyond_the_limit_do_not_wait_and_a_lost_connection_gives_its_room_back() throws IOException {
        resolver.stall(HOST);
        try (Socket socket = dns.connect()) {
            socket.setSoLinger(true, 0);
            for (int i = 0; i < 2_000; i++) {
                socket.getOutputStream().write(DnsNode.framed(query(DB, Type.A)));
            }

            assertThat(DnsNode.values(DnsNode.receive(socket), Section.ANSWER)).containsExactly("db.example.");
            assertThat(dns.node.budget.used(Share.REQUEST_BODIES))
                    .isBetween(WaitingQueries.MAX_BYTES - 1_000L, (long) WaitingQueries.MAX_BYTES);
        }
        resolver.resume();

        awaitMetric("waiting_queries", 0);
        Eventually.until(() -> dns.node.budget.used(Share.REQUEST_BODIES) == 0);
    }

    @Test
    void a_host_name_can_be_asked_for_only_while_srv_records_have_it_as_their_target() {
        resolver.hosts.put("unregistered.example", List.of("10.0.0.9"));
        dns.values(DB, Type.SRV);
        assertThat(dns.code("unregistered.example")).isEqualTo("REFUSED");
        assertThat(resolver.asked).hasValue(0);

        assertThat(dns.values("DB.example", Type.A)).containsExactly("10.0.0.1");
        assertThat(dns.ask(HOST, Type.AAAA).getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(dns.ask(HOST, Type.MX).getRcode()).isEqualTo(Rcode.REFUSED);

        dns.node.cancel(db);
        dns.node.pass(HostAddresses.TARGET_GRACE);
        assertThat(dns.code(HOST)).isEqualTo("NOERROR");
        dns.node.pass(Duration.ofSeconds(1));
        assertThat(dns.code(HOST)).isEqualTo("REFUSED");
    }

    @Test
    void a_service_label_gives_each_host_name_a_target_below_the_application() {
        resolver.hosts.put("other.example", List.of("10.0.0.2"));
        dns.node.register(at("DB", "b", "other.example", 5433));

        Message response = dns.ask("_mongodb._tcp." + DB, Type.SRV);

        assertThat(response.getSection(Section.ANSWER))
                .map(SRVRecord.class::cast)
                .allMatch(srv -> srv.getTarget().toString().endsWith(".addr." + DB + "."))
                .map(srv -> dns.values(srv.getTarget().toString(true), Type.A) + ":" + srv.getPort())
                .containsExactlyInAnyOrder("[10.0.0.1]:5432", "[10.0.0.2]:5433");
    }

    @Test
    void the_number_of_names_and_of_their_addresses_has_limits() {
        resolver.hosts.put(
                HOST, IntStream.range(0, 20).mapToObj(i -> "10.0.0." + i).toList());
        for (String app : List.of("one", "two")) {
            for (int i = 0; i < 260; i++) {
                resolver.hosts.put(app + i + ".example", List.of("10.1." + i / 250 + "." + i % 250));
                dns.node.register(at(app, "i" + i, app + i + ".example", 80));
            }
            assertThat(dns.tcp(query(app + ".service.rollcall", Type.A)).getSection(Section.ANSWER))
                    .hasSize(HostAddresses.MAX_NAMES);
        }

        assertThat(dns.values(DB, Type.A)).hasSize(HostAddresses.MAX_ADDRESSES);
        // 2 % of a budget of 30 MiB.
        awaitMetric("host_names", 307);
        awaitMetric("host_names_dropped_total", 2 * 256 + 1 - 307);
    }

    @Test
    void names_that_have_failed_do_not_take_the_threads_of_other_names() {
        List<String> dead = IntStream.range(0, HostAddresses.THREADS)
                .mapToObj(i -> "dead" + i + ".example")
                .toList();
        dead.forEach(host -> dns.node.register(at("DEAD", host, host, 80)));
        dns.code("dead.service.rollcall");
        dead.forEach(resolver::stall);
        dns.node.pass(HostAddresses.REFRESH);
        dns.code("dead.service.rollcall");

        assertThat(dns.values(DB, Type.A)).containsExactly("10.0.0.1");
    }

    @Test
    void a_setting_turns_the_look_ups_off() {
        try (DnsNode plain = new DnsNode("dns.resolve-hosts=false")) {
            plain.node.register(at("DB", "a", HOST, 5432));

            assertThat(plain.values(DB, Type.A)).containsExactly("db.example.");
            assertThat(plain.code(HOST)).isEqualTo("REFUSED");
            assertThat(plain.node.resolver.asked).hasValue(0);
        }
    }
}
