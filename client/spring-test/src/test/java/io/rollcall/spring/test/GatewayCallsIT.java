package io.rollcall.spring.test;

import static io.rollcall.spring.test.GatewayProperties.REACTIVE;
import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Tests calls through a real reactive gateway. Each test has its own service. */
@WithRollcall
@Tag("system")
class GatewayCallsIT {
    private static final int PORT = Ports.free();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String CLIENTS = "spring.cloud.loadbalancer.clients.";
    private static final String ATTEMPT = "Attempt";

    private static TestProcess gateway;

    @EnableAutoConfiguration
    @RestController
    static class Gateway {
        private final DiscoveryClient discovery;

        Gateway(DiscoveryClient discovery) {
            this.discovery = discovery;
        }

        @PostMapping("/count")
        String count(@RequestBody String service) {
            return String.valueOf(discovery.getInstances(service).size());
        }

        @Bean
        static WebClient.Builder healthChecks() {
            return WebClient.builder();
        }

        @Bean
        static LateFilter lateFilter() {
            return new LateFilter();
        }

        /** Spring's own handler would remove the headers that count the attempts. */
        @Bean
        static WebFilter failures() {
            return (exchange, chain) -> chain.filter(exchange).onErrorResume(failure -> {
                exchange.getResponse().setRawStatusCode(502);
                exchange.getResponse().getHeaders().setContentLength(0);
                return exchange.getResponse().setComplete();
            });
        }
    }

