package io.rollcall.server.cli.export;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.deleteRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.serviceUnavailable;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports to a server that gives the recorded answers of Nacos 2 and 3. */
@Tag("system")
class RecordedExportTest {
    private static final Instance SHOP = Instance.of("shop", "shop-1", "127.0.0.1", "127.0.0.1", new Port(1, true));
    private static final String BATCH = "BatchInstanceRequest";
    private static final String INSTANCE = "/nacos/v1/ns/instance";
    private static final String ADMIN_INSTANCE = "/nacos/v3/admin/ns/instance";
    private static final String CATALOG = "/nacos/v1/ns/catalog/services";
    private static final String SERVICE = "/nacos/v3/admin/ns/service";

    @AutoClose
    private final LocalNode node = new LocalNode();

    @AutoClose
    private final RecordedNacos nacos;

    RecordedExportTest() throws IOException {
        nacos = new RecordedNacos();
    }

    private RunningExport follow() {
        node.register(SHOP);
        return new RunningExport(node.url(), nacos.url());
    }

    private CommandRun once(String serviceAtNacos, String instanceAtNacos) {
        persistForNacos3(serviceAtNacos, instanceAtNacos);
        return CommandRun.of("export", "--from", node.url(), "--to", nacos.url());
    }

    private void persistForNacos3(String serviceAtNacos, String instanceAtNacos) {
        node.persist(SHOP);
        answer(CATALOG, "http-moved");
        nacos.http.stubFor(get(urlPathEqualTo(INSTANCE + "/list")).willReturn(nacos.response("http-empty-service")));
        nacos.http.stubFor(get(urlPathEqualTo(INSTANCE)).willReturn(nacos.response("http-moved")));
        nacos.http.stubFor(any(urlPathEqualTo("/nacos/v1/ns/service")).willReturn(nacos.response("http-moved")));
        nacos.http.stubFor(get(urlPathEqualTo(SERVICE)).willReturn(nacos.response(serviceAtNacos)));
        nacos.http.stubFor(get(urlPathEqualTo(ADMIN_INSTANCE)).willReturn(nacos.response(instanceAtNacos)));
    }

    @Test
    void requests_have_the_form_that_nacos_accepts() {
        try (RunningExport export = follow()) {
            export.awaitStatus("1 copied");
            node.cancel(SHOP.key());
            export.await(() -> assertThat(nacos.received("InstanceRequest")).hasSize(1));
            export.await(
                    () -> assertThat(nacos.received("ClientDetectionResponse")).hasSize(2));

            assertThat(nacos.received(BATCH).get(0)).isEqualTo(JsonText.read("""
                    {"namespace":"public","groupName":"DEFAULT_GROUP","serviceName":"shop","type":"batchRegisterInstance",
                     "instances":[{"instanceId":"127.0.0.1#1#DEFAULT#DEFAULT_GROUP@@shop#rollcall.copy","ip":"127.0.0.1","port":1,
                       "weight":1.0,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT",
                       "metadata":{"rollcall.copy":"true","rollcall.origin":"follow"}}]}"""));
            assertThat(nacos.received("ConnectionSetupRequest")
                            .get(0)
                            .at("/labels/module")
                            .asText())
                    .isEqualTo("naming");
        }
    }

    @Test
    void an_expired_token_is_renewed_on_the_same_connection() {
        try (RunningExport export = follow()) {
            export.awaitStatus("1 copied");
            export.pass(Duration.ofHours(5));
            nacos.issue("second");
            nacos.expiredToken = "first";

            node.cancel(SHOP.key());

            export.await(() -> assertThat(nacos.received("InstanceRequest")).hasSize(1));
            assertThat(nacos.received("ConnectionSetupRequest")).hasSize(1);
            assertThat(export.err.toString()).doesNotContain("403");
        }
    }

    @Test
    void the_connection_keeps_its_copies_while_logins_get_no_answer() {
        node.register("CART", "cart-1");
        try (RunningExport export = follow()) {
            export.awaitStatus("2 copied");
            nacos.http.stubFor(post(anyUrl()).willReturn(serviceUnavailable().withFault(Fault.EMPTY_RESPONSE)));
            nacos.expiredToken = "first";

            export.passUntil(() -> assertThat(export.err.toString())
                    .contains(
                            "shop: Nacos responds with 403. It needs a new login",
                            "CART: Nacos responds with 403. It needs a new login"));

            assertThat(nacos.received("ConnectionSetupRequest")).hasSize(1);
        }
    }

    @Test
    void a_new_connection_needs_no_new_login() {
        try (RunningExport export = follow()) {
            export.awaitStatus("1 copied");
            nacos.http.stubFor(post(anyUrl()).willReturn(serviceUnavailable()));

            nacos.answers.put("ServiceQueryRequest", "before-setup");

            export.passUntil(
                    () -> assertThat(nacos.received("ConnectionSetupRequest")).hasSizeGreaterThan(1));
        }
    }

