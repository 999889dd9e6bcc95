package io.rollcall.server.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SettingDifferencesTest {
    /** Another value for each shared key that is no boolean, number or duration. */
    private static final Map<String, String> OTHER = LocalNode.settings(
            "http.context-path=/registry",
            "access.file=access",
            "access.anonymous=all",
            "issuers=sso=https://sso.example audience=rollcall",
            "tls.key-file=key.pem",
            "tls.client-trusted-file=ca.pem",
            "browser.origins=https://proxy.example",
            "eureka-peers=http://old:8761/eureka/",
            "persistent.applications=DB",
            "fallback=dev=prod",
            "fallback-except=DB",
            "outages.required=SHOP",
            "outages.optional=JOB",
            "addresses.allow=*=loopback",
            "raft.members=rollcall@127.0.0.1:1",
            "raft.cluster=east",
            "health.ephemeral=false",
            "health.checks=DB: tcp",
            "health.allow=10.0.0.0/8",
            "dns.port=53",
            "dns.allow=10.0.0.0/8",
            "dns.namespaces=dev",
            "dns.domain=other",
            "nacos.port=8848",
            "remotes-keep=1h",
            "remotes=west=http://west:8761");

    static Stream<String> sharedKeys() {
        return Features.KEYS.all().stream().filter(Key::isShared).map(Key::name);
    }

    private static Map<String, SharedValue> asPeersGetThem(Map<String, String> flags) {
        NodeSettings sent = new NodeSettings("any", SharedValue.allOf(Features.config(flags)));
        return NodeSettings.CODEC
                .decode(NodeSettings.CODEC.encode(sent))
                .orElseThrow()
                .values();
    }

    private static List<IneffectiveSetting> compare(Map<String, String> atAAndB, Map<String, String> atC) {
        Map<String, SharedValue> usual = asPeersGetThem(atAAndB);
        return SettingDifferences.of(Map.of("a", usual, "b", usual, "c", asPeersGetThem(atC)));
    }

    private static String otherValue(String name) {
        Config defaults = Features.config(Map.of());
        Object usual = defaults.get(defaults.keys().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow());
        if (usual instanceof Boolean flag) {
            return String.valueOf(!flag);
        }
        if (usual instanceof Integer || usual instanceof Duration) {
            return usual instanceof Integer ? "77" : "77s";
        }
        return Objects.requireNonNull(OTHER.get(name), name);
    }

    @ParameterizedTest
    @MethodSource("sharedKeys")
    void another_value_at_one_node_is_found(String key) {
        Map<String, String> usual = key.equals("issuers") ? Map.of("access.file", "access") : Map.of();
        Map<String, String> odd = new HashMap<>(usual);
        odd.put(key, otherValue(key));

        List<IneffectiveSetting> found = compare(usual, odd);

        assertThat(found).map(IneffectiveSetting::setting).containsExactly(key);
        assertThat(found.get(0).what()).containsAnyOf("nodes a and c", "Node c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "delta.retention|60s|1m",
                "fallback-except|kafka, *-db|[*-DB, KAFKA]",
                "fallback|dev=prod west|DEV: prod, west;",
                "health.allow|loopback, 10.0.0.0/8|10.0.0.0/8,LOOPBACK",
                "health.checks|db: http path=/a header=X:1 header=Y:2|DB: HTTP header=Y:2 header=X:1 path=/a interval=10s",
                "remotes|west=http://a:1 http://b:1 credentials-file=one|west=http://u:p@b:1 http://a:1",
                "eureka-peers|http://a:1/eureka/,http://u:p@b:1/eureka/|http://b:1/eureka/,http://a:1/eureka/",
                "tls.key-file|a.pem|b.pem",
                "nacos.port|8848|8850",
                "workers|1|2"
            })
    void spellings_orders_paths_and_ports_may_differ(String key, String one, String other) {
        assertThat(compare(Map.of(key, one), Map.of(key, other))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fallback|dev=prod west|dev=west prod",
                "fallback|dev=prod|dev=+prod",
                "health.checks|DB: tcp interval=5s|DB: tcp interval=6s",
                "remotes|old=http://a:1/nacos group=A|old=http://a:1/nacos group=B"
            })
    void an_option_or_an_order_with_a_meaning_counts(String key, String one, String other) {
        assertThat(compare(Map.of(key, one), Map.of(key, other)))
                .map(IneffectiveSetting::detail)
                .containsExactly("Node a has '" + one + "', b has '" + one + "', c has '" + other + "'.");
    }

    @Test
    void neither_a_value_nor_its_hash_depends_on_a_secret() {
        Function<String, Map<String, SharedValue>> withSecret = secret -> asPeersGetThem(LocalNode.settings(
                "health.checks=DB: http path=/health?token=" + secret + " header=X-Key:" + secret,
                "remotes=west=http://user:" + secret + "@west:1",
                "eureka-peers=http://user:" + secret + "@old:1/eureka/"));

        assertThat(withSecret.apply("first-secret")).isEqualTo(withSecret.apply("second-secret"));
    }

    @Test
    void the_keys_lines_and_words_of_a_later_release_are_skipped() {
        NodeSettings later = NodeSettings.CODEC
                .decode("b\nnews 1 2 3\nvalue new.key 1 sha256=00 word")
                .orElseThrow();

        assertThat(later.values()).containsExactly(Map.entry("new.key", new SharedValue("1", Map.of("sha256", "00"))));
        assertThat(SettingDifferences.of(Map.of("a", asPeersGetThem(Map.of()), "b", later.values())))
                .isEmpty();
    }

    @Test
    void the_compared_forms_stay_as_released_so_that_an_upgrade_reports_no_difference() {
        Map<String, String> forms = Map.of(
                "issuers", "[sso, https://sso.example, rollcall, sub, PT0S, []]",
                "raft.members", "rollcall@127.0.0.1:1",
                "addresses.allow", "*=loopback",
                "delta.retention", "PT3M",
                "health.ephemeral", "Optional[false]",
                "health.checks", "DB: [TCP, 0, / [], 200-299, PT10S, PT2S, 2, 3]",
                "remotes", "west=[http://west:8761/eureka/][public, []]");
        Config config = Features.config(OTHER);

        assertThat(config.keys().stream()
                        .filter(key -> forms.containsKey(key.name()))
                        .collect(Collectors.toMap(
                                Key::name, key -> config.sharedForm(key).orElseThrow())))
                .isEqualTo(forms);
    }
}
