package io.rollcall.spring.test;

import static io.rollcall.spring.test.ExampleApplication.CONNECT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelOption;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.netty.http.client.HttpClient;

/** Calls of an application with the starter while the instances of another service change. */
@SpringBootTest(
        classes = ExampleApplication.class,
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.application.name=shop",
            "spring.cloud.openfeign.client.config.orders.connect-timeout=" + CONNECT_MILLIS,
            // Settings for tests often have these, and the annotation overrides them.
            "eureka.client.enabled=false",
            "eureka.client.fetch-registry=false",
            "spring.cloud.rollcall.enabled=false"
        })
@WithRollcall(register = true)
@Tag("system")
@Import(BalancedCallsIT.ManualClock.class)
class BalancedCallsIT {
    private static final AtomicLong NANOS = new AtomicLong();
    private static final String BODY = "one tea";
    private static final ClientHttpRequestFactory JDK = ExampleApplication.jdkConnections();
    private static final ReactorClientHttpConnector NETTY = new ReactorClientHttpConnector(
            HttpClient.create().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS));
    private static final ClientHttpRequestFactory APACHE = new HttpComponentsClientHttpRequestFactory();

    @Autowired
    @LoadBalanced
    private RestClient.Builder restClients;

    @Autowired
    @LoadBalanced
    private WebClient.Builder webClients;

    @Autowired
    private DiscoveryClient discovery;

    @Autowired
    private LoadBalancerClient balancer;

    @Autowired
    private ExampleApplication.Orders feign;

    @Value("${local.server.port}")
    private int ownPort;

    static class ManualClock {
        @Bean
        LongSupplier rollcallNanoTime() {
            return NANOS::get;
        }
    }

    enum Caller {
        JDK_CLIENT,
        APACHE_CLIENT,
        WEB_CLIENT,
        FEIGN,
        SERVLET_GATEWAY
    }

    /** Returns the port of the instance that answered. */
    private int call(Caller caller, HttpMethod method) {
        String answer = switch (caller) {
            case JDK_CLIENT -> call(JDK, method);
            case APACHE_CLIENT -> call(APACHE, method);
            case WEB_CLIENT ->
                webClients
                        .clone()
                        .clientConnector(NETTY)
                        .build()
                        .method(method)
                        .uri("http://orders/")
                        .retrieve()
                        .bodyToMono(String.class)
                        .block();
            case FEIGN -> method.equals(HttpMethod.GET) ? feign.get() : feign.post(BODY);
            case SERVLET_GATEWAY -> throughGateway(method);
        };
        return Integer.parseInt(String.valueOf(answer));
    }

    private String call(ClientHttpRequestFactory connections, HttpMethod method) {
        return restClients
                .clone()
                .requestFactory(connections)
                .build()
                .method(method)
                .uri("http://orders/")
                .retrieve()
                .body(String.class);
    }

    private String throughGateway(HttpMethod method) {
        RestClient.RequestBodySpec request = RestClient.builder()
                .requestFactory(JDK)
                .build()
                .method(method)
                .uri("http://localhost:" + ownPort + "/gateway");
        return (method.equals(HttpMethod.GET) ? request : request.body(BODY))
                .retrieve()
                .body(String.class);
    }

    /** Spring asks the instances in turn, so two calls reach both. */
    private Set<Integer> callTwice(Caller caller, HttpMethod method) {
        return Stream.of(1, 2).map(number -> call(caller, method)).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @EnumSource
    void each_change_of_the_registry_is_followed_at_once(Caller caller, TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering();
                ExampleInstance other = ExampleInstance.answering()) {
            registry.register("orders", one.port());
            assertThat(callTwice(caller, HttpMethod.GET)).containsExactly(one.port());
            RegistryClient registration = registry.register("orders", other.port());
            assertThat(callTwice(caller, HttpMethod.GET)).containsExactlyInAnyOrder(one.port(), other.port());
            registration.close();
            registry.await("orders", instances -> instances.size() == 1);
            assertThat(callTwice(caller, HttpMethod.GET)).containsExactly(one.port());
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_killed_instance_is_left_out_after_one_refused_connection(Caller caller, TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering();
                ExampleInstance killed = ExampleInstance.answering()) {
            registry.register("orders", one.port());
            registry.register("orders", killed.port());
            killed.kill();
            assertThat(discovery.getInstances("orders")).hasSize(2);
            assertThat(callTwice(caller, HttpMethod.POST)).containsExactly(one.port());
            assertThat(List.of(balancer.choose("orders"), balancer.choose("orders")))
                    .extracting(ServiceInstance::getPort)
                    .containsOnly(one.port());
            assertThat(discovery.getInstances("orders")).hasSize(2);
            assertThat(registry.toString()).contains("ORDERS orders-" + killed.port() + " UP");
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_request_that_was_sent_is_repeated_only_if_it_changes_nothing(Caller caller, TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering();
                ExampleInstance failing = ExampleInstance.failing()) {
            registry.register("orders", failing.port());
            assertThatThrownBy(() -> call(caller, HttpMethod.POST)).isNotNull();
            assertThat(failing.requests()).isEqualTo(1);
            registry.register("orders", one.port());
            assertThat(callTwice(caller, HttpMethod.GET)).containsExactly(one.port());
            assertThat(failing.requests()).isGreaterThan(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FEIGN", "SERVLET_GATEWAY"})
    void a_repeated_request_has_its_body(Caller caller, TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering()) {
            registry.register("orders", one.port());
            registry.register("orders", Ports.free());
            for (int call = 0; call < 2; call++) {
                call(caller, HttpMethod.POST);
                assertThat(one.lastBody()).isEqualTo(BODY);
            }
        }
    }

    /** Apache's client is left out, because the versions of Spring share no setter for its timeout. */
    @ParameterizedTest
    @EnumSource(names = "APACHE_CLIENT", mode = EnumSource.Mode.EXCLUDE)
    void a_dead_host_is_left_out_for_a_growing_time_until_it_answers(Caller caller, TestRegistry registry)
            throws IOException {
        int port = Ports.free();
        try (ExampleInstance one = ExampleInstance.answering()) {
            registry.register("orders", one.port());
            try (DeadHost dead = new DeadHost(port)) {
                registry.register("orders", dead.port());
                for (int seconds : List.of(10, 20)) {
                    assertThat(callTwice(caller, HttpMethod.POST)).containsExactly(one.port());
                    NANOS.addAndGet(Duration.ofSeconds(seconds).toNanos() - 1);
                    assertThat(chooseTwice()).containsOnly(one.port());
                    NANOS.incrementAndGet();
                    assertThat(chooseTwice()).containsOnly(one.port(), port);
                }
            }
            try (ExampleInstance returned = ExampleInstance.answeringAt(port)) {
                assertThat(callTwice(caller, HttpMethod.POST)).contains(returned.port());
                assertThat(chooseTwice()).containsOnly(one.port(), port);
            }
        }
    }

    private List<Integer> chooseTwice() {
        return List.of(
                balancer.choose("orders").getPort(), balancer.choose("orders").getPort());
    }

    @Test
    void calls_stay_in_the_zone_while_an_instance_there_accepts_them(TestRegistry registry) {
        try (ExampleInstance near = ExampleInstance.answering();
                ExampleInstance far = ExampleInstance.answering()) {
            // Amazon's zone counts as the metadata does, and letter case does not matter.
            registry.register(near.inZone("stock", "")
                    .withDataCenter(
                            new DataCenter(DataCenter.Kind.AMAZON, "Amazon", Map.of("availability-zone", "A"))));
            registry.register(far.inZone("stock", "b"));
            try (ConfigurableApplicationContext caller = ExampleApplication.startOrders(
                    registry.url(), "spring.cloud.rollcall.instance.register=false", "spring.cloud.rollcall.zone=a")) {
                RestClient http = caller.getBean("restClients", RestClient.Builder.class)
                        .requestFactory(JDK)
                        .build();
                Supplier<String> call =
                        () -> http.post().uri("http://stock/").retrieve().body(String.class);
                assertThat(Stream.generate(call).limit(2)).containsOnly("" + near.port());
                near.kill();
                assertThat(Stream.generate(call).limit(2)).containsOnly("" + far.port());
            }
        }
    }

    @Test
    void blocking_health_checks_find_a_new_instance(TestRegistry registry) {
        try (ExampleInstance sick = ExampleInstance.unavailable();
                ExampleInstance added = ExampleInstance.answering()) {
            registry.register("stock", sick.port());
            try (ConfigurableApplicationContext caller = ExampleApplication.startOrders(
                    registry.url(),
                    "spring.cloud.rollcall.instance.register=false",
                    "spring.cloud.discovery.reactive.enabled=false",
                    "spring.cloud.loadbalancer.configurations=health-check",
                    "spring.cloud.loadbalancer.health-check.interval=1h")) {
                caller.getBeanFactory()
                        .registerSingleton(
                                "checks",
                                RestClient.builder().requestFactory(JDK).build());
                LoadBalancerClient checked = caller.getBean(LoadBalancerClient.class);
                assertThat(checked.choose("stock")).isNull();
                registry.register("stock", added.port());
                Eventually.until(() -> checked.choose("stock") != null);
                assertThat(checked.choose("stock").getPort()).isEqualTo(added.port());
            }
        }
    }

    @Test
    void all_instances_may_leave_at_once(TestRegistry registry) {
        List<RegistryClient> registrations = IntStream.rangeClosed(1, 10)
                .mapToObj(port -> registry.register("orders", port))
                .toList();
        assertThat(discovery.getInstances("orders")).hasSize(10);
        registrations.forEach(RegistryClient::close);
        registry.await("orders", List::isEmpty);
        assertThat(discovery.getInstances("orders")).isEmpty();
    }

    @Test
    void the_application_of_the_test_registers_if_asked_to(
            TestRegistry registry, @Value("${local.server.port}") int port) {
        registry.await(
                "shop",
                instances -> instances.stream()
                        .anyMatch(shop -> shop.status() == InstanceStatus.UP
                                && shop.port().number() == port));
    }

    @Test
    void a_clean_stop_fails_no_call(TestRegistry registry) {
        try (ExampleInstance one = ExampleInstance.answering()) {
            registry.register("orders", one.port());
            ConfigurableApplicationContext stopping = ExampleApplication.startOrders(registry.url());
            registry.await(
                    "orders",
                    instances -> instances.size() == 2
                            && instances.stream().allMatch(instance -> instance.status() == InstanceStatus.UP));
            // On a thread of its own: the HTTP client needs the common pool, which has one thread on two processors.
            CompletableFuture<Void> stop = CompletableFuture.runAsync(
                    () -> {
                        Eventually.until(() -> one.requests() > 20);
                        stopping.close();
                    },
                    task -> new Thread(task).start());
            Set<Integer> answered = new HashSet<>();
            int callsAfter = 0;
            while (callsAfter < 20) {
                // A POST would fail if the instance stopped after it was sent.
                answered.add(call(Caller.JDK_CLIENT, HttpMethod.POST));
                callsAfter += stop.isDone() ? 1 : 0;
            }
            stop.join();
            assertThat(answered).hasSize(2).contains(one.port());
        }
    }
}
