package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;

/** The Spring settings of docs/eureka-clients.md do what that page says. */
@Tag("system")
class SpringSettingsIT {
    @AutoClose
    private final RollcallProcess one = new RollcallProcess();

    @AutoClose
    private final RollcallProcess other = new RollcallProcess();

    @BeforeEach
    void start() {
        Stream.of(one, other).forEach(RollcallProcess::start);
        Stream.of(one, other).forEach(RollcallProcess::awaitReady);
    }

    @Test
    void the_first_settings_of_the_page_register_the_application() throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(Files.readString(Path.of("../docs/eureka-clients.md"))
                .split("```(properties)?", 3)[1]
                .replace("http://localhost:8761", one.url())));

        try (var application = new SpringApplicationBuilder(SpringClient.Application.class)
                .properties(settings)
                .properties("eureka.client.jersey.enabled=false")
                .web(WebApplicationType.NONE)
                .run()) {
            Eventually.until(() -> one.get("/eureka/apps/SHOP").status() == 200);
            assertThat(application.isActive()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"false,rest-template-timeout", "true,restclient.timeout"})
    void an_application_with_short_time_outs_leaves_a_node_that_hangs(boolean restClient, String timeouts) {
        String app = "moves-" + restClient;
        Predicate<RollcallProcess> lists = node -> node.shows(app + "-1");
        try (SpringClient application = SpringClient.withDefaults(
                one.serviceUrl() + "," + other.serviceUrl(),
                app,
                List.of(
                        "eureka.instance.lease-renewal-interval-in-seconds=6",
                        "eureka.client.registry-fetch-interval-seconds=6",
                        "eureka.client.restclient.enabled=" + restClient,
                        "eureka.client." + timeouts + ".connect-timeout=2000",
                        "eureka.client." + timeouts + ".connect-request-timeout=2000",
                        "eureka.client." + timeouts + ".socket-timeout=2000"))) {
            // The nodes do not know each other. The application registers again where it renews now.
            Eventually.until(() -> lists.test(one) || lists.test(other));
            Stream.of(one, other).forEach(node -> node.eureka().delete("apps/" + app + "/" + app + "-1"));
            Eventually.until(() -> lists.test(one) || lists.test(other));
            RollcallProcess home = lists.test(one) ? one : other;
            RollcallProcess next = home == one ? other : one;

            home.pause();
            try {
                // With the default time-outs this takes three minutes, which is longer than the wait.
                Eventually.until(() -> lists.test(next));
            } finally {
                home.resume();
            }
            assertThat(application.context().isActive()).isTrue();
        }
    }

    @Test
    void only_without_its_cache_the_load_balancer_drops_an_instance_with_the_next_poll() {
        String poll = "eureka.client.registry-fetch-interval-seconds=1";
        try (SpringClient cached = SpringClient.withDefaults(one.serviceUrl(), "cached", List.of(poll));
                SpringClient direct = SpringClient.withDefaults(
                        one.serviceUrl(), "direct", List.of(poll, "spring.cloud.loadbalancer.cache.enabled=false"))) {
            InstanceShapes.register(one.eureka(), "ORDERS", "o-1");
            Eventually.until(() -> chosen(direct) != null && chosen(cached) != null);

            one.eureka().delete("apps/ORDERS/o-1");

            Eventually.until(() -> chosen(direct) == null);
            assertThat(chosen(cached)).as("kept for 35 s").isNotNull();
        }
    }

    private static @Nullable ServiceInstance chosen(SpringClient application) {
        return application.context().getBean(LoadBalancerClient.class).choose("orders");
    }
}
