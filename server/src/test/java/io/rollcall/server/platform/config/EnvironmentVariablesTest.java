package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentVariablesTest {
    private final List<String> warnings = new ArrayList<>();

    private final List<IgnoredVariable> dropped = new ArrayList<>();

    private Map<String, RawValue> read(Map<String, String> environment) {
        return EnvironmentVariables.read(KeyTable.CORE, environment, warnings, dropped);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a\r", "a ", " a\t", "\"a\"", "'a'\r"})
    void blanks_quotes_and_line_ends_around_a_value_are_removed(String raw) {
        assertThat(read(Map.of("ROLLCALL_NAME", raw)).get("name"))
                .isEqualTo(new RawValue("a", raw, "environment variable ROLLCALL_NAME"));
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
        "ROLLCALL_RAFT_NODES,ROLLCALL_RAFT_MEMBERS",
        "ROLLCALL_LIMITS_DOCUMENT_SIZE,ROLLCALL_LIMITS_DOCUMENT_KIB",
        "ROLLCALL_SELF_PRESERVATION,ROLLCALL_SELF_PRESERVATION_ENABLED",
        "ROLLCALL_EUREKA_PEERS_PASSWORD,ROLLCALL_EUREKA_PEERS_DELAY",
        "ROLLCALL_LOG_FILE,ROLLCALL_LOG_LEVEL"
    })
    void a_misspelled_setting_stops_the_start_and_the_message_suggests_the_right_one(String variable, String meant) {
        assertThatThrownBy(() -> read(Map.of(variable, "x")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith(
                        "environment variable " + variable + " sets nothing; " + meant + " is probably meant");
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_HTTP_PROXY, ROLLCALL_HTTP_CONTEXT_PATH is probably meant",
        "ROLLCALL_HTTP_CONTEXTPATH, ROLLCALL_HTTP_CONTEXT_PATH is probably meant",
        "ROLLCALL_HTTP_CONTEXT_PATH, http.context-path"
    })
    void a_variable_that_earlier_releases_ignored_does_not_stop_the_start(String variable, String warning) {
        assertThat(read(Map.of(variable, "http://proxy:3128/?"))).isEmpty();
        assertThat(dropped).map(IgnoredVariable::name).containsExactly(variable);
        assertThat(dropped.get(0).why()).contains(variable, warning);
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
        "ROLLCALL_DNS_NAMESPACE, dev"
    })
    void an_invalid_or_misspelled_guard_stops_the_start(String variable, String value) {
        assertThatThrownBy(() -> Features.resolve(Optional.empty(), Map.of(variable, value), Map.of("dns.port", "0")))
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
        assertThat(config.ignoredVariables()).isEmpty();
    }

    @Test
    void doctor_reports_a_dropped_variable_of_a_running_node_without_its_value() {
        try (LocalNode node =
                LocalNode.with().variables("ROLLCALL_DNS_PORT=hidden").start()) {
            assertThat(CommandRun.of("doctor", "--at", node.url()).expect(1).out())
                    .contains("the environment variable ROLLCALL_DNS_PORT is ignored")
                    .doesNotContain("hidden");
        }
    }

    @Test
    void invalid_issuers_stop_the_start_if_the_access_file_needs_them(@TempDir Path folder) {
        AccessList access = new AccessList(folder).when("pods", "read", "kube:sub=*");

        assertThatThrownBy(LocalNode.with(access.settings()).variables("ROLLCALL_ISSUERS=kube=")::start)
                .hasMessageContaining("invalid environment variable ROLLCALL_ISSUERS");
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

    private static List<String> ignoredIn(Map<String, String> flags, String... environment) {
        return Features.resolve(Optional.empty(), LocalNode.settings(environment), flags).ignoredVariables().stream()
                .map(IgnoredVariable::name)
                .toList();
    }

    @Test
    void a_variable_that_drops_no_guard_only_warns() {
        assertThat(ignoredIn(Map.of(), "ROLLCALL_ADDRESSES=a:1", "ROLLCALL_DNS_ALLOW=office", "ROLLCALL_DNS_ALOW=x"))
                .containsExactly("ROLLCALL_ADDRESSES", "ROLLCALL_DNS_ALLOW", "ROLLCALL_DNS_ALOW");
        assertThat(ignoredIn(Map.of(), "ROLLCALL_ADDRESS_ALLOW=x", "ROLLCALL_ADDRESSES_ALLOW=*=loopback"))
                .containsExactly("ROLLCALL_ADDRESS_ALLOW");
        assertThat(ignoredIn(Map.of("addresses.allow", "*=loopback"), "ROLLCALL_ADDRESSES_ALLOW=x"))
                .isEmpty();
        assertThat(ignoredIn(Map.of(), "ROLLCALL_TLS_PROVIDER=")).isEmpty();
    }

    @Test
    void an_error_in_one_variable_is_not_blamed_on_a_valid_guard() {
        assertThatThrownBy(() -> ignoredIn(
                        Map.of(),
                        "ROLLCALL_DNS_PORT=53",
                        "ROLLCALL_DNS_ALLOW=[10.0.0.0/8, loopback]",
                        "ROLLCALL_NACOS_PORT=8761"))
                .hasMessageContaining("nacos.port")
                .hasMessageNotContaining("dns.allow");
    }

    @Test
    void an_invalid_guard_stops_the_start_although_its_feature_is_turned_on_by_an_expanded_variable() {
        assertThatThrownBy(() -> ignoredIn(Map.of(), "ROLLCALL_DNS_PORT=${UNSET:53}", "ROLLCALL_DNS_ALLOW=10.0.0.0/33"))
                .hasMessageContaining("ROLLCALL_DNS_ALLOW");
    }

    @Test
    void of_several_expanded_variables_only_the_conflicting_one_is_ignored() {
        assertThat(ignoredIn(Map.of(), "ROLLCALL_DNS_PORT=${UNSET:53}", "ROLLCALL_NACOS_PORT=${UNSET:8761}"))
                .containsExactly("ROLLCALL_NACOS_PORT");
    }
}
