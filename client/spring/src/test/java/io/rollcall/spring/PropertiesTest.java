package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rollcall.client.internal.settings.LoginFiles;
import io.rollcall.client.internal.settings.LookUpScope;
import io.rollcall.spring.eureka.EurekaSettings;
import io.rollcall.spring.settings.Connection;
import io.rollcall.spring.settings.CurrentSettings;
import io.rollcall.spring.settings.SettingsReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.context.support.StaticApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** The properties of an application, with those that it has from the Netflix client. */
class PropertiesTest {
    private final MockEnvironment environment = new MockEnvironment();

    private RollcallProperties properties() {
        try (StaticApplicationContext context = new StaticApplicationContext()) {
            context.setEnvironment(environment);
            new WeakDefaults().initialize(context);
            new WeakDefaults().initialize(context);
            return new CurrentSettings(SettingsReader.of(environment)).get();
        }
    }

    @Test
    void nothing_has_to_be_set() {
        RollcallProperties properties = properties();
        assertThat(properties.enabled()).isTrue();
        assertThat(properties.servers()).containsExactly("http://localhost:8761/eureka/");
        assertThat(properties.instance().register()).isTrue();
        assertThat(properties.instance().lease()).isEqualTo(Duration.ofSeconds(90));
        assertThat(environment.getProperty("spring.cloud.loadbalancer.cache.enabled"))
                .isEqualTo("false");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.zone")).isNull();
    }

    @Test
    void a_token_and_a_complete_certificate_reach_the_client() {
        environment
                .withProperty("spring.cloud.rollcall.servers", "https://registry/eureka/")
                .withProperty("spring.cloud.rollcall.token-file", "/etc/shop/token")
                .withProperty("spring.cloud.rollcall.key-file", "/etc/shop/tls.key");
        assertThatThrownBy(() -> Connection.settings(properties()))
                .hasMessageContaining("spring.cloud.rollcall.certificates-file");

        environment.setProperty("spring.cloud.rollcall.certificates-file", "/etc/shop/tls.crt");
        assertThat(Connection.settings(properties().withoutSecrets()).build().login())
                .isEqualTo(new LoginFiles(
                        Path.of("/etc/shop/token"), Path.of("/etc/shop/tls.key"), Path.of("/etc/shop/tls.crt")));
    }

    private LookUpScope scope() {
        return Connection.ofApplication(
                        properties(), SettingsReader.of(environment).lookup())
                .lookUp()
                .scope();
    }

    @Test
    void an_application_that_follows_some_services_also_follows_itself_and_its_config_server() {
        String healthQuery = "spring.cloud.discovery.client.health-indicator.use-services-query";
        environment
                .withProperty("spring.application.name", "shop")
                .withProperty("spring.cloud.config.discovery.enabled", "true");
        assertThat(scope()).isEqualTo(new LookUpScope(List.of(), null, "shop"));
        assertThat(environment.getProperty(healthQuery)).isNull();

        environment.setProperty("spring.cloud.rollcall.applications", "orders, stock");
        assertThat(scope())
                .isEqualTo(new LookUpScope(List.of("orders", "stock", "shop", "configserver"), null, "shop"));
        assertThat(environment.getProperty(healthQuery)).isEqualTo("false");
    }

