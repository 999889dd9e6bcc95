package io.rollcall.server.protocol.dns;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/** Queries for SRV targets at a node that has given no SRV answer. */
class ListedHostsTest {
    @ParameterizedTest
    @CsvSource({"cache-mib=0, db.example", "cache-mib=16, db.example", "cache-mib=16, DB.Example."})
    void a_name_resolves_once_it_is_listed_in_any_status(String cache, String host) {
        try (DnsNode dns = new DnsNode(cache)) {
            dns.node.resolver.hosts.put(host, List.of("10.0.0.1"));
            dns.node.register(at("DB", "other", "other.example", 5432));
            assertThat(dns.code("db.example")).isEqualTo("REFUSED");

            dns.node.register(at("DB", "a", host, 5432).withStatus(InstanceStatus.OUT_OF_SERVICE));

            assertThat(dns.values("db.EXAMPLE", Type.A)).containsExactly("10.0.0.1");
        }
    }

    @Test
    void no_other_name_reaches_the_resolver() {
        try (DnsNode dns = new DnsNode("cache-mib=16")) {
            dns.node.register(at("DB", "a", "an.example", 5432));
            dns.node.register(Instance.of("DB", "b", "has-address.example", "10.0.0.2", new Port(5432, true)));
            InstanceKey gone = dns.node.register(at("DB", "c", "gone.example", 5432));
            assertThat("c0.example.").hasSameHashCodeAs("an.example.");

            assertThat(List.of("c0.example", "below.an.example", "example", "has-address.example", "10.0.0.2"))
                    .map(dns::code)
                    .containsOnly("REFUSED");
            dns.node.cancel(gone);
            assertThat(dns.code("gone.example")).isEqualTo("REFUSED");
            assertThat(dns.node.resolver.asked).hasValue(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "dns.namespaces=*, NOERROR",
        "dns.namespaces=dev, NOERROR",
        "dns.namespaces=public, REFUSED",
        "dns.namespaces=test fallback=test=dev, NOERROR"
    })
    void a_name_resolves_only_if_a_shown_namespace_lists_it(String settings, String code) {
        try (DnsNode dns = new DnsNode(settings.split(" "))) {
            dns.node.resolver.hosts.put("db.example", List.of("10.0.0.1"));
            dns.node.register(in("dev", at("DB", "a", "db.example", 5432)));

            assertThat(dns.code("db.example")).isEqualTo(code);
        }
    }
}
