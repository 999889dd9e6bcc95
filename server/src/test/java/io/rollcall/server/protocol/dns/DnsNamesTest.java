package io.rollcall.server.protocol.dns;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Which records a name has. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DnsNamesTest {

    @AutoClose
    private final DnsNode dns = new DnsNode("dns.ttl=7s");

    @BeforeAll
    void register() {
        Stream.of(
                        at("SHOP", "a", "10.0.0.1", 8001, "zone=East").withSecurePort(new Port(8443, true)),
                        at("SHOP", "b", "10.0.0.1", 8002, "zone=east"),
                        at("SHOP", "c", "10.0.0.2", 0).withSecurePort(new Port(9443, true)),
                        at("SHOP", "d", "10.0.0.9", 8009).withStatus(InstanceStatus.STARTING),
                        at("SHOP", "same-as-b", "10.0.0.1", 8002),
                        at("IDLE", "a", "10.0.0.3", 8001).withStatus(InstanceStatus.DOWN),
                        at("SIX", "a", "fd00::1", 8001),
                        at("COM.ACME.CART", "a", "10.0.0.4", 8003),
                        at("A_B", "a", "10.0.0.4", 8004),
                        at("A-B", "a", "10.0.0.4", 8005),
                        at("MY APP", "a", "10.0.0.4", 8006),
                        at("SECURE.SHOP", "a", "10.6.6.6", 6666),
                        at("SECURE.PAY", "a", "10.0.0.7", 8007),
                        at("ZONE-API.V2", "a", "10.0.0.7", 8010).withSecurePort(new Port(8011, true)),
                        at("RACKS", "a", "10.0.0.7", 8012, "zone=dc1.rack2").withSecurePort(new Port(8013, true)),
                        at("RACKS", "b", "10.0.0.7", 8014, "zone=dc1"),
                        at("_HTTP._TCP.LOCAL", "a", "10.0.0.7", 8015),
                        at("ADDR.BOOK", "a", "10.0.0.7", 8016),
                        at("0A000001.ADDR.SHOP", "a", "10.6.6.6", 6666),
                        at("TILL-BLUE", "a", "10.0.1.1", 8001).withVips(new Vips("till,shop", null)),
                        at("TILL-BLUE", "b", "10.0.1.2", 8001),
                        at("TILL-GREEN", "a", "10.0.1.3", 8001).withVips(new Vips("Till", null)),
                        at("PAY@@ORDERS", "a", "10.0.1.4", 8001),
                        at("PORTLESS", "a", "10.0.0.5", 0),
                        at("DB", "a", "db-a.example", 5432),
                        at("DB", "b", "db-b.example", 5432),
                        at("DB", "c", "not a name", 5432),
                        at("MIXED", "a", "db-a.example", 5432),
                        at("MIXED", "b", "10.0.0.6", 5432),
                        in("dev", at("SHOP", "a", "10.9.0.1", 9001)))
                .forEach(dns.node::register);
    }

    @Test
    void a_lists_each_address_that_is_up_once_over_both_transports() {
        Message query = DnsNode.query("shop.service.rollcall", Type.A);

        for (Message response : List.of(dns.udp(query), dns.tcp(query))) {
            assertThat(DnsNode.values(response, Section.ANSWER)).containsExactlyInAnyOrder("10.0.0.1", "10.0.0.2");
            assertThat(response.getHeader().getID()).isEqualTo(query.getHeader().getID());
            assertThat(response.getHeader().printFlags().strip()).isEqualTo("qr aa rd");
            assertThat(response.getSection(Section.ANSWER))
                    .extracting(Record::getTTL)
                    .containsOnly(7L);
            assertThat(response.getOPT()).isNull();
        }
    }

    @Test
    void a_name_matches_in_any_letter_case_and_is_repeated_as_asked() {
        Message response = dns.ask("ShOp.SeRvIcE.RollCall", Type.A);

        assertThat(response.getSection(Section.ANSWER))
                .extracting(record -> record.getName().toString())
                .containsExactly("ShOp.SeRvIcE.RollCall.", "ShOp.SeRvIcE.RollCall.");
    }

    @Test
    void the_order_of_addresses_varies() {
        assertThat(Stream.generate(() ->
                                dns.values("shop.service.rollcall", Type.A).get(0))
                        .limit(60)
                        .distinct())
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "shop.service, 8001 8002 9443",
        "_shop._tcp.service, 8001 8002 9443",
        "shop.service.public.ns, 8001 8002 9443",
        "secure.shop.service, 8443 9443",
        "_shop._secure.service, 8443 9443",
        "zone-east.shop.service, 8001 8002",
        "_shop._zone-east.service, 8001 8002",
        "secure.zone-east.shop.service, 8443",
        "shop.service.dev.ns, 9001",
        "_shop._tcp.service.DEV.ns, 9001",
        "com.acme.cart.service, 8003",
        "_com.acme.cart._tcp.service, 8003",
        "_secure.shop._tcp.service, 6666",
        "secure.pay.service, 8007",
        "zone-api.v2.service, 8010",
        "secure.zone-api.v2.service, 8011",
        "zone-dc1.racks.service, 8014",
        "zone-dc1.rack2.racks.service, 8012",
        "zone-dc1.rack2.secure.racks.service, 8013",
        "secure.zone-dc1.rack2.racks.service, 8013",
        "_mongodb._tcp.shop.service, 8001 8002 9443",
        "_https._tcp.secure.shop.service, 8443 9443",
        "_http._tcp.local.service, 8015",
        "addr.book.service, 8016",
        "a_b.service, 8004",
        "a-b.service, 8005"
    })
    void a_name_selects_its_ports(String name, String ports) {
        assertThat(dns.ports(name + ".rollcall"))
                .isEqualTo(Stream.of(ports.split(" ")).map(Integer::valueOf).toList());
    }

    @Test
    void each_srv_record_brings_the_address_of_its_target_and_a_target_resolves_by_itself() {
        Message response = dns.ask("shop.service.rollcall", Type.SRV);

        assertThat(DnsNode.values(response, Section.ANSWER))
                .containsExactlyInAnyOrder(
                        "1 1 8001 0a000001.addr.rollcall.",
                        "1 1 8002 0a000001.addr.rollcall.",
                        "1 1 9443 0a000002.addr.rollcall.");
        assertThat(response.getSection(Section.ADDITIONAL))
                .filteredOn(record -> record.getType() == Type.A)
                .extracting(record -> record.getName() + " " + record.rdataToString())
                .containsExactlyInAnyOrder(
                        "0a000001.addr.rollcall. 10.0.0.1",
                        "0a000001.addr.rollcall. 10.0.0.1",
                        "0a000002.addr.rollcall. 10.0.0.2");
        assertThat(dns.values("0A000001.addr.rollcall", Type.A)).containsExactly("10.0.0.1");
    }

    /** MongoDB's drivers demand that a target ends with the name in the URI, less its first label. */
    @ParameterizedTest
    @CsvSource({
        "zone-east.shop.service.rollcall, 0a000001, 10.0.0.1",
        "com.acme.cart.service.rollcall, 0a000004, 10.0.0.4",
        "com.acme.cart.service.public.ns.rollcall, 0a000004, 10.0.0.4",
        "shop.service.dev.ns.rollcall, 0a090001, 10.9.0.1"
    })
    void a_service_label_in_front_of_a_name_gives_targets_below_that_name(String name, String hex, String address) {
        String target = hex + ".addr." + name;

        Message response = dns.ask("_mongodb._tcp." + name, Type.SRV);

        assertThat(DnsNode.values(response, Section.ANSWER))
                .isNotEmpty()
                .allMatch(srv -> srv.endsWith(" " + target + "."));
        assertThat(DnsNode.values(response, Section.ADDITIONAL)).containsOnly(address);
        assertThat(dns.values(target, Type.A)).containsExactly(address);
    }

    @Test
    void an_application_cannot_take_the_name_of_a_target() {
        assertThat(dns.values("0a000001.addr.shop.service.rollcall", Type.A)).containsExactly("10.0.0.1");
    }

    @Test
    void a_target_that_would_be_too_long_for_a_name_is_left_out() {
        String app = ("x".repeat(52) + ".").repeat(4) + "db";
        dns.node.register(at(app, "four", "10.0.0.1", 8004));
        dns.node.register(at(app, "six", "fd00::1", 8006));

        assertThat(dns.tcp(DnsNode.query("_x._tcp." + app + ".service.rollcall", Type.SRV))
                        .getSection(Section.ANSWER))
                .extracting(record -> ((SRVRecord) record).getPort())
                .containsExactly(8004);
    }

    @Test
    void the_name_server_of_the_domain_is_the_address_that_the_client_has_reached() {
        try (DnsNode everywhere = new DnsNode("dns.bind=0.0.0.0", "dns.allow=loopback")) {
            for (DnsNode node : List.of(dns, everywhere)) {
                Message response = node.ask("rollcall", Type.NS);

                assertThat(DnsNode.values(response, Section.ANSWER)).containsExactly("7f000001.addr.rollcall.");
                assertThat(response.getSection(Section.ADDITIONAL).get(0).toString())
                        .matches("7f000001.addr.rollcall.\\s.*\\s127.0.0.1");
            }
        }
    }

    @Test
    void an_ipv6_address_has_aaaa_records() {
        String target = "fd000000000000000000000000000001.addr.rollcall";

        assertThat(dns.values("six.service.rollcall", Type.AAAA)).containsExactly("fd00:0:0:0:0:0:0:1");
        assertThat(dns.values("six.service.rollcall", Type.SRV)).containsExactly("1 1 8001 " + target + ".");
        assertThat(dns.values(target, Type.AAAA)).containsExactly("fd00:0:0:0:0:0:0:1");
    }

    @Test
    void a_host_name_is_the_srv_target_and_an_alias_only_if_no_address_is_known() {
        assertThat(dns.values("db.service.rollcall", Type.SRV))
                .containsExactlyInAnyOrder("1 1 5432 db-a.example.", "1 1 5432 db-b.example.");
        assertThat(dns.ask("db.service.rollcall", Type.A).getSection(Section.ANSWER))
                .singleElement()
                .matches(record ->
                        record.getType() == Type.CNAME && record.rdataToString().startsWith("db-"));
        assertThat(dns.values("mixed.service.rollcall", Type.A)).containsExactly("10.0.0.6");
    }

    @ParameterizedTest
    @CsvSource({
        "1 1 1, 1 1 1",
        "2.5 2.5 2.5, 1 1 1",
        "1 3 0, 171 513",
        "100 100 50, 258 258 129",
        "0.333 0.667, 129 258",
        "100 99, 1 1",
        "0 0 0, 1 1 1",
        "1 1000, 26 25600",
        "0.000001 1e9 NaN, 1 25600 3",
        "heavy -1 2, 129 129 258"
    })
    void weights_are_scaled_and_0_leaves_an_instance_out(String given, String expected) {
        String app = "W" + given.replace(' ', '-').replace('.', '_');
        List<String> weights = List.of(given.split(" "));
        for (int i = 0; i < weights.size(); i++) {
            dns.node.register(at(app, "w" + i, "10.1.0." + i, 8000, "weight=" + weights.get(i)));
        }

        assertThat(dns.values(app + ".service.rollcall", Type.SRV))
                .extracting(value -> value.split(" ", -1)[1])
                .containsExactlyInAnyOrder(expected.split(" "));
        assertThat(dns.values(app + ".service.rollcall", Type.A)).hasSameSizeAs(expected.split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "idle.service",
                "nobody.service",
                "_nobody._tcp.service",
                "_shop._udp.service",
                "_x._tcp.nobody.service",
                "_x._udp.shop.service",
                "zone-dc1.rack3.racks.service",
                "0000000000000000.addr.db.service",
                "zone-west.shop.service",
                "shop.service.other.ns",
                "a-b.service.dev.ns",
                "my-app.service",
                "my\\032app.service",
                "dev/shop.service",
                "com\\.acme\\.cart.service",
                "me.cart.service",
                "shop",
                "shop.dev.ns",
                "0a0000.addr",
                "0a00000g.addr"
            })
    void a_name_without_instances_does_not_exist(String name) {
        assertNegative(dns.ask(name + ".rollcall", Type.A), Rcode.NXDOMAIN);
    }

    @ParameterizedTest
    @CsvSource({
        "shop.service.rollcall, AAAA",
        "shop.service.rollcall, TXT",
        "_shop._tcp.service.rollcall, A",
        "portless.service.rollcall, SRV",
        "0a000001.addr.rollcall, AAAA",
        "rollcall, A",
        "service.rollcall, A",
        "_tcp.service.rollcall, A",
        "_tcp.shop.service.rollcall, A",
        "_x._tcp.shop.service.rollcall, A",
        "addr.shop.service.rollcall, A",
        "cart.service.rollcall, A",
        "acme.cart.service.rollcall, A",
        "acme.cart._tcp.service.rollcall, A",
        "addr.rollcall, A",
        "ns.rollcall, A",
        "dev.ns.rollcall, A",
        "service.dev.ns.rollcall, A"
    })
    void a_missing_type_or_a_name_with_names_below_it_gets_an_empty_answer(String name, String type) {
        assertNegative(dns.ask(name, Type.value(type)), Rcode.NOERROR);
    }

    private static void assertNegative(Message response, int code) {
        assertThat(response.getRcode()).isEqualTo(code);
        assertThat(response.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(response.getSection(Section.ANSWER)).isEmpty();
        SOARecord soa = (SOARecord) response.getSection(Section.AUTHORITY).get(0);
        assertThat(soa.getName() + " " + soa.getTTL() + " " + soa.getMinimum()).isEqualTo("rollcall. 7 7");
    }

    @ParameterizedTest
    @CsvSource({
        "shop.service.rollcall, A",
        "six.service.rollcall, AAAA",
        "db.service.rollcall, CNAME",
        "_shop._tcp.service.rollcall, SRV",
        "rollcall, SOA"
    })
    void any_gets_one_record(String name, String type) {
        assertThat(dns.ask(name, Type.ANY).getSection(Section.ANSWER))
                .extracting(Record::getType)
                .containsExactly(Type.value(type));
    }

    @Test
    void each_change_is_in_the_next_answer() {
        String name = "moving.service.rollcall";
        assertThat(dns.code(name)).isEqualTo("NXDOMAIN");
        InstanceKey key = dns.node.register(at("MOVING", "a", "10.0.0.1", 8001));
        assertThat(dns.ports(name)).containsExactly(8001);
        dns.node.register(at("MOVING", "a", "10.0.0.1", 8002).withLastDirtyTimestamp(5));
        assertThat(dns.ports(name)).containsExactly(8002);
        dns.node.override(key, InstanceStatus.OUT_OF_SERVICE);
        assertThat(dns.code(name)).isEqualTo("NXDOMAIN");
        dns.node.clearOverride(key, InstanceStatus.UP);
        assertThat(dns.ports(name)).containsExactly(8002);
        dns.node.cancel(key);
        assertThat(dns.code(name)).isEqualTo("NXDOMAIN");
        dns.node.persist(at("V2.MOVING", "a", "10.0.0.1", 8003));
        assertThat(dns.ports("v2." + name)).containsExactly(8003);
        assertThat(dns.code(name)).isEqualTo("NOERROR");
    }

    @Test
    void a_virtual_address_and_a_nacos_group_have_names() {
        Message till = dns.udp(DnsNode.query("till.service.rollcall", Type.A));
        Message orders = dns.udp(DnsNode.query("orders.pay.group.service.rollcall", Type.A));
        Message above = dns.udp(DnsNode.query("pay.group.service.rollcall", Type.A));

        assertThat(DnsNode.values(till, Section.ANSWER)).containsExactlyInAnyOrder("10.0.1.1", "10.0.1.3");
        assertThat(DnsNode.values(orders, Section.ANSWER)).containsExactly("10.0.1.4");
        assertThat(above.getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @Test
    void a_borrowed_application_keeps_its_virtual_address_and_its_nacos_group() {
        try (DnsNode borrowing = new DnsNode("fallback=public=west")) {
            borrowing.node.register(in("west", at("PAY@@ORDERS", "a", "10.0.2.1", 8001)));
            borrowing.node.register(
                    in("west", at("TILL-BLUE", "a", "10.0.2.2", 8001).withVips(new Vips("till", null))));
            assertThat(borrowing.values("orders.pay.group.service.rollcall", Type.A))
                    .containsExactly("10.0.2.1");

            InstanceKey own = borrowing.node.register(
                    at("TILL-BLUE", "b", "10.0.1.2", 8001).withVips(new Vips("till", null)));
            assertThat(borrowing.values("till.service.rollcall", Type.A)).containsExactly("10.0.1.2");

            borrowing.node.override(own, InstanceStatus.OUT_OF_SERVICE);
            assertThat(borrowing.values("till.service.rollcall", Type.A)).containsExactly("10.0.2.2");
        }
    }
}