    @Test
    void settings_of_the_netflix_client_are_understood() {
        environment
                .withProperty("eureka.client.service-url.defaultZone", "http://a:8761/eureka/, http://b:8761/eureka/")
                .withProperty("eureka.client.registerWithEureka", "false")
                .withProperty("eureka.client.registry-fetch-interval-seconds", "5")
                .withProperty("eureka.instance.lease-renewal-interval-in-seconds", "7")
                .withProperty("eureka.instance.instance-id", "shop-1")
                .withProperty("eureka.instance.metadata-map.zone", "east")
                .withProperty("eureka.instance.metadata-map.odd_Key", "x");
        RollcallProperties properties = properties();
        assertThat(properties.servers()).containsExactly("http://a:8761/eureka/", "http://b:8761/eureka/");
        assertThat(properties.refreshInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(properties.instance().register()).isFalse();
        assertThat(properties.instance().renewal()).isEqualTo(Duration.ofSeconds(7));
        assertThat(properties.instance().id()).isEqualTo("shop-1");
        assertThat(properties.instance().metadata())
                .containsEntry("zone", "east")
                .containsEntry("odd_Key", "x");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.zone")).isEqualTo("east");
    }

    @Test
    void the_namespace_applies_to_all_servers_and_a_wrong_one_stops_the_start() {
        environment
                .withProperty("eureka.client.service-url.defaultZone", "http://a/eureka/,http://name:secret@b/eureka/")
                .withProperty("spring.cloud.rollcall.namespace", "dev ");

        assertThat(Connection.settings(properties().withoutSecrets()).build().servers())
                .extracting(Object::toString)
                .containsExactly("http://a/ns/dev/eureka/", "http://b/ns/dev/eureka/");

        environment.setProperty("spring.cloud.rollcall.namespace", "dev/a");
        assertThatThrownBy(this::properties).hasMessageContaining("'dev/a' is not a namespace");
    }

    @Test
    void one_entry_of_the_servers_may_be_a_list_with_commas() {
        environment.setProperty(
                "spring.cloud.rollcall.servers[0]", "http://name:secret@a:8761, http://name:secret@b:8761");

        assertThat(Connection.settings(properties()).build().servers())
                .extracting(Object::toString)
                .containsExactly("http://a:8761/", "http://b:8761/");
        assertThat(properties().withoutSecrets().servers()).containsExactly("http://a:8761", "http://b:8761");
    }

    @Test
    void own_properties_win() {
        environment
                .withProperty("eureka.client.service-url.defaultZone", "http://a:8761/eureka/")
                .withProperty("spring.cloud.rollcall.servers[0]", "http://own:8761/eureka/")
                .withProperty("eureka.instance.metadata-map.zone", "east")
                .withProperty("spring.cloud.rollcall.instance.metadata.zone", "west")
                .withProperty("spring.cloud.loadbalancer.cache.enabled", "true");
        RollcallProperties properties = properties();
        assertThat(properties.servers()).containsExactly("http://own:8761/eureka/");
        assertThat(properties.instance().metadata()).containsEntry("zone", "west");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.cache.enabled"))
                .isEqualTo("true");
    }

    @Test
    void spring_waits_as_long_as_the_application_waits_for_pollers() {
        String limit = "spring.lifecycle.timeout-per-shutdown-phase";
        properties();
        assertThat(environment.getProperty(limit)).isNull();

        environment.getPropertySources().remove("rollcallDefaults");
        environment.setProperty("spring.cloud.rollcall.stop.wait-for-pollers", "65s");
        properties();
        assertThat(environment.getProperty(limit)).isEqualTo("PT1M20S");
    }

    private List<String> warnings() {
        return new EurekaSettings(SettingsReader.of(environment).lookup()).warnings();
    }

    private List<String> serversWithZones() {
        return Connection.settings(properties()).build().servers().stream()
                .map(server -> server.base().getHost() + " in " + server.zone())
                .toList();
    }

    @Test
    void a_disabled_starter_sets_nothing() {
        environment.withProperty("eureka.client.enabled", "false").withProperty("spring.cloud.rollcall.zone", "a");

        assertThat(properties().enabled()).isFalse();
        assertThat(List.of("cache.enabled", "retry.enabled", "zone", "configurations"))
                .noneMatch(name -> environment.containsProperty("spring.cloud.loadbalancer." + name));
    }

    @Test
    void a_zone_of_the_starter_is_preferred_and_a_metadata_entry_is_not() {
        environment.setProperty("eureka.instance.metadata-map.zone", "${spring.cloud.loadbalancer.zone:b}");
        properties();
        assertThat(environment.getProperty("spring.cloud.loadbalancer.zone")).isEqualTo("b");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.configurations"))
                .isNull();

        environment.setProperty("spring.cloud.rollcall.zone", "a");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.zone")).isEqualTo("a");
        assertThat(environment.getProperty("spring.cloud.loadbalancer.configurations"))
                .isEqualTo("zone-preference");
    }

    @Test
    void availability_zones_select_and_order_the_servers() {
        environment
                .withProperty("eureka.client.availability-zones.us-east-1", "z, y,x")
                .withProperty("eureka.client.service-url.y", "http://y/eureka/")
                .withProperty("eureka.client.service-url.z", "http://z/eureka/")
                .withProperty("eureka.client.service-url.w", "http://w/eureka/")
                .withProperty("eureka.client.service-url.defaultZone", "http://default/eureka/");

        assertThat(serversWithZones()).containsExactly("z in z", "y in y", "default in x");
        assertThat(Connection.settings(properties()).build().zone()).isEqualTo("z");
        assertThat(warnings()).singleElement().asString().startsWith("eureka.client.service-url.w has no effect");
    }

    @Test
    void own_servers_have_zones() {
        environment
                .withProperty("spring.cloud.rollcall.zone", "b")
                .withProperty("spring.cloud.rollcall.servers-by-zone.a", "http://a1/,http://both/")
                .withProperty("spring.cloud.rollcall.servers-by-zone.b[0]", "http://both")
                .withProperty("eureka.client.service-url.defaultZone", "http://old/eureka/");

        assertThat(serversWithZones()).containsExactlyInAnyOrder("a1 in a", "both in b");
    }

    @Test
    void environment_variables_apply_without_a_warning() {
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of(
                                "EUREKA_CLIENT_SERVICEURL_DEFAULTZONE", "http://a/eureka/",
                                "EUREKA_INSTANCE_PREFER_IP_ADDRESS", "true")));

