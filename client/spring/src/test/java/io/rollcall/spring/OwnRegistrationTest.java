package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.spring.monitoring.WebServer;
import io.rollcall.spring.settings.CurrentSettings;
import io.rollcall.spring.settings.SettingsReader;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockServletContext;

/** The instance that follows from the properties of an application. */
class OwnRegistrationTest {
    private final MockEnvironment environment = new MockEnvironment().withProperty("local.server.port", "8080");
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final CurrentSettings settings = new CurrentSettings(SettingsReader.of(environment));

    /** @param properties separated by spaces */
    private OwnRegistration registration(String properties) {
        for (String property : properties.split(" +", -1)) {
            environment.setProperty(
                    property.substring(0, property.indexOf('=')), property.substring(property.indexOf('=') + 1));
        }
        settings.reload();
        context.setEnvironment(environment);
        context.refresh();
        InetUtils.HostInfo machine = new InetUtils.HostInfo("h");
        machine.setIpAddress("2001:db8::2");
        return new OwnRegistration(settings, new WebServer(context), machine);
    }

    private void inServletContext(String path) {
        MockServletContext servlets = new MockServletContext();
        servlets.setContextPath(path);
        context.getBeanFactory().registerSingleton("servletContext", servlets);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shop | spring.mvc.servlet.path=/api/                           | http://h:8080/shop/api/actuator/health
                  | spring.webflux.base-path=flux/                          | http://h:8080/flux/actuator/health
            /shop | management.endpoints.web.base-path=/                    | http://h:8080/shop/health
            /shop | management.server.base-path=/m                          | http://h:8080/shop/actuator/health
            /shop | management.server.base-path=/m local.management.port=81 | http://h:81/m/actuator/health
            /shop | eureka.instance.non-secure-port=80 local.management.port=8080 | http://h:8080/shop/actuator/health
            /shop | eureka.instance.health-check-url-path=/shop/alive       | http://h:8080/shop/alive
                  | management.endpoints.web.path-mapping.health=up         | http://h:8080/actuator/up
                  | server.ssl.bundle=b local.management.port=81            | https://h:81/actuator/health
                  | server.ssl.bundle=b local.management.port=81 management.server.ssl.enabled=false | http://h:81/actuator/health
            """)
    void the_health_link_leads_to_the_actuator(String contextPath, String properties, String link) {
        if (contextPath != null) {
            inServletContext(contextPath);
        }

        var links = registration(properties).instance().links();

        assertThat(link.startsWith("https") ? links.secureHealthCheckUrl() : links.healthCheckUrl())
                .isEqualTo(link);
    }

    @Test
    void the_metadata_leads_to_an_actuator_behind_a_proxy_with_tls() {
        inServletContext("/shop");

        OwnRegistration own = registration("eureka.instance.secure-port-enabled=true eureka.instance.secure-port=443");

        assertThat(own.getUri()).hasToString("https://h:443");
        assertThat(own.instance().port()).isEqualTo(new Port(8080, true));
        assertThat(own.getMetadata())
                .isEqualTo(Map.of(
                        "management.port", "8080",
                        "management.scheme", "http",
                        "management.context-path", "/shop/actuator"));
    }

    @Test
    void the_secure_port_of_the_netflix_client_defaults_to_that_of_the_web_server() {
        Instance instance = registration("eureka.instance.secure-port-enabled=true eureka.instance.non-secure-port=80")
                .instance();

        assertThat(instance.securePort()).isEqualTo(new Port(8080, true));
        assertThat(instance.port()).isEqualTo(new Port(80, true));
    }

    @Test
    void a_test_with_a_mock_servlet_context_has_no_port() {
        inServletContext("");
        environment.getPropertySources().remove("mockProperties");

        assertThat(registration("unused=1").hasPort()).isFalse();
    }

    @Test
    void an_ipv6_address_has_brackets_in_each_url() {
        OwnRegistration own = registration("eureka.instance.prefer-ip-address=true");
        ServiceInstance found = new RollcallServiceInstance(own.instance());

        assertThat(own.instance().hostName()).isEqualTo("2001:db8::2");
        assertThat(own.instance().links().healthCheckUrl()).isEqualTo("http://[2001:db8::2]:8080/actuator/health");
        assertThat(own.getUri()).isEqualTo(found.getUri()).hasToString("http://[2001:db8::2]:8080");
        assertThat(LoadBalancerUriTools.reconstructURI(found, URI.create("http://orders/green%20tea")))
                .hasToString("http://[2001:db8::2]:8080/green%20tea");
    }

    @Test
    void added_metadata_outlasts_a_refresh_and_removed_properties_do_not() {
        OwnRegistration own = registration("eureka.instance.metadata-map.old=1 eureka.instance.metadata-map.weight=1");
        own.getMetadata().put("weight", "5");
        own.getMetadata().put("none", null);

        environment
                .withProperty("eureka.instance.metadata-map.old", "")
                .withProperty("eureka.instance.metadata-map.weight", "2");
        settings.reload();

        assertThat(own.instance().metadata()).isEqualTo(Map.of("management.port", "8080", "weight", "5"));
    }
}