    @Test
    void the_address_of_a_nacos_client_gets_no_copy() {
        nacos.answers.put("ServiceQueryRequest", "service-with-client");
        try (RunningExport export = follow()) {
            export.awaitStatus("0 copied; 1 registered at Nacos itself");

            assertThat(nacos.received(BATCH)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "long-metadata,      should not exceed 1024",
        "persistent-service, is persistent service",
        "unknown-request,    needs Nacos 2.1.1 or later"
    })
    void a_repeated_refusal_is_named_once(String answer, String cause) {
        nacos.answers.put(BATCH, answer);
        try (RunningExport export = follow()) {
            export.awaitStatus("0 copied; problems in 1 service");
            export.passUntil(() -> assertThat(nacos.received(BATCH)).hasSizeGreaterThan(2));

            assertThat(export.err.toString()).hasLineCount(1).contains("rollcall: shop: ", cause);
        }
    }

    @Test
    void a_missing_login_ends_the_command_at_its_start() {
        node.register(SHOP);

        CommandRun.of(
                        "export",
                        "--follow",
                        "--from",
                        node.url(),
                        "--to",
                        nacos.url().replace("ops:secret@", ""))
                .expectFailure(2, "needs credentials");
    }

    @ParameterizedTest
    @CsvSource({"http-disabled-instance, 0, registered at Nacos itself", "http-denied, 1, log in as an administrator"})
    void a_single_run_overwrites_no_disabled_instance(String answer, int exitCode, String message) {
        assertThat(once("http-service-with-cluster-east", answer)
                        .expect(exitCode)
                        .out())
                .contains(message);

        nacos.http.verify(0, postRequestedFor(urlPathEqualTo(INSTANCE)));
    }

    @Test
    void a_single_run_overwrites_no_disabled_instance_of_another_cluster() {
        nacos.http.stubFor(get(urlPathEqualTo(ADMIN_INSTANCE))
                .withQueryParam("clusterName", equalTo("east"))
                .atPriority(1)
                .willReturn(nacos.response("http-disabled-instance")));

        assertThat(once("http-service-with-cluster-east", "http-no-instance")
                        .expect(0)
                        .out())
                .contains("registered at Nacos itself");
        nacos.http.verify(0, postRequestedFor(urlPathEqualTo(INSTANCE)));
    }

    @Test
    void a_single_run_deletes_no_ephemeral_service() {
        nacos.http.stubFor(post(urlPathEqualTo(INSTANCE)).willReturn(nacos.response("http-ephemeral-service")));

        assertThat(once("http-no-service", "http-no-instance").expect(1).out()).contains("is ephemeral service");
        nacos.http.verify(0, deleteRequestedFor(anyUrl()));
    }

    private void answer(String path, String recorded) {
        nacos.http.stubFor(get(urlPathEqualTo(path)).willReturn(nacos.response(recorded)));
    }

    @ParameterizedTest
    @CsvSource({
        "2.2.3, http-empty-catalog, http-registered, 1, 1 copied",
        "2.2.3, http-empty-catalog, http-ephemeral-service, 1, is ephemeral service",
        "2.2.3, http-catalog-with-similar-name, http-registered, 1, 1 copied",
        "2.2.3, http-catalog-with-disabled-instance, http-registered, 0, 1 registered at Nacos itself",
        "2.2.3, http-catalog-with-disabled-copy, http-registered, 0, 1 up to date",
        "2.5.1, http-empty-catalog, http-registered, 1, 1 copied",
        "2.5.1, http-empty-catalog, http-ephemeral-service, 1, is ephemeral service",
        "2.5.1, http-catalog-with-similar-name, http-registered, 1, 1 copied",
        "2.5.1, http-catalog-with-disabled-instance, http-registered, 0, 1 registered at Nacos itself",
        "2.5.1, http-catalog-with-disabled-copy, http-registered, 0, 1 up to date",
        "2.2.3, http-no-service, http-registered, 0, Nacos responds with 500"
    })
    void only_the_catalog_of_nacos_2_shows_that_an_address_is_free(
            String version, String catalog, String registration, int writes, String message) throws IOException {
        nacos.load(version);
        node.persist(SHOP.withStatus(InstanceStatus.OUT_OF_SERVICE));
        answer(INSTANCE + "/list", "http-empty-service");
        answer(INSTANCE, "http-no-instance");
        answer("/nacos/v1/ns/service", "http-no-service");
        answer(CATALOG, catalog);
        nacos.http.stubFor(post(urlPathEqualTo(INSTANCE)).willReturn(nacos.response(registration)));

        assertThat(CommandRun.of("export", "--from", node.url(), "--to", nacos.url())
                        .out())
                .contains(message);
        nacos.http.verify(writes, postRequestedFor(urlPathEqualTo(INSTANCE)));
    }

    @ParameterizedTest
    @CsvSource({"2.2.3", "2.5.1"})
    void a_process_that_inherits_the_metadata_of_a_copy_is_no_copy(String version) throws IOException {
        nacos.load(version);
        nacos.http.stubFor(
                get(urlPathEqualTo(CATALOG)).willReturn(okJson("{\"count\":1,\"serviceList\":[{\"name\":\"cart\"}]}")));

        answer(INSTANCE + "/list", "http-service-with-copy");
        assertThat(CommandRun.of("import", "--from", nacos.url(), "--to", node.url())
                        .out())
                .contains("0 instances came over");

        answer(INSTANCE + "/list", "http-service-with-inherited-marks");
        CommandRun.of("import", "--from", nacos.url(), "--to", node.url()).expect(0);
        assertThat(node.getJson("/eureka/apps").text()).contains("127.0.0.1:1").doesNotContain("follow");
    }

    @Test
    void a_single_run_removes_the_copy_of_a_drained_entry_if_nacos_offers_it() throws IOException {
        nacos.load("2.2.3");
        node.persist(SHOP.withStatus(InstanceStatus.OUT_OF_SERVICE));
        answer(INSTANCE + "/list", "http-empty-service");
        answer(CATALOG, "http-empty-catalog");
        nacos.http.stubFor(any(urlPathEqualTo(INSTANCE)).willReturn(nacos.response("http-registered")));
        Console.Sleeper listCatchesUp = pause -> {
            if (pause.equals(PersistentService.LIST_DELAY)) {
                answer(INSTANCE + "/list", "http-service-with-copy");
            }
        };

        CommandRun run =
                CommandRun.onClock(() -> 0, listCatchesUp, "export", "--from", node.url(), "--to", nacos.url());

        assertThat(run.expect(1).out()).contains("an operator has enabled its address");
        nacos.http.verify(1, deleteRequestedFor(urlPathEqualTo(INSTANCE)));
    }

    @Test
    void refused_metadata_is_sent_again_without_the_marks() {
        nacos.answers.put(BATCH, "long-metadata");
        node.register(SHOP.withMetadata(Map.of("a", "x".repeat(1_023))));
        try (RunningExport export = new RunningExport(node.url(), nacos.url())) {
            export.await(() -> assertThat(nacos.received(BATCH))
                    .extracting(batch -> batch.at("/instances/0/metadata").size())
                    .containsExactly(3, 1));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http-denied, http-empty-service",
        "http-denied, http-service-with-copy",
        "http-no-instance, http-empty-service",
        "http-no-instance, http-service-with-copy"
    })
    void a_login_that_may_not_write_persistent_copies_writes_ephemeral_ones(String lookUp, String list)
            throws IOException {
        persistForNacos3("http-no-service", lookUp);
        nacos.http.stubFor(post(urlPathEqualTo(INSTANCE)).willReturn(nacos.response("http-denied")));
        nacos.load("2.5.1");
        answer(INSTANCE + "/list", list);

        try (RunningExport export = new RunningExport(node.url(), nacos.url())) {
            export.awaitStatus("1 instance of 1 service: 1 copied");
            assertThat(nacos.received(BATCH).get(0).at("/instances/0/ephemeral").asBoolean())
                    .isTrue();

            node.persist(SHOP.withStatus(InstanceStatus.OUT_OF_SERVICE));
            export.await(() -> assertThat(nacos.received("InstanceRequest")).hasSize(1));
            assertThat(export.err.toString()).containsOnlyOnce("such as shop get ephemeral ones");
        }
    }

    @ParameterizedTest
    @CsvSource({"http-empty-service", "http-service-with-copy"})
    void a_dry_run_of_follow_needs_no_administrator(String list) throws IOException {
        persistForNacos3("http-denied", "http-denied");
        nacos.load("2.5.1");
        answer(INSTANCE + "/list", list);

        CommandRun.of("export", "--follow", "--dry-run", "--from", node.url(), "--to", nacos.url())
                .expect(0);
    }

    @Test
    void a_refused_password_causes_no_ephemeral_copy() {
        persistForNacos3("http-denied", "http-denied");
        nacos.http.stubFor(get(urlPathEqualTo(SERVICE))
                .inScenario("password")
                .willSetStateTo("changed")
                .willReturn(nacos.response("http-denied")));
        nacos.http.stubFor(post(anyUrl())
                .inScenario("password")
                .whenScenarioStateIs("changed")
                .willReturn(nacos.response("http-denied")));

        try (RunningExport export = new RunningExport(node.url(), nacos.url())) {
            export.awaitStatus("0 copied; problems in 1 service");

            assertThat(export.err.toString()).contains("name and password").doesNotContain("ephemeral");
        }
    }
}
