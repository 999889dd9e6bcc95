package io.rollcall.spring.test;

import static io.rollcall.spring.test.GatewayProperties.REACTIVE;
import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TcpProxy.Way;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the start of a real gateway that loads services on demand. Three proxies in front of one registry act as three
 * registry nodes.
 */
@WithRollcall
@Tag("system")
class GatewayStartIT {
    private static final List<String> SERVICES =
            IntStream.range(0, 80).mapToObj(number -> "routed-" + number).toList();

    /** The moment at which the gateway's first node stops answering. */
    enum Silence {
        FROM_THE_START,
        AFTER_ITS_FIRST_ANSWER
    }

    @ParameterizedTest
    @EnumSource
    void a_gateway_with_80_routes_slow_links_and_a_silent_node_fails_no_call(Silence silence, TestRegistry registry) {
        int port = Ports.free();
        try (ExampleInstance backend = ExampleInstance.answering();
                TcpProxy first = slowLink(registry);
                TcpProxy second = slowLink(registry);
                TcpProxy third = slowLink(registry)) {
            List<String> settings = new ArrayList<>(List.of(
                    "spring.cloud.rollcall.on-demand=true",
                    "spring.cloud.rollcall.servers-by-zone.a=" + url(first),
                    "spring.cloud.rollcall.servers-by-zone.b=" + url(second) + "," + url(third),
                    "spring.cloud.rollcall.zone=a"));
            for (String service : SERVICES) {
                registry.register(service, backend.port());
                settings.addAll(
                        GatewayProperties.route(REACTIVE + "routes[" + SERVICES.indexOf(service) + "]", service));
            }
            if (silence == Silence.FROM_THE_START) {
                first.drop(Way.THERE);
            }
            try (TestProcess gateway = GatewayProcess.withoutFeign(port, settings)) {
                if (silence == Silence.AFTER_ITS_FIRST_ANSWER) {
                    Eventually.until(() -> first.bytes(Way.BACK) > 0 || !gateway.isAlive());
                    first.drop(Way.THERE);
                }
                Eventually.until(() -> accepts(port) || !gateway.isAlive());

                List<String> statuses = callEachService(port);

                assertThat(statuses).as(gateway::output).containsOnly("200");
                assertThat(gateway.output()).contains(GatewayProcess.LOADED + SERVICES.size());
                assertThat(first.connections()).isPositive();
            }
        }
    }

    /** Guards against a deadlock: Spring Boot 3.3 uses a single lock for the creation of all beans. */
    @ParameterizedTest
    @ValueSource(strings = {"on-demand=true", "applications=users"})
    void a_gateway_with_a_feign_client_and_the_locator_starts(String following, TestRegistry registry) {
        int port = Ports.free();
        try (ExampleInstance users = ExampleInstance.answering();
                TcpProxy node = slowLink(registry)) {
            registry.register("users", users.port());
            try (TestProcess gateway = GatewayProcess.withFeign(
                    port,
                    List.of(
                            "spring.cloud.rollcall." + following,
                            "spring.cloud.rollcall.servers=" + url(node),
                            REACTIVE + "discovery.locator.enabled=true"))) {
                gateway.awaitLine(Pattern.compile("Started \\S+ in"), PATIENCE);

                HttpTarget.at(port).get("/USERS/").expect(200);
            }
        }
    }

    private static TcpProxy slowLink(TestRegistry registry) {
        TcpProxy link = new TcpProxy(URI.create(registry.url()).getPort());
        link.delay(Way.THERE, Duration.ofMillis(150));
        return link;
    }

    private static String url(TcpProxy link) {
        return "http://127.0.0.1:" + link.port() + "/eureka/";
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(Ports.loopback(port));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * Calls each service, and returns each call's status or failure. The calls ask for new names faster than the client
     * can open a watch.
     */
    private static List<String> callEachService(int port) {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (String service : SERVICES) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + service))
                    .timeout(PATIENCE)
                    .build();
            calls.add(http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                    .thenApply(answer -> String.valueOf(answer.statusCode()))
                    .exceptionally(Throwable::toString));
            Eventually.pass(Duration.ofMillis(40));
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
