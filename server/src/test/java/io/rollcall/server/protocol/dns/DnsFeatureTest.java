package io.rollcall.server.protocol.dns;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/** Settings, and the states of a node. */
class DnsFeatureTest {

    private static final String SHOP = "shop.service.rollcall";

    @TempDir
    Path folder = Path.of(".");

    private static Config config(String settings) {
        return Features.config(LocalNode.settings(("dns.port=8600 " + settings).split(" ", -1)));
    }

    @Test
    void a_node_that_is_not_synchronized_answers_servfail_with_the_reason() {
        try (DnsNode dns = new DnsNode()) {
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            dns.node.state.mayBeRead(false);

            assertThat(dns.code(SHOP)).isEqualTo("SERVFAIL");
            assertThat(dns.ask("nobody.service.rollcall", Type.SRV).toString())
                    .contains("SERVFAIL", "not synchronized");
            assertThat(dns.values("0a000001.addr.rollcall", Type.A)).containsExactly("10.0.0.1");

            dns.node.state.mayBeRead(true);
            assertThat(dns.code(SHOP)).isEqualTo("NOERROR");
            assertThat(dns.metrics())
                    .contains(
                            "registry_dns_queries_total{code=\"SERVFAIL\",transport=\"udp\"} 2.0",
                            "registry_dns_queries_total{code=\"NOERROR\",transport=\"udp\"} 2.0");
        }
    }

    @Test
    void after_a_restart_unknown_names_get_servfail_until_the_grace_is_over() {
        String[] settings = {"data-dir=" + folder, "proxies.restart-grace=90s"};
        try (DnsNode first = new DnsNode(settings)) {
            assertThat(first.code(SHOP)).isEqualTo("NXDOMAIN");
        }
        try (DnsNode dns = new DnsNode(settings)) {
            assertThat(dns.code(SHOP)).isEqualTo("SERVFAIL");
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            dns.node.register(at("IDLE", "a", "10.0.0.1", 80).withStatus(InstanceStatus.DOWN));
            dns.node.pass(Duration.ofSeconds(89));

            assertThat(dns.code(SHOP)).isEqualTo("NOERROR");
            assertThat(dns.code("idle.service.rollcall")).isEqualTo("NXDOMAIN");
            assertThat(dns.code("zone-east." + SHOP)).isEqualTo("SERVFAIL");
            assertThat(dns.code("nobody.service.rollcall")).isEqualTo("SERVFAIL");

            dns.node.pass(Duration.ofSeconds(1));
            assertThat(dns.code("nobody.service.rollcall")).isEqualTo("NXDOMAIN");
        }
    }

    @Test
    void a_drain_advises_to_wait_until_resolvers_have_dropped_their_answers() {
        try (DnsNode dns = new DnsNode("dns.ttl=5m")) {
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            assertThat(dns.code("shop.service.rollcall")).isEqualTo("NOERROR");

            String drain = "/api/v1/instances/SHOP/a/drain";
            assertThat(dns.node.post(drain, "").json().path("slowestPollMillis").asLong())
                    .isEqualTo(300_000);
        }
    }

    @Test
    void a_dns_client_is_a_caller_of_the_application_that_it_asks_for() {
        try (DnsNode dns = new DnsNode()) {
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            assertThat(dns.code(SHOP)).isEqualTo("NOERROR");

            assertThat(dns.node.json("/api/v1/applications/SHOP/callers").findValuesAsText("protocol"))
                    .containsExactly("DNS");
        }
    }

    @ParameterizedTest
    @CsvSource({"shop", "_shop._tcp", "secure.shop", "zone-eu.west.shop"})
    void a_dns_client_is_a_caller_of_an_application_without_instances(String labels) {
        try (DnsNode dns = new DnsNode()) {
            assertThat(dns.code(labels + ".service.rollcall")).isEqualTo("NXDOMAIN");

            assertThat(dns.node.json("/api/v1/applications/SHOP/callers").findValuesAsText("protocol"))
                    .containsExactly("DNS");
        }
    }

