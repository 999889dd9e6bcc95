package io.rollcall.client;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.delete;
import static com.github.tomakehurst.wiremock.client.WireMock.deleteRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.put;
import static com.github.tomakehurst.wiremock.client.WireMock.putRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static io.rollcall.client.InstanceFixtures.answer;
import static io.rollcall.client.InstanceFixtures.deleted;
import static io.rollcall.client.InstanceFixtures.full;
import static io.rollcall.client.InstanceFixtures.json;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.client.model.Applications;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TlsMock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The complete client with real threads and HTTP servers, in a few end-to-end scenarios. */
class ClientOverHttpTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @AutoClose("stop")
    private static final WireMockServer server =
            new WireMockServer(TlsMock.options().gzipDisabled(true));

    @AutoClose("stop")
    private static final WireMockServer broken =
            new WireMockServer(TlsMock.options().gzipDisabled(true));

    private static final Instance OWN = up("SHOP", "shop-1").withLease(new LeaseTerms(1, 3));
    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");

    @BeforeAll
    static void listen() {
        server.start();
        broken.start();
    }

    @BeforeEach
    void healthy() {
        server.resetAll();
        broken.resetAll();
        server.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(204)));
        server.stubFor(put(anyUrl()).willReturn(aResponse().withStatus(200)));
        server.stubFor(delete(anyUrl()).willReturn(aResponse().withStatus(200)));
        server.stubFor(get("/eureka/apps").willReturn(listing(full(ONE, TWO))));
        server.stubFor(get("/eureka/apps/delta").willReturn(listing(answer("UP_2_"))));
    }

    private static ResponseDefinitionBuilder listing(Applications applications) {
        return aResponse()
                .withStatus(200)
                .withHeader("Content-Type", "application/json")
                .withBody(json(applications));
    }

    private static String base(WireMockServer of) {
        return "http://127.0.0.1:" + of.port() + "/eureka";
    }

    private static ClientSettings.Builder settings() {
        return ClientSettings.builder()
                .instance(OWN)
                .refreshInterval(Duration.ofMillis(100))
                .connectTimeout(LONG)
                .requestTimeout(LONG)
                .closeTimeout(LONG);
    }

    private static RegistryClient ready() {
        return ready(settings().server(base(server)));
    }

    private static RegistryClient ready(ClientSettings.Builder settings) {
        RegistryClient client = RegistryClient.start(settings.build());
        client.awaitReady(LONG);
        return client;
    }

    /** The example in docs/java-client.md. */
    @Test
    void the_example_of_the_documentation_works() {
        String url = base(server);

        ClientSettings settings = ClientSettings.builder()
                .server(url)
                .instance(Instance.of("SHOP", "shop-1", "localhost", "127.0.0.1", new Port(8080, true)))
                // Not in the example: a busy machine may need longer than the default.
                .closeTimeout(LONG)
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            client.awaitReady(LONG);
            Optional<Instance> orders = client.choose("ORDERS");
            orders.ifPresent(instance -> System.out.println(
                    HostAndPort.join(instance.hostName(), instance.port().number())));
            client.listen("ORDERS", instances -> System.out.println(instances.size() + " instances of ORDERS"));
            client.changeStatus(InstanceStatus.DOWN, LONG);

            assertThat(orders).isPresent();
        }
        server.verify(postRequestedFor(urlEqualTo("/eureka/apps/SHOP")));
        server.verify(deleteRequestedFor(urlEqualTo("/eureka/apps/SHOP/shop-1")));
    }

    @Test
    void a_client_registers_renews_and_registers_again_after_a_404() {
        try (RegistryClient client = ready()) {
            Eventually.until(() -> client.counts().renewals() >= 1);

            server.stubFor(put(anyUrl()).willReturn(aResponse().withStatus(404)));
            Eventually.until(() -> client.counts().registrations() >= 2);
            server.verify(putRequestedFor(urlPathEqualTo("/eureka/apps/SHOP/shop-1")));
        }
    }

    @Test
    void a_delta_with_a_wrong_hash_triggers_a_full_read() {
        try (RegistryClient client = ready()) {
            server.stubFor(get("/eureka/apps").willReturn(listing(full(TWO))));
            server.stubFor(get("/eureka/apps/delta").willReturn(listing(answer("UP_7_", deleted(TWO)))));

            Eventually.until(() -> client.application("ORDERS").equals(List.of(TWO)));
            assertThat(client.counts().hashMismatches()).isPositive();
        }
    }

    @Test
    void a_failing_server_has_no_effect_while_another_works() {
        broken.stubFor(any(anyUrl()).willReturn(aResponse().withStatus(503)));
        ClientSettings.Builder near = settings().zone("near");
        // Without a quarantine, the fetch goes to the broken server even if the registration has already failed there.
        ClientSettings.Builder far =
                settings().zone("far").withoutWatch().quarantine(new Backoff(Duration.ofNanos(1), Duration.ofNanos(1)));

        for (ClientSettings.Builder each : List.of(near, far)) {
            try (RegistryClient client =
                    ready(each.serverOfZone("near", base(server)).serverOfZone("far", base(broken)))) {
                assertThat(client.application("ORDERS")).hasSize(2);
            }
        }
        broken.verify(getRequestedFor(urlEqualTo("/eureka/apps")));
    }

    @Test
    void a_web_page_instead_of_the_registry_keeps_the_last_data() {
        try (RegistryClient client = ready()) {
            server.stubFor(get(anyUrl())
                    .willReturn(aResponse()
                            .withStatus(200)
                            .withHeader("Content-Type", "text/html")
                            .withBody("<html>maintenance</html>")));
            Eventually.until(() -> client.freshness().stale());
            assertThat(client.application("ORDERS")).containsExactly(ONE, TWO);
            assertThatThrownBy(() -> client.refresh(LONG)).isInstanceOf(RegistryUnavailableException.class);
        }
    }

    @Test
    void blocking_calls_work_from_a_listener() {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (RegistryClient client = ready()) {
            client.listen("ORDERS", instances -> {
                client.changeMetadata(Map.of("orders", Integer.toString(instances.size())), LONG);
                seen.add("changed");
            });
            Eventually.until(() -> seen.contains("changed"));
            // If the refresh ends before the action is attached, the action runs on the caller's thread.
            Eventually.until(() -> client.refreshAsync()
                    .handle((done, failure) -> Thread.currentThread().getName())
                    .toCompletableFuture()
                    .get()
                    .equals("rollcall-client-callbacks"));
        }
    }

    @Test
    void a_call_times_out_and_its_change_is_kept() {
        try (RegistryClient client = ready()) {
            server.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(500)));
            assertThatThrownBy(() -> client.changeStatus(InstanceStatus.DOWN, Duration.ofMillis(200)))
                    .isInstanceOf(RegistryUnavailableException.class);
            server.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(204)));
            client.changeMetadata(Map.of("a", "b"), LONG);
            server.verify(postRequestedFor(anyUrl())
                    .withRequestBody(matchingJsonPath("$.instance[?(@.status == 'DOWN' && @.metadata.a == 'b')]")));
        }
    }

    @Test
    void close_ends_every_thread_and_is_idempotent() {
        RegistryClient client = ready();
        assertThat(threads()).isNotEmpty();

        client.close();
        client.close();
        assertThat(client.closeAsync().toCompletableFuture()).isNotNull();

        Eventually.until(() -> threads().isEmpty());
        assertThat(client.application("ORDERS")).hasSize(2);
        assertThatThrownBy(() -> client.refresh(LONG)).isInstanceOf(RegistryUnavailableException.class);
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("rollcall-client"))
                .toList();
    }
}
