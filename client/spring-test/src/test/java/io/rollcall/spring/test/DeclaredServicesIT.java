package io.rollcall.spring.test;

import static io.rollcall.spring.test.GatewayProperties.REACTIVE;
import static io.rollcall.spring.test.GatewayProperties.SERVLET;
import static io.rollcall.spring.test.GatewayProperties.route;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionWriter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;

/** Tests which services an application follows before its first call. */
@WithRollcall
@Tag("system")
class DeclaredServicesIT {
    @FeignClient("${service.name:placeholder}")
    interface Named {}

    @FeignClient(name = "http://prefixed/api", contextId = "prefixed", url = "${service.url:}")
    interface WithEmptyUrl {}

    @FeignClient(name = "fixed", url = "http://localhost")
    interface WithUrl {}

    @FeignClient(name = "fixed", contextId = "configured")
    interface WithUrlInProperties {}

    @FeignClient("fixed")
    interface Served {}

    @EnableAutoConfiguration
    @EnableFeignClients(clients = {Named.class, WithEmptyUrl.class, WithUrl.class, WithUrlInProperties.class})
    static class Caller implements Served {}

    @EnableAutoConfiguration
    static class Gateway {
        @Bean
        RouteLocator routes(RouteLocatorBuilder builder) {
            return builder.routes()
                    .route(route -> route.path("/coded").uri("lb://coded"))
                    .route(route -> route.path("/socket").uri("lb:ws://socket"))
                    .route(route -> route.path("/fixed").uri("http://fixed"))
                    .build();
        }
    }

    private final List<String> settings = new ArrayList<>(List.of(
            "eureka.client.enabled=false",
            "spring.cloud.rollcall.enabled=true",
            "spring.cloud.rollcall.on-demand=true",
            "spring.cloud.rollcall.instance.register=false",
            "spring.cloud.openfeign.client.config.configured.url=http://localhost"));

    private ConfigurableApplicationContext start(TestRegistry registry, Class<?> application, String... more) {
        settings.addAll(List.of(more));
        return new ContractRig(registry).start(application, "declaring", settings.toArray(String[]::new));
    }

    private static void assertFollows(ConfigurableApplicationContext application, String... names) {
        RegistryClient client = application.getBean(RegistryClient.class);
        Eventually.asserted(
                () -> assertThat(client.directory().applicationNames()).containsExactlyInAnyOrder(names));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_servlet_application_follows_its_feign_clients_routes_and_eager_clients(
            boolean isLazy, TestRegistry registry) {
        Stream.of("placeholder", "prefixed", "fixed", "listed", "mapped", "eager", "later")
                .forEach(name -> registry.register(name, 1));
        settings.addAll(route(SERVLET + "routes[0]", "listed"));
        settings.addAll(route(SERVLET + "routes-map.mapped", "mapped"));
        try (ConfigurableApplicationContext caller = start(
                registry,
                Caller.class,
                "spring.cloud.loadbalancer.eager-load.clients[0]=eager",
                "spring.main.lazy-initialization=" + isLazy,
                "spring.cloud.openfeign.lazy-attributes-resolution=" + isLazy)) {
            assertFollows(caller, "PLACEHOLDER", "PREFIXED", "LISTED", "MAPPED", "EAGER");

            TestPropertyValues.of(route(SERVLET + "routes-map.later", "later")).applyTo(caller);
            caller.publishEvent(new EnvironmentChangeEvent(caller, Set.of()));
            caller.getBean(RefreshScope.class).refreshAll();

            assertFollows(caller, "PLACEHOLDER", "PREFIXED", "LISTED", "MAPPED", "EAGER", "LATER");
        }
    }

    @Test
    void a_reactive_gateway_follows_its_balanced_routes_also_after_a_refresh(TestRegistry registry) {
        Stream.of("listed", "coded", "socket", "fixed", "later").forEach(name -> registry.register(name, 1));
        settings.addAll(route(REACTIVE + "routes[0]", "listed"));
        try (ConfigurableApplicationContext gateway = start(
                registry,
                Gateway.class,
                "reactive-gateway=true",
                SERVLET + "enabled=false",
                // This auto-configuration of the servlet gateway ignores enabled=false.
                "spring.autoconfigure.exclude=org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration",
                "spring.main.web-application-type=reactive")) {
            assertFollows(gateway, "LISTED", "CODED", "SOCKET");

            gateway.getBean(RouteDefinitionWriter.class)
                    .save(Mono.just(new RouteDefinition("later=lb://later,Path=/later")))
                    .block();
            gateway.publishEvent(new RefreshRoutesEvent(this));

            assertFollows(gateway, "LISTED", "CODED", "SOCKET", "LATER");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_declared_service_outside_a_fixed_list_is_logged_and_not_followed(TestRegistry registry, CapturedOutput log) {
        Stream.of("placeholder", "prefixed").forEach(name -> registry.register(name, 1));
        try (ConfigurableApplicationContext caller = start(
                registry,
                Caller.class,
                "spring.cloud.rollcall.on-demand=false",
                "spring.cloud.rollcall.applications=prefixed")) {
            assertFollows(caller, "PREFIXED");
            assertThat(log.getAll()).contains("'PLACEHOLDER'").doesNotContain("'PREFIXED'");
        }
    }

    @Test
    void an_outage_does_not_stop_the_start(TestRegistry registry) {
        try (ConfigurableApplicationContext caller = start(
                registry,
                Caller.class,
                "spring.cloud.rollcall.servers=http://127.0.0.1:" + Ports.silent(),
                "spring.cloud.rollcall.start-timeout=100ms")) {
            assertThat(caller.isRunning()).isTrue();
        }
    }
}
