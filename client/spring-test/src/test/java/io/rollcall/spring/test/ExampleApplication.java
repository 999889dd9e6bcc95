package io.rollcall.spring.test;

import java.net.http.HttpClient;
import java.time.Duration;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** An application that has only the dependency on the starter. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableFeignClients(clients = ExampleApplication.Orders.class)
@RestController
class ExampleApplication {
    static final int CONNECT_MILLIS = 2_000;

    private final Environment environment;

    ExampleApplication(Environment environment) {
        this.environment = environment;
    }

    /** Starts it in this JVM as instance orders-1, at a free port. */
    static ConfigurableApplicationContext startOrders(String registryUrl, String... properties) {
        return startOrders(registryUrl, arguments -> {}, properties);
    }

    /** @param beforeReady runs before the application accepts traffic */
    static ConfigurableApplicationContext startOrders(
            String registryUrl, ApplicationRunner beforeReady, String... properties) {
        return new SpringApplicationBuilder(ExampleApplication.class)
                .properties(
                        "spring.application.name=orders",
                        "server.port=0",
                        "spring.cloud.rollcall.servers=" + registryUrl,
                        "spring.cloud.rollcall.instance.hostname=localhost",
                        "spring.cloud.rollcall.instance.id=orders-1",
                        "eureka.client.enabled=false")
                .properties(properties)
                .initializers(context -> ((GenericApplicationContext) context)
                        .registerBean("beforeReady", ApplicationRunner.class, () -> beforeReady))
                .run();
    }

    /** For the gateway and the Netflix client, which would otherwise take the balanced one. */
    @Bean
    @Primary
    RestClient.Builder directRestClients() {
        return RestClient.builder().requestFactory(jdkConnections());
    }

    static JdkClientHttpRequestFactory jdkConnections() {
        return new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .connectTimeout(Duration.ofMillis(CONNECT_MILLIS))
                .build());
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClients() {
        return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClients() {
        return WebClient.builder();
    }

    @FeignClient("orders")
    interface Orders {
        @GetMapping("/")
        String get();

        @PostMapping("/")
        String post(@RequestBody String body);
    }

    /** The servlet gateway passes on requests for /gateway. */
    @Bean
    RouterFunction<ServerResponse> gateway() {
        return GatewayRouterFunctions.route("orders")
                .route(RequestPredicates.path("/gateway"), HandlerFunctions.http())
                .filter(LoadBalancerFilterFunctions.lb("orders"))
                .build();
    }

    /** Answers each method, like {@link ExampleInstance}. */
    @RequestMapping("/")
    String port() {
        return environment.getRequiredProperty("local.server.port");
    }
}
