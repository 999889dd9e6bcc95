package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the variables of a Eureka server, which only the container image reads. */
class EurekaVariablesTest {
    private static final Map<String, String> EUREKA = Map.of(
            "SERVER_PORT", "9000",
            "EUREKA_SERVER_ENABLESELFPRESERVATION", "false",
            "EUREKA_CLIENT_SERVICEURL_DEFAULTZONE", "http://eureka-1:8761/eureka/,http://eureka-2:8761/eureka/");

    private static Config inImage(Map<String, String> variables, Map<String, String> flags) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put(EurekaVariables.SWITCH, "true");
        return Features.resolve(Optional.empty(), environment, flags);
    }

    @Test
    void the_image_takes_port_self_preservation_and_peers_of_a_eureka_server() {
        Config config = inImage(EUREKA, Map.of());

        assertThat(config.get(Keys.PORT)).isEqualTo(9000);
        assertThat(config.get(Keys.EUREKA_PEERS)).hasSize(2);
        assertThat(config.describe())
                .anyMatch(line -> line.matches("self-preservation.enabled +false +\\(environment variable EUREKA.*"));
    }

    @Test
    void every_setting_of_rollcall_overrides_them() {
        Map<String, String> both = new HashMap<>(EUREKA);
        both.put("ROLLCALL_PORT", "9001");

        assertThat(inImage(both, Map.of()).get(Keys.PORT)).isEqualTo(9001);
        assertThat(inImage(EUREKA, Map.of("port", "9002")).get(Keys.PORT)).isEqualTo(9002);
    }

    @Test
    void an_invalid_value_stops_the_start() {
        assertThatThrownBy(() -> inImage(Map.of("SERVER_PORT", "http"), Map.of()))
                .hasMessage("port: 'http' (from environment variable SERVER_PORT) is not allowed; use 0 to 65535");
    }

    @ParameterizedTest
    @CsvSource({
        "SPRING_SECURITY_USER_PASSWORD, s3cret",
        "spring.security.user.name, s3cret",
        "SECURITY_USER_PASSWORD, s3cret",
        "SPRING_APPLICATION_JSON, {\"spring\":{\"security\":{\"user\":{\"password\":\"s3cret\"}}}}"
    })
    void a_login_of_a_eureka_server_stops_a_node_without_an_access_file(String variable, String value) {
        assertThatThrownBy(() -> inImage(Map.of(variable, value), Map.of("insecure", "true")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(variable, "access.file")
                .hasMessageNotContaining("s3cret");

        assertThat(inImage(Map.of(variable, value), Map.of("access.file", "access"))
                        .get(Keys.ACCESS_FILE))
                .isPresent();
        assertThat(Features.resolve(Optional.empty(), Map.of(variable, value), Map.of())
                        .get(Keys.ACCESS_FILE))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "EUREKA_SERVER_ENABLE_SELF_PRESERVATION, self-preservation.enabled, false",
        "eureka.server.enable-self-preservation, self-preservation.enabled, false",
        "eureka_server_enableSelfPreservation, self-preservation.enabled, false",
        "EUREKA_CLIENT_SERVICE_URL_DEFAULTZONE, eureka-peers, http://old:8761/eureka/",
        "eureka.client.serviceUrl.defaultZone, eureka-peers, http://old:8761/eureka/",
        "SERVER_SERVLET_CONTEXT_PATH, http.context-path, /registry",
        "SERVER_SERVLET_CONTEXTPATH, http.context-path, /registry",
        "server.port, port, 9000"
    })
    void each_spelling_that_spring_takes_sets_the_key(String variable, String key, String value) {
        assertThat(inImage(Map.of(variable, value), Map.of()).describe())
                .anyMatch(line -> line.matches(key + " +" + value + " +\\(environment variable " + variable + "\\)"));
    }

    @Test
    void each_ignored_variable_gets_a_warning_without_its_value() {
        List<String> warnings = new ArrayList<>();

        Map<String, RawValue> found = EurekaVariables.read(
                LocalNode.settings(
                        EurekaVariables.SWITCH + "=true",
                        "SERVER_PORT=9000",
                        "server.port=9001",
                        "SERVER_ADDRESS=0.0.0.0",
                        "SPRING_SECURITY_USER_PASSWORD=s3cret",
                        "EUREKA_CLIENT_FETCH_REGISTRY=false",
                        "EUREKA_SERVICE_HOST=10.0.0.1",
                        "SPRING_PROFILES_ACTIVE=docker"),
                warnings);

        assertThat(found).containsOnly(Map.entry("port", RawValue.of("9000", "environment variable SERVER_PORT")));
        assertThat(warnings)
                .containsExactly(
                        "ignored: environment variable EUREKA_CLIENT_FETCH_REGISTRY; it is not needed",
                        "ignored: environment variable SERVER_ADDRESS; use bind",
                        "ignored: environment variable SPRING_SECURITY_USER_PASSWORD; use access.file, which rollcall"
                                + " init writes; without it the node asks for no credentials",
                        "ignored: environment variable server.port; the environment variable SERVER_PORT already sets port",
                        "ignored, because Kubernetes sets them for a Service: EUREKA_SERVICE_HOST;"
                                + " enableServiceLinks: false in the pod's spec leaves them out");
    }

    @Test
    void outside_the_image_they_mean_nothing() {
        assertThat(Features.resolve(Optional.empty(), EUREKA, Map.of()).get(Keys.PORT))
                .isEqualTo(8761);
    }
}
