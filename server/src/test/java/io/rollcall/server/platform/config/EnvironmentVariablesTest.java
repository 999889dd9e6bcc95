package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentVariablesTest {
    private final List<String> warnings = new ArrayList<>();

    private Map<String, RawValue> read(Map<String, String> environment) {
        return EnvironmentVariables.read(KeyTable.CORE, environment, warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a\r", "a ", " a\t", "\"a\"", "'a'\r"})
    void blanks_quotes_and_line_ends_around_a_value_are_removed(String raw) {
        assertThat(read(Map.of("ROLLCALL_NAME", raw)).get("name"))
                .isEqualTo(RawValue.of("a", "environment variable ROLLCALL_NAME"));
    }

    @Test
    void the_variables_of_commands_set_nothing_and_cause_no_warning() {
        assertThat(read(Map.of("ROLLCALL_AT", "a:1", "ROLLCALL_TRUSTED_FILE", "t", "ROLLCALL_CREDENTIALS_FILE", "c")))
                .isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void quotes_inside_a_value_are_kept() {
        assertThat(read(Map.of("ROLLCALL_RAFT_CLUSTER", "'a' or 'b'")).get("raft.cluster"))
                .isEqualTo(RawValue.of("'a' or 'b'", "environment variable ROLLCALL_RAFT_CLUSTER"));
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_PROT,ROLLCALL_PORT",
        "ROLLCALL_PRT,ROLLCALL_PORT",
        "ROLLCALL_NAMES,ROLLCALL_NAME",
        "ROLLCALL_PEER,ROLLCALL_PEERS",
        "ROLLCALL_DATADIR,ROLLCALL_DATA_DIR",
        "ROLLCALL_CLUSTER_SECRETS_FILE,ROLLCALL_CLUSTER_SECRET_FILE",
        "ROLLCALL_CLUSTER_SECRET,ROLLCALL_CLUSTER_SECRET_FILE",
        "ROLLCALL_CONFG,ROLLCALL_CONFIG",
        "ROLLCALL_CONFIG_FILE,ROLLCALL_CONFIG",
        "ROLLCALL_DATA_DIRECTORY,ROLLCALL_DATA_DIR",
        "ROLLCALL_LIMITS_DOCUMENT_SIZE,ROLLCALL_LIMITS_DOCUMENT_KIB",
        "ROLLCALL_SELF_PRESERVATION,ROLLCALL_SELF_PRESERVATION_ENABLED",
        "ROLLCALL_EUREKA_PEERS_PASSWORD,ROLLCALL_EUREKA_PEERS_DELAY",
        "ROLLCALL_LOG_FILE,ROLLCALL_LOG_LEVEL"
    })
    void a_misspelled_setting_stops_the_start_and_the_message_suggests_the_right_one(String variable, String meant) {
        assertThatThrownBy(() -> read(Map.of(variable, "x")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith(
                        "environment variable " + variable + " sets nothing; the nearest name is " + meant + ",");
    }

    private static Config resolve(String variable, String value) {
        return Config.resolve(Features.KEYS, Optional.empty(), Map.of(variable, value, "SET", "53"), Map.of());
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_ADDRESSES_ALLOW, prod=10.0.0.0/166",
        "ROLLCALL_ADDRESSES_ALLOW, ${UNSET}",
        "ROLLCALL_LIMITS_INSTANCES_PER_NAMESPACE, many",
        "ROLLCALL_DNS_ALLOW, office",
        "ROLLCALL_DNS_NAMESPACES, a/b",
        "ROLLCALL_DNS_CONNECTIONS, 0",
        "ROLLCALL_DNS_RESOLVE_HOSTS, never",
        "ROLLCALL_TLS_PROVIDER, java",
        "ROLLCALL_FALLBACK_EXCEPT, $(DATABASES)",
        "ROLLCALL_FALLBACK_EXCEPT_PERSISTENT, all",
        "ROLLCALL_ADDRESS_ALLOW, prod=10.0.0.0/16",
        "ROLLCALL_FALLBACK_EXCEPTIONS, ORDERS-DB",
        "ROLLCALL_FALLBACK_EXEPT_PERSISTENT, true",
        "ROLLCALL_DNS_NAMESPACE, dev",
        "ROLLCALL_DNS_PORT, x",
        "ROLLCALL_REMOTES, west",
        "ROLLCALL_ISSUERS, kube=",
        "ROLLCALL_ISSUER, kube",
        "ROLLCALL_RAFT_NODES, a",
        "ROLLCALL_LOGINS, access",
        "ROLLCALL_CONSUL_ENABLED, maybe",
        "ROLLCALL_HTTP_CONTEXTPATH, /registry",
        "ROLLCALL_DATA_DIR, ${UNSET}/data"
    })
    void an_invalid_or_misspelled_variable_stops_the_start(String variable, String value) {
        assertThatThrownBy(() -> Features.resolve(Optional.empty(), Map.of(variable, value), Map.of()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(variable);
    }

    @ParameterizedTest
    @CsvSource({
        "dns.port, ${SET}, 53",
        "addresses.allow, ${UNSET:prod=10.0.0.0/16}, prod=10.0.0.0/16",
        "fallback, [dev=public], dev=public"
    })
    void a_variable_is_expanded_before_it_is_checked(String key, String value, String meant) {
        Config config = resolve(Key.environmentName(key), value);

        assertThat(config.shown(Features.KEYS.get(key))).isEqualTo(meant);
    }

    @Test
    void variables_of_other_programs_give_one_warning() {
        Map<String, RawValue> found = read(LocalNode.settings(
                "ROLLCALL_JAR=x.jar", "ROLLCALL_VERSION=1", "ROLLCALL_PORT=1", "ROLLCALL_CONFIG=x", "JAR=y"));

        assertThat(found).containsOnlyKeys("port");
        assertThat(warnings).singleElement().asString().contains("ROLLCALL_JAR, ROLLCALL_VERSION;");
    }

    /** The variables that a pod gets for the Services rollcall and rollcall-raft with named ports. */
    @Test
    void service_links_of_kubernetes_are_ignored_with_one_warning() {
        Map<String, RawValue> found = read(Map.ofEntries(
                Map.entry("ROLLCALL_PORT", "tcp://10.0.0.1:8761"),
                Map.entry("ROLLCALL_SERVICE_HOST", "10.0.0.1"),
                Map.entry("ROLLCALL_SERVICE_PORT", "8761"),
                Map.entry("ROLLCALL_SERVICE_PORT_HTTP", "8761"),
                Map.entry("ROLLCALL_PORT_8761_TCP", "tcp://10.0.0.1:8761"),
                Map.entry("ROLLCALL_PORT_8761_TCP_PROTO", "tcp"),
                Map.entry("ROLLCALL_PORT_8761_TCP_PORT", "8761"),
                Map.entry("ROLLCALL_PORT_8761_TCP_ADDR", "10.0.0.1"),
                Map.entry("ROLLCALL_RAFT_SERVICE_HOST", "10.0.0.2"),
                Map.entry("ROLLCALL_RAFT_PORT", "tcp://10.0.0.2:8762"),
                Map.entry("ROLLCALL_NAME", "a")));

        assertThat(found).containsOnlyKeys("name");
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("Kubernetes", "ROLLCALL_PORT,", "ROLLCALL_RAFT_PORT", "enableServiceLinks: false");
    }

    @Test
    void a_port_that_is_a_number_is_a_setting() {
        assertThat(read(Map.of("ROLLCALL_PORT", "8762\r")))
                .hasEntrySatisfying("port", port -> assertThat(port.text()).isEqualTo("8762"));
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_DNS_PORT, udp://10.0.0.1:53",
        "ROLLCALL_DNS_PORT_53_UDP_ADDR, 10.0.0.1",
        "ROLLCALL_NACOS_PORT, tcp://[fd00::1]:8848",
        "ROLLCALL_NACOS_SERVICE_PORT_GRPC, 9848",
        "ROLLCALL_PEERS_SERVICE_HOST, 10.0.0.1",
        "ROLLCALL_HEAP_PERCENT, 60",
        "ROLLCALL_JAVA_OPTS, -Xmx1g",
        "ROLLCALL_USER, 1000",
        "ROLLCALL_HOME, /opt/rollcall",
        "ROLLCALL_TOKEN, secret"
    })
    void service_links_and_the_variables_of_the_scripts_change_no_setting(String variable, String value) {
        assertThat(resolve(variable, value).describe()).allMatch(line -> !line.contains(variable));
    }

    @Test
    void a_variable_that_a_flag_overrides_is_not_checked() {
        assertThat(Features.resolve(Optional.empty(), Map.of("ROLLCALL_PORT", "x"), Map.of("port", "1"))
                        .get(Keys.PORT))
                .isOne();
    }
}