    /** Runs after the balancer. In each attempt, it adds a request header and copies all its values to the response. */
    static class LateFilter implements GlobalFilter, Ordered {
        @Override
        public int getOrder() {
            return 20_000;
        }

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
            ServerHttpRequest request = exchange.getRequest()
                    .mutate()
                    .headers(headers -> headers.add(ATTEMPT, "1"))
                    .build();
            exchange.getResponse()
                    .getHeaders()
                    .addAll(ATTEMPT, request.getHeaders().getOrEmpty(ATTEMPT));
            Mono<Void> call = chain.filter(exchange.mutate().request(request).build());
            return switch (request.getPath().value()) {
                case "/audited" -> call.then(Mono.error(new ConnectException("the audit log refuses")));
                case "/consumed" ->
                    request.getBody().doOnNext(DataBufferUtils::release).then(call);
                default -> call;
            };
        }
    }

    private record Answer(String body, int status, int attempts) {
        static Answer from(ExampleInstance instance, int attempts) {
            return new Answer(String.valueOf(instance.port()), 200, attempts);
        }

        static Answer failed(int attempts) {
            return new Answer("", 502, attempts);
        }
    }

    @BeforeAll
    static void start(TestRegistry registry) {
        List<String> settings = new ArrayList<>(List.of(
                "spring.cloud.rollcall.servers=" + registry.url(),
                REACTIVE + "httpclient.connect-timeout=2000",
                REACTIVE + "routes[0].filters[0]=Retry=2,BAD_GATEWAY,POST",
                CLIENTS + "unretried.retry.enabled=false",
                CLIENTS + "pinned.configurations=health-check",
                CLIENTS + "pinned.health-check.refetch-instances=false",
                CLIENTS + "checked.configurations=health-check",
                "spring.cloud.loadbalancer.health-check.interval=1h",
                "spring.cloud.loadbalancer.health-check.update-results-list=false"));
        List<String> services = List.of(
                "retried",
                "refusing",
                "dead",
                "broken",
                "audited",
                "consumed",
                "gone",
                "unretried",
                "checked",
                "pinned");
        for (String service : services) {
            settings.addAll(GatewayProperties.route(REACTIVE + "routes[" + services.indexOf(service) + "]", service));
        }
        gateway = GatewayProcess.withoutFeign(Gateway.class, PORT, settings);
        gateway.awaitLine(Pattern.compile("Started \\S+ in"), PATIENCE);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static Answer post(String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .timeout(PATIENCE)
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        return new Answer(
                response.body(),
                response.statusCode(),
                response.headers().allValues(ATTEMPT).size());
    }

    private static Answer call(String service) {
        return post(service, "one tea");
    }

    private static List<Answer> callTwice(String service) {
        return List.of(call(service), call(service));
    }

    private static void register(TestRegistry registry, String service, List<Integer> ports) {
        int expected = Integer.parseInt(post("count", service).body()) + ports.size();
        ports.forEach(port -> registry.register(service, port));
        Eventually.until(() -> Integer.parseInt(post("count", service).body()) == expected);
    }

    @Test
    void a_refused_post_reaches_another_instance_with_its_whole_body(TestRegistry registry) {
        String body = "one tea ".repeat(200_000);
        try (ExampleInstance one = ExampleInstance.answering()) {
            register(registry, "refusing", List.of(one.port(), Ports.free()));
            List<Answer> answers = new ArrayList<>();
            for (int call = 0; call < 2; call++) {
                answers.add(post("refusing", body));
                assertThat(one.lastBody().length()).isEqualTo(body.length());
            }
            assertThat(answers).contains(Answer.from(one, 2));
            assertThat(one.requests()).isEqualTo(2);
        }
    }

    @Test
    void a_call_goes_to_another_instance_after_a_connect_timeout(TestRegistry registry) throws IOException {
        try (ExampleInstance one = ExampleInstance.answering();
                DeadHost dead = new DeadHost(Ports.free())) {
            register(registry, "dead", List.of(one.port(), dead.port()));
            assertThat(callTwice("dead")).containsOnly(Answer.from(one, 1), Answer.from(one, 2));
            assertThat(callTwice("dead")).containsOnly(Answer.from(one, 1));
        }
    }

    @Test
    void a_request_that_was_sent_is_not_repeated(TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.failing();
                ExampleInstance other = ExampleInstance.failing()) {
            register(registry, "broken", List.of(one.port(), other.port()));
            assertThat(call("broken")).isEqualTo(Answer.failed(1));
        }
    }

    @Test
    void a_refused_connection_of_a_later_filter_repeats_no_request(TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering();
                ExampleInstance other = ExampleInstance.answering()) {
            register(registry, "audited", List.of(one.port(), other.port()));
            assertThat(call("audited")).isEqualTo(Answer.failed(1));
        }
    }

    @Test
    void a_request_is_not_repeated_after_a_later_filter_has_read_its_body(TestRegistry registry) {
        register(registry, "consumed", Ports.free(2));
        assertThat(call("consumed")).isEqualTo(Answer.failed(1));
    }

    @Test
    void a_call_ends_after_the_last_instance_or_four_attempts(TestRegistry registry) {
        register(registry, "gone", Ports.free(1));
        assertThat(callTwice("gone")).containsOnly(Answer.failed(1));
        register(registry, "gone", Ports.free(5));
        assertThat(call("gone")).isEqualTo(Answer.failed(4));
    }

    @Test
    void a_retry_filter_adds_its_attempts_and_does_not_multiply_them(TestRegistry registry) {
        register(registry, "retried", Ports.free(5));
        assertThat(call("retried")).isEqualTo(Answer.failed(4 + 2));
    }

    @Test
    void springs_setting_turns_the_retry_off(TestRegistry registry) {
        register(registry, "unretried", Ports.free(2));
        assertThat(call("unretried")).isEqualTo(Answer.failed(1));
    }

    @Test
    void health_check_balancing_follows_the_registry_unless_refetching_is_set(TestRegistry registry) {
        try (ExampleInstance first = ExampleInstance.answering();
                ExampleInstance second = ExampleInstance.answering();
                ExampleInstance third = ExampleInstance.answering();
                ExampleInstance sick = ExampleInstance.unavailable()) {
            register(registry, "pinned", List.of(first.port()));
            assertThat(call("pinned")).isEqualTo(Answer.from(first, 1));
            register(registry, "pinned", List.of(second.port()));

            assertThat(call("checked")).isEqualTo(Answer.failed(0));
            RegistryClient leaving = registry.register("checked", first.port());
            Eventually.until(() -> call("checked").equals(Answer.from(first, 1)));
            leaving.close();
            Eventually.until(() -> call("checked").equals(Answer.failed(0)));
            register(registry, "checked", List.of(sick.port(), second.port(), third.port()));
            Eventually.until(() -> call("checked").equals(Answer.from(third, 1)));

            third.kill();
            Eventually.until(() -> call("checked").equals(Answer.from(second, 2)));
            assertThat(callTwice("checked")).containsOnly(Answer.from(second, 1));
            assertThat(callTwice("pinned")).containsOnly(Answer.from(first, 1));
        }
    }
}
