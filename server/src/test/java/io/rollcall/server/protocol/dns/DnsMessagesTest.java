package io.rollcall.server.protocol.dns;

import static io.rollcall.server.protocol.dns.DnsNode.query;
import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Sizes, truncation, EDNS, refusals and broken messages. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DnsMessagesTest {

    private static final String MANY = "many.service.rollcall";

    /** The header of a query with one question. */
    private static final String HEADER = "000700000001000000000000";

    @AutoClose
    private final DnsNode dns = new DnsNode("dns.allow=loopback, 10.0.0.0/8");

    private final Responder udp = dns.server.responder(Transport.UDP);

    @BeforeAll
    void register() {
        IntStream.range(0, 1_200).forEach(i -> dns.node.register(numbered("MANY", i)));
    }

    private Message from(String client, byte[] datagram) {
        return Objects.requireNonNull(DnsNode.respond(udp, datagram, client));
    }

    @ParameterizedTest
    @CsvSource({"A, 0, 512", "A, 100, 512", "A, 800, 800", "A, 4096, 1232", "SRV, 0, 512", "SRV, 65535, 1232"})
    void udp_sends_what_fits_and_sets_the_truncation_flag(String type, int offered, int limit) {
        Message response = dns.udp(
                offered == 0
                        ? query(MANY, Type.value(type))
                        : query(MANY, Type.value(type), new OPTRecord(offered, 0, 0)));

        assertThat(response.numBytes()).isBetween(limit - 60, limit);
        assertThat(response.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(response.getOPT() != null).isEqualTo(offered > 0);
        assertThat(DnsNode.values(response, Section.ANSWER)).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void tcp_carries_all_addresses() {
        assertThat(new HashSet<>(DnsNode.values(dns.tcp(query(MANY, Type.A)), Section.ANSWER)))
                .hasSize(1_200);
    }

    @Test
    void tcp_carries_a_thousand_srv_records_with_their_addresses_and_no_truncation_flag() {
        Message response = dns.tcp(query("_many._tcp.service.rollcall", Type.SRV));

        assertThat(response.getSection(Section.ANSWER)).hasSizeBetween(1_000, 1_100);
        assertThat(response.getHeader().getFlag(Flags.TC)).isFalse();
        assertEachTargetHasItsAddress(response);
    }

    @Test
    void addresses_keep_their_names_if_host_names_fill_the_reach_of_pointers() {
        String longName = ".a-very-long-label-that-takes-a-lot-of-room-in-a-message".repeat(4);
        IntStream.range(0, 150).forEach(i -> dns.node.register(at("MIXED", "h" + i, "h" + i + longName, 80)));
        dns.node.register(numbered("MIXED", 1));
        dns.node.register(numbered("MIXED", 2));
        Responder tcp = dns.server.responder(Transport.TCP);
        byte[] query = query("mixed.service.rollcall", Type.SRV).toWire();

        // Each client begins at another record.
        for (int client = 0; client < 20; client++) {
            Message response = Objects.requireNonNull(DnsNode.respond(tcp, query, "10.0.0." + client));
            assertThat(response.getSection(Section.ANSWER)).hasSize(152);
            assertEachTargetHasItsAddress(response);
        }
    }

    private static void assertEachTargetHasItsAddress(Message response) {
        List<Name> targets = response.getSection(Section.ANSWER).stream()
                .map(record -> ((SRVRecord) record).getTarget())
                .filter(target -> target.getLabelString(1).equals("addr"))
                .toList();
        List<Record> addresses = response.getSection(Section.ADDITIONAL);
        assertThat(addresses.stream().map(Record::getName).toList()).isEqualTo(targets);
        assertThat(addresses)
                .allMatch(record -> record.getName()
                        .getLabelString(0)
                        .equals(HexFormat.of().formatHex(record.rdataToWireCanonical())));
    }

    @ParameterizedTest
    @CsvSource({"orders, A, 29", "orders, SRV, 8"})
    void udp_without_edns_carries_as_many_records_as_the_manual_says(String app, String type, int count) {
        IntStream.range(0, 40).forEach(i -> dns.node.register(numbered(app, i)));

        assertThat(dns.udp(query(app + ".service.rollcall", Type.value(type))).getSection(Section.ANSWER))
                .hasSize(count);
    }

    @Test
    void a_client_keeps_its_part_of_a_large_application_and_other_clients_get_others() {
        IntStream.range(0, 60).forEach(i -> dns.node.register(numbered("RING", i)));
        byte[] query = query("ring.service.rollcall", Type.SRV, new OPTRecord(1_232, 0, 0))
                .toWire();
        List<String> before = DnsNode.values(from("10.0.0.1", query), Section.ANSWER);

        dns.node.register(numbered("RING", 60));

        assertThat(before).hasSize(20);
        assertThat(DnsNode.values(from("10.0.0.1", query), Section.ANSWER)).containsAll(before.subList(0, 19));
        Set<String> called = new HashSet<>();
        IntStream.range(0, 30).forEach(i -> called.addAll(DnsNode.values(from("10.0.0." + i, query), Section.ANSWER)));
        assertThat(called).hasSize(61);
    }

    @Test
    void edns_is_answered_in_version_0_with_the_dnssec_bit_of_the_query() {
        OPTRecord edns = dns.udp(query("rollcall", Type.SOA, new OPTRecord(4_096, 0, 0, ExtendedFlags.DO)))
                .getOPT();
        Message newer = dns.udp(query("rollcall", Type.SOA, new OPTRecord(4_096, 0, 1)));

        assertThat(List.of(edns.getPayloadSize(), edns.getFlags())).containsExactly(1_232, ExtendedFlags.DO);
        assertThat(newer.getRcode()).isEqualTo(Rcode.BADVERS);
        assertThat(newer.getOPT().getVersion()).isZero();
        assertThat(newer.getSection(Section.ANSWER)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"db.example, A, IN", "xrollcall, A, IN", "rollcall, AXFR, IN", "rollcall, IXFR, IN", "rollcall, SOA, CH"
    })
    void other_domains_and_classes_and_zone_transfers_are_refused(String name, String type, String dnsClass) {
        Record question =
                Record.newRecord(Name.fromConstantString(name + "."), Type.value(type), DClass.value(dnsClass));

        Message response = dns.tcp(Message.newQuery(question));

        assertThat(response.getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(response.getQuestion()).isEqualTo(question);
        assertThat(response.getHeader().printFlags().strip()).isEqualTo("qr rd");
    }

    @Test
    void an_update_is_not_implemented() {
        Message update = Message.newUpdate(Name.fromConstantString("rollcall."));
        update.addRecord(new OPTRecord(4_096, 0, 0), Section.ADDITIONAL);

        Message response = dns.udp(update);

        assertThat(response.getOPT()).isNotNull();
        assertThat(response.getRcode()).isEqualTo(Rcode.NOTIMP);
        assertThat(response.getHeader().getOpcode()).isEqualTo(Opcode.UPDATE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEADER,
                HEADER + "09616263",
                HEADER + "c00c00010001",
                "000700000000000000000000",
                "000700000002000000000000" + "0000010001" + "0000010001",
                "00070000000100000000ffff" + "0000010001",
                "000700000001000000000001" + "0000010001" + "00002904d0000000000004000a"
            })
    void a_broken_query_gets_formerr_in_a_bare_header(String hex) {
        Message response = dns.udp(HexFormat.of().parseHex(hex));

        assertThat(List.of(response.getHeader().getID(), response.getRcode(), response.numBytes()))
                .containsExactly(7, Rcode.FORMERR, 12);
    }

    @Test
    void a_scrap_and_a_response_get_no_response() {
        Message response = query("rollcall", Type.A);
        response.getHeader().setFlag(Flags.QR);

        Message first = dns.udp(
                new byte[5], response.toWire(), query("rollcall", Type.SOA).toWire());

        assertThat(first.getSection(Section.ANSWER)).hasSize(1);
        assertThat(dns.metrics()).anyMatch(line -> line.matches(".*code=\"none\",transport=\"udp\"} [1-9].*"));
    }

    @Test
    void a_client_outside_the_allowed_networks_is_refused() {
        byte[] query = query(MANY, Type.SRV, new OPTRecord(4_096, 0, 0)).toWire();

        Message response = from("192.0.2.1", query);

        assertThat(response.getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(response.getQuestion().getName()).hasToString(MANY + ".");
        assertThat(response.numBytes()).isEqualTo(query.length);
    }

    @Test
    void a_refusal_is_no_longer_than_a_query_whose_name_points_into_the_header() {
        byte[] query = HexFormat.of().parseHex("016100000001000000000000" + "c00000010001");

        assertThat(from("192.0.2.1", query).numBytes()).isEqualTo(12);
    }

    @Test
    void mutated_queries_cause_no_fault_and_others_never_get_more_than_they_sent() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] valid = query("_x._tcp.service.dev.ns.rollcall", Type.SRV, new OPTRecord(4_096, 0, 0))
                .toWire();
        Set<Integer> codes = new HashSet<>();
        for (int i = 0; i < Integer.getInteger("dns.mutations", 3_000); i++) {
            byte[] query = Arrays.copyOf(valid, random.nextBoolean() ? valid.length : random.nextInt(1, 80));
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                query[random.nextInt(query.length)] = (byte) random.nextInt(256);
            }
            Message inside = DnsNode.respond(udp, query, "10.0.0.1");
            Message outside = DnsNode.respond(udp, query, "192.0.2.1");
            if (inside != null && outside != null) {
                codes.add(inside.getRcode());
                assertThat(outside.getRcode()).isEqualTo(Rcode.REFUSED);
                assertThat(outside.numBytes()).isLessThanOrEqualTo(query.length);
            }
        }

        assertThat(codes).contains(Rcode.FORMERR, Rcode.NXDOMAIN, Rcode.REFUSED).doesNotContain(Rcode.SERVFAIL);
    }
}
