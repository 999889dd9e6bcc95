package io.rollcall.client;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.delete;
import static com.github.tomakehurst.wiremock.client.WireMock.deleteRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okForContentType;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.put;
import static com.github.tomakehurst.wiremock.client.WireMock.putRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.deleted;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.json;
import static io.rollcall.testkit.Eventually.PATIENCE;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TlsMock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The complete client with real threads and HTTP servers, in a few end-to-end scenarios. */
class ClientOverHttpTest {
    /** The default time between two renewals, and between two polls. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    @AutoClose("stop")
    private static final WireMockServer server =
            new WireMockServer(TlsMock.options().gzipDisabled(true));

    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");

    @BeforeAll
    static void listen() {
        server.start();
    }

    @BeforeEach
    void healthy() {
        server.resetAll();
        server.stubFor(post(anyUrl()).willReturn(status(204)));
        server.stubFor(put(anyUrl()).willReturn(status(200)));
        server.stubFor(delete(anyUrl()).willReturn(status(200)));
        server.stubFor(get("/eureka/apps").willReturn(listing(full(ONE, TWO))));
        server.stubFor(get("/eureka/apps/delta").willReturn(listing(answer("UP_2_"))));
    }

    private static ResponseDefinitionBuilder listing(Applications applications) {
        return ok().withHeader("Content-Type", "application/json").withBody(json(applications));
    }

    private static String url(String path) {
        return "http://127.0.0.1:" + server.port() + path;
    }

    private static ClientSettings.Builder settings() {
        return HttpRig.patient().instance(up("SHOP", "shop-1"));
    }

    private static HttpRig ready() {
        return new HttpRig(settings().server(url("/eureka")));
    }

    @Test
    void a_client_on_demand_names_itself_and_selects_from_the_list_of_a_eureka_server() {
        server.stubFor(get("/eureka/apps").willReturn(listing(full(ONE, up("DB", "d-1")))));

        try (HttpRig rig = new HttpRig(settings().server(url("/eureka")).onDemand(Eventually.PATIENCE))) {
            assertThat(rig.client.vip("orders")).containsExactly(ONE);
            assertThat(rig.client.applicationNames()).containsExactly("DB", "ORDERS");
            assertThat(rig.client.directory().size()).isOne();
        }
        server.verify(WireMock.getRequestedFor(urlPathEqualTo("/api/v1/watch/applications"))
                .withHeader("Rollcall-Application", WireMock.equalTo("SHOP")));
    }

    @Test
    void a_client_registers_renews_and_registers_again_after_a_404() {
        try (HttpRig rig = ready()) {
            rig.advance(INTERVAL);
            Eventually.until(() -> rig.client.counts().renewals() == 1);

            server.stubFor(put(anyUrl()).willReturn(status(404)));
            rig.advance(INTERVAL);
            Eventually.until(() -> rig.client.counts().registrations() == 2);
            server.verify(putRequestedFor(urlPathEqualTo("/eureka/apps/SHOP/shop-1")));
        }
    }

    @Test
    void a_delta_with_a_wrong_hash_triggers_a_full_read() {
        try (HttpRig rig = ready()) {
            server.stubFor(get("/eureka/apps").willReturn(listing(full(TWO))));
            server.stubFor(get("/eureka/apps/delta").willReturn(listing(answer("UP_7_", deleted(TWO)))));
            rig.advance(INTERVAL);

            Eventually.until(() -> rig.client.application("ORDERS").equals(List.of(TWO)));
            assertThat(rig.client.counts().hashMismatches()).isPositive();
        }
    }

    @Test
    void a_failing_server_has_no_effect_while_another_works() {
        server.stubFor(any(urlPathMatching("/broken/.*")).willReturn(status(503)));
        ClientSettings.Builder near = settings().zone("near");
        // Without a quarantine, the fetch goes to the broken server even if the registration has already failed there.
        ClientSettings.Builder far =
                settings().zone("far").withoutWatch().quarantine(new Backoff(Duration.ofNanos(1), Duration.ofNanos(1)));

        for (ClientSettings.Builder each : List.of(near, far)) {
            try (HttpRig rig =
                    new HttpRig(each.serverOfZone("near", url("/eureka")).serverOfZone("far", url("/broken/eureka")))) {
                assertThat(rig.client.application("ORDERS")).hasSize(2);
            }
        }
        server.verify(getRequestedFor(urlEqualTo("/broken/eureka/apps")));
    }

    @Test
    void a_web_page_instead_of_the_registry_keeps_the_last_data() {
        try (HttpRig rig = ready()) {
            server.stubFor(get(anyUrl()).willReturn(okForContentType("text/html", "<html>maintenance</html>")));
            rig.advance(INTERVAL);
            Eventually.until(() -> rig.client.freshness().stale());
            assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
            assertThatThrownBy(() -> rig.client.refresh(PATIENCE)).isInstanceOf(RegistryUnavailableException.class);
            assertThat(rig.client.readFailures()).isNotEmpty().allMatch(line -> line.startsWith("server http://"));
        }
    }

    @Test
    void blocking_calls_work_from_a_listener() {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (RegistryClient client = ready().client) {
            client.listen("ORDERS", instances -> {
                client.changeMetadata(Map.of("orders", Integer.toString(instances.size())), PATIENCE);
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
        try (HttpRig rig = ready()) {
            server.stubFor(post(anyUrl()).willReturn(status(500)));
            assertThatThrownBy(() -> rig.client.changeStatus(InstanceStatus.DOWN, Duration.ofMillis(1)))
                    .isInstanceOf(RegistryUnavailableException.class);
            Eventually.asserted(() -> server.verify(2, postRequestedFor(anyUrl())));

            server.stubFor(post(anyUrl()).willReturn(status(204)));
            var changed = rig.client.changeMetadataAsync(Map.of("a", "b")).toCompletableFuture();
            // If the answer 500 arrives after this change, the client waits for its next attempt.
            Eventually.until(() -> {
                rig.advance(Duration.ofSeconds(1));
                return changed.isDone();
            });
            assertThat(changed).isCompleted();
            server.verify(postRequestedFor(anyUrl())
                    .withRequestBody(matchingJsonPath("$.instance[?(@.status == 'DOWN' && @.metadata.a == 'b')]")));
        }
    }

    @Test
    void close_ends_every_thread_and_is_idempotent() {
        List<Thread> before = threads();
        RegistryClient client = ready().client;
        assertThat(threads()).anyMatch(thread -> !before.contains(thread));

        client.close();
        client.close();
        assertThat(client.closeAsync().toCompletableFuture()).isCompleted();

        Eventually.until(() -> before.containsAll(threads()));
        assertThat(client.application("ORDERS")).hasSize(2);
        assertThatThrownBy(() -> client.refresh(PATIENCE)).isInstanceOf(RegistryUnavailableException.class);
        assertThat(client.refreshAsync().toCompletableFuture()).isCompletedExceptionally();
        assertThat(client.changeStatusAsync(InstanceStatus.DOWN).toCompletableFuture())
                .isCompletedExceptionally();
    }

    @Test
    void close_cancels_on_an_interrupted_thread_which_stays_interrupted() {
        RegistryClient client = ready().client;

        Thread.currentThread().interrupt();
        client.close();

        assertThat(Thread.interrupted()).isTrue();
        server.verify(deleteRequestedFor(urlEqualTo("/eureka/apps/SHOP/shop-1")));
    }

    private static List<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("rollcall-client"))
                .toList();
    }
}