    @Test
    void a_drain_counts_dns_clients_as_pollers() {
        try (DnsNode dns = new DnsNode("dns.domain=SD.Example.org.")) {
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            String drain = "/api/v1/instances/SHOP/a/drain";
            assertThat(dns.node.post(drain, "").json().path("pollers").asInt(-1))
                    .isZero();

            assertThat(dns.code("shop.service.sd.example.org")).isEqualTo("NXDOMAIN");

            assertThat(dns.node.post(drain, "").json().path("pollers").asInt()).isEqualTo(1);
        }
    }

    @Test
    void a_secured_node_refuses_other_namespaces_than_public_whether_they_exist_or_not() {
        try (DnsNode dns = new DnsNode(
                "access.file=" + new AccessList(folder).add("ops", "admin").path())) {
            dns.node.register(at("SHOP", "a", "10.0.0.1", 80));
            dns.node.register(in("dev", at("SHOP", "a", "10.0.0.2", 80)));

            assertThat(dns.values(SHOP, Type.A)).containsExactly("10.0.0.1");
            assertThat(dns.code("shop.service.other.ns.rollcall")).isEqualTo("REFUSED");
            assertThat(dns.ask("shop.service.dev.ns.rollcall", Type.A).toString())
                    .contains("REFUSED", "dns.namespaces")
                    .doesNotContain("10.0.0.2");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dns.ttl=1s                               | public dev test",
                "access.file=a                            | public",
                "access.file=a dns.namespaces=*           | public dev test",
                "access.file=a dns.namespaces=Dev,public  | public dev",
                "dns.namespaces=dev                       | dev"
            })
    void dns_namespaces_decides_what_is_shown(String settings, String shown) {
        assertThat(Stream.of("public", "dev", "test")
                        .map(Namespace::new)
                        .filter(DnsFeature.shownNamespaces(config(settings)))
                        .map(Namespace::name))
                .containsExactly(shown.split(" "));
    }

    @Test
    void cached_records_count_in_the_heap_budget_and_stay_within_their_part() {
        try (DnsNode dns = new DnsNode("cache-mib=1")) {
            IntStream.range(0, 20).forEach(i -> dns.node.register(Backends.numbered("SHOP", i)));
            assertThat(dns.ports(SHOP)).hasSize(20);
            long before = dns.node.budget.used(Share.CACHED_ANSWERS);

            IntStream.range(0, 500).forEach(i -> dns.code("zone-" + i + "." + SHOP));

            assertThat(dns.node.budget.used(Share.CACHED_ANSWERS) - before).isBetween(100_000L, (1L << 20) / 8);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dns.bind=0.0.0.0        | DNS has no authentication",
                "dns.allow=10.0.0.1/8    | write 10.0.0.0/8",
                "dns.allow=loopback,     | dns.allow",
                "dns.domain=a..b         | dns.domain",
                "dns.namespaces=dev/x    | is not a namespace",
                "dns.ttl=500ms           | whole seconds",
                "dns.port=70000          | 0 to 65535"
            })
    void a_wrong_setting_is_explained(String settings, String message) {
        assertThatThrownBy(() -> config(settings))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void dns_stays_on_loopback_when_the_node_does_not() {
        assertThat(DnsFeature.address(config("bind=0.0.0.0 insecure=true")).isLoopbackAddress())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dns.ttl=1s                                | OK      | only this machine",
                "dns.bind=0.0.0.0 dns.allow=10.0.0.0/8     | OK      | only 10.0.0.0/8",
                "dns.bind=0.0.0.0 dns.allow=0.0.0.0/0      | PROBLEM | every address   ",
                "dns.bind=0.0.0.0 dns.allow=loopback       | PROBLEM | admits none",
                "dns.allow=10.0.0.0/8                      | PROBLEM | only on loopback",
                "dns.domain=rollcall.local                 | NOTE    | multicast",
                "access.file=a                             | NOTE    | no authentication"
            })
    void doctor_checks_who_may_ask(String settings, Finding.Result result, String words) {
        assertThat(new DnsFeature().examine(config(settings)))
                .anyMatch(
                        finding -> finding.result() == result && finding.what().contains(words));
    }
}
