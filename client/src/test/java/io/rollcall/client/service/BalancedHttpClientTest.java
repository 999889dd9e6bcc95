package io.rollcall.client.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.BalancedHttpClient;
import io.rollcall.client.ClientRig;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first attempt of each call goes to the instance in the caller's zone. */
class BalancedHttpClientTest {
    private static final HttpRequest POST = post("http://orders/items/a%2Fb?n=1%202");

    private final List<String> received = new CopyOnWriteArrayList<>();

    @AutoClose
    private final JdkServer working = new JdkServer(exchange -> {
        received.add(
                exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Trace") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        exchange.sendResponseHeaders(503, -1);
        exchange.close();
    });

    @AutoClose
    private final JdkServer breaking = new JdkServer(exchange -> {
        received.add("broke");
        throw new IOException("closes the connection");
    });

    BalancedHttpClientTest() throws IOException {}

    private static HttpRequest post(String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Trace", "7")
                .POST(HttpRequest.BodyPublishers.ofString("body"))
                .build();
    }

    private static Instance at(int port) {
        return Instance.of("orders", "127.0.0.1", port);
    }

    private RegistryClient listing(Instance near) {
        return new ClientRig(
                        ClientSettings.builder()
                                .server("http://a/eureka/")
                                .zone("east")
                                .everyStatus(),
                        servers -> servers.list("a", near.withMetadata(Map.of("zone", "east")), at(working.port())))
                .client;
    }

    private static HttpResponse<Void> send(BalancedHttpClient http, boolean isAsync) throws Throwable {
        try {
            return isAsync
                    ? http.sendAsync(POST, BodyHandlers.discarding())
                            .toCompletableFuture()
                            .get()
                    : http.send(POST, BodyHandlers.discarding());
        } catch (ExecutionException failed) {
            throw failed.getCause();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_refused_call_goes_to_another_instance_and_an_answer_is_not_repeated(boolean isAsync) throws Throwable {
        RegistryClient client = listing(at(Ports.refusing()));

        assertThat(send(BalancedHttpClient.of(client).idempotent(), isAsync).statusCode())
                .isEqualTo(503);

        assertThat(received).containsExactly("/items/a%2Fb?n=1%202 7 body");
        assertThat(client.choose("orders")).contains(at(working.port()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_call_that_has_arrived_is_repeated_only_if_it_is_idempotent(boolean isAsync) throws Throwable {
        BalancedHttpClient http = BalancedHttpClient.of(listing(at(breaking.port())));

        assertThatThrownBy(() -> send(http, isAsync)).isInstanceOf(IOException.class);
        assertThat(received).containsExactly("broke");

        assertThat(send(http.idempotent(), isAsync).statusCode()).isEqualTo(503);
        assertThat(received).hasSize(3).startsWith("broke", "broke");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_instance_that_cannot_be_called_is_skipped(boolean isAsync) throws Throwable {
        for (Instance near : List.of(
                at(breaking.port()).withStatus(InstanceStatus.DOWN),
                at(Ports.refusing()),
                Instance.of("orders", "no host", 80),
                Instance.of("orders", "o-1", "127.0.0.1", "127.0.0.1", new Port(breaking.port(), false)))) {
            assertThat(send(BalancedHttpClient.of(listing(near)), isAsync).statusCode())
                    .isEqualTo(503);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void without_a_working_instance_the_call_fails_unsent(boolean isAsync) {
        assertThatThrownBy(() -> send(BalancedHttpClient.of(ClientRig.listing().client), isAsync))
                .isInstanceOf(ConnectException.class)
                .hasMessage("the client knows no instance of orders that is UP");
        assertThatThrownBy(() -> send(BalancedHttpClient.of(ClientRig.listing(at(Ports.refusing())).client), isAsync))
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void a_port_in_the_url_and_redirects_are_refused() {
        RegistryClient client = ClientRig.listing().client;

        assertThatThrownBy(
                        () -> BalancedHttpClient.of(client).send(post("http://orders:80/"), BodyHandlers.discarding()))
                .hasMessageContaining("has a port");
        assertThatThrownBy(() -> BalancedHttpClient.of(
                        client,
                        HttpClient.newBuilder()
                                .followRedirects(HttpClient.Redirect.NORMAL)
                                .build()))
                .hasMessageContaining("Redirect.NEVER");
    }
}
