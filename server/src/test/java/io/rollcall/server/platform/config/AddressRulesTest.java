package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.rules.AddressRules;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRulesTest {
    private static final String NORMAL = "prod=10.0.0.0/16, fd00:0:0:0:0:0:0:0/8; test-*=10.8.0.0/16, loopback";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            prod   | shop.example    | 10.0.3.7          | 192.0.2.1 |
            prod   | shop.example    | 172.17.0.2        | 10.0.3.7  | 172.17.0.2
            prod   | 172.17.0.2      | 10.0.3.7          | 10.0.3.7  | 172.17.0.2
            prod   | LocalHost       | 10.0.3.7          | 10.0.3.7  | LocalHost
            prod   | shop.example    | ::ffff:10.0.3.7   | 192.0.2.1 |
            prod   | [fd00::7]       | fd00::7           | 192.0.2.1 |
            prod   | shop.example    | fe80::1%eth0      | 10.0.3.7  | fe80::1%eth0
            prod   | [2001:db8::1]   | shop.example      | 10.0.3.7  | [2001:db8::1]
            prod   | shop.example    | shop.example      | fd00::9   |
            prod   | shop.example    | shop.example      | 192.0.2.1 | the machine that registers the name shop.example
            test-1 | localhost       | ::1               | 192.0.2.1 |
            test-1 | shop.example    | 10.0.3.7          | 10.8.0.1  | 10.0.3.7
            public | shop.example    | 172.17.0.2        | 192.0.2.1 |
            """)
    void host_and_address_count_and_the_source_only_for_names(
            String namespace, String host, String ip, String source, @Nullable String refused) {
        Instance instance = new Namespace(namespace).stored(Instance.of("SHOP", "s", host, ip, new Port(80, true)));

        assertThat(AddressRules.parse(NORMAL)
                        .refusal(instance, IpLiteral.read(source).orElseThrow())
                        .map(why -> why.replaceFirst(".* in the namespace " + namespace + ", not ", "")))
                .isEqualTo(Optional.ofNullable(refused));
    }

    @Test
    void the_first_rule_that_matches_applies() {
        AddressRules rules = AddressRules.parse("dev=0.0.0.0/0; *=loopback");

        assertThat(rules.of(new Namespace("dev")).orElseThrow()).hasToString("0.0.0.0/0");
        assertThat(rules.of(Namespace.PUBLIC).orElseThrow()).hasToString("loopback");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "addresses.allow: PROD = fd00::/8 10.0.0.0/16 ; test-*=Loopback,10.8.0.0/16;",
                "addresses:\n  allow:\n  - prod=10.0.0.0/16, fd00::/8\n  - test-*: [10.8.0.0/16, loopback]",
                "addresses:\n  allow:\n    prod:\n    - 10.0.0.0/16\n    - fd00::/8\n    test-*: 10.8.0.0/16, loopback",
                "addresses.allow: |\n  prod=10.0.0.0/16,\n    fd00::/8\n  test-*: 10.8.0.0/16, loopback",
                "addresses.allow=prod=10.0.0.0/16,fd00::/8;test-*=10.8.0.0/16,loopback",
                "addresses.allow.prod=10.0.0.0/16,fd00::/8\naddresses.allow.test-*=10.8.0.0/16,loopback"
            })
    void every_form_of_a_file_gives_the_same_rules(String text, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("config"), text);

        assertThat(Config.resolve(KeyTable.CORE, Optional.of(file), Map.of(), Map.of())
                        .get(Keys.ADDRESSES_ALLOW))
                .hasToString(NORMAL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.0/8                      | is not NAMESPACE=NETWORKS
            fd00::/8                        | is not NAMESPACE=NETWORKS
            prod=                           | names no network
            prod=10.0.0.0/8, dev=loopback   | lacks a semicolon
            prod=10.0.0.1/8                 | write 10.0.0.0/8
            prod=shop.example               | is not an IP address
            a.b=loopback                    | is not a namespace
            *=loopback; prod=10.0.0.0/8     | the rule for prod never applies
            """)
    void a_wrong_rule_stops_the_start(String value, String cause) {
        assertThatThrownBy(() -> Config.of(Map.of("addresses.allow", value)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("addresses.allow", cause);
    }
}
