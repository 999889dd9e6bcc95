package io.rollcall.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultLinksTest {

    @Test
    void a_secure_ipv6_instance_gets_https_links_with_brackets() {
        Instance secure = Instance.of("orders", "a", "fd00::1", "fd00::1", new Port(8443, false))
                .withSecurePort(new Port(8443, true));

        assertThat(DefaultLinks.addTo(secure).links())
                .isEqualTo(new Links(
                        "https://[fd00::1]:8443/",
                        "https://[fd00::1]:8443/actuator/info",
                        "https://[fd00::1]:8443/actuator/health",
                        "https://[fd00::1]:8443/actuator/health"));
    }

    @ParameterizedTest
    @CsvSource({
        "zone,                    a,             http://10.0.0.1:80/actuator/health",
        "management.port,         ' 9090',       http://10.0.0.1:9090/actuator/health",
        "management.port,         -1,            http://10.0.0.1:80/actuator/health",
        "management.scheme,       HTTPS,         https://10.0.0.1:80/actuator/health",
        "management.scheme,       javascript,    http://10.0.0.1:80/actuator/health",
        "management.address,      10.1.0.1,      http://10.1.0.1:80/actuator/health",
        "management.context-path, shop/manage/,  http://10.0.0.1:80/shop/manage/health",
        "management.context-path, /,             http://10.0.0.1:80/health",
        "management.context-path, ${unresolved}, http://10.0.0.1:80/actuator/health",
        "health.path,             /ping,         http://10.0.0.1:80/actuator/ping"
    })
    void valid_metadata_changes_the_health_link_but_not_the_home_page(String name, String value, String health) {
        Instance instance = Instance.of("orders", "a", "10.0.0.1", "10.0.0.1", new Port(80, true))
                .withMetadata(Map.of(name, value));

        Links links = DefaultLinks.addTo(instance).links();

        assertThat(links.healthCheckUrl()).isEqualTo(health);
        assertThat(links.homePageUrl()).isEqualTo("http://10.0.0.1:80/");
    }
}