        assertThat(properties().servers()).containsExactly("http://a/eureka/");
        assertThat(properties().instance().preferIpAddress()).isTrue();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void only_settings_that_ask_for_something_else_get_a_warning() {
        environment
                .withProperty("eureka.client.useDnsForFetchingServiceUrls", "false")
                .withProperty("eureka.client.proxyPassword", "made-up")
                .withProperty("eureka.client.registry-fetch-interval-seconds", "0")
                .withProperty("eureka.instance.hostnam", "made-up");

        assertThat(properties().refreshInterval()).isEqualTo(Duration.ofSeconds(30));
        assertThat(warnings())
                .noneMatch(warning -> warning.contains("made-up"))
                .extracting(warning -> warning.substring(0, warning.indexOf(' ')))
                .containsExactly(
                        "eureka.client.registry-fetch-interval-seconds",
                        "eureka.client.proxy-password",
                        "eureka.instance.hostnam");
    }

    @Test
    void a_random_id_outlasts_a_refresh_and_an_invalid_refresh_changes_nothing() {
        RandomValuePropertySource.addToEnvironment(environment);
        environment
                .withProperty("unique", "${random.uuid}")
                .withProperty("spring.cloud.rollcall.instance.id", "${unique}");
        CurrentSettings settings = new CurrentSettings(SettingsReader.of(environment));
        RollcallProperties first = settings.get();
        assertThat(first.instance().id()).hasSize(36);
        assertThat(settings.reload()).isEqualTo(first);

        environment.setProperty("eureka.instance.initial-status", "ASLEEP");
        assertThat(catchThrowable(settings::reload)).hasMessageContainingAll("initial-status", "OUT_OF_SERVICE");
        assertThat(settings.get()).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.cloud.rollcall.servers=http://ann:hid^den@host/eureka/",
                "spring.cloud.rollcall.servers=http://ann:123/hidden@host/eureka/",
                "spring.cloud.rollcall.servers=http://ann:hid,den@host/eureka/",
                "spring.cloud.rollcall.servers=http://ann:hid#den@host/eureka/",
                "spring.cloud.rollcall.servers[1]=http://ann:hidden@host/eureka/",
                "spring.cloud.rollcall.servers-by-zone=http://ann:hidden@host/eureka/",
                "eureka.client.service-url=http://ann:hidden@host/eureka/",
                "eureka.client.service-url.defaultZone=ann:hidden@host/eureka/"
            })
    void an_invalid_url_is_refused_without_its_secret(String setting) {
        environment.setProperty(
                setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));

        Throwable failure = catchThrowable(this::properties);

        // Spring prints the value of a BindException among the causes.
        assertThat(failure).isInstanceOf(IllegalArgumentException.class);
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString().replaceAll("\\tat .*", "")).doesNotContain("hid", "den@", "BindException");
    }

    @Test
    void events_and_logs_get_properties_without_secrets() {
        environment.setProperty("spring.cloud.rollcall.servers-by-zone.a", "https://ann:made-up@host/eureka/");

        RollcallProperties shown = properties().withoutSecrets();

        assertThat(shown.servers()).containsExactly("https://host/eureka/");
        assertThat(shown.serversByZone()).containsEntry("a", shown.servers());
        assertThat(properties().toString()).doesNotContain("made-up");
    }

    @Test
    void editors_know_each_property() throws IOException {
        try (InputStream file =
                RollcallProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            assertThat(file).isNotNull();
            assertThat(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("\"spring.cloud.rollcall.servers\"")
                    .contains("URLs of the nodes, which")
                    .contains("\"spring.cloud.rollcall.instance.metadata\"")
                    .contains("\"spring.cloud.rollcall.stop.drain-timeout\"");
        }
    }
}
