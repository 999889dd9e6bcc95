package io.rollcall.server.remotes.kubernetes;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.temporaryRedirect;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.SERVICES;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.SLICES;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.list;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.page;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.server.CommandRun;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.remotes.RemotesFeature;
import io.rollcall.testkit.Gzip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has read three pods meets the failures of an API server. */
class KubernetesPollingTest {
    private static final List<String> THREE = List.of("pod-1", "pod-2", "pod-3");

    @AutoClose
    private final MockApiServer api;

    @AutoClose
    private final LocalNode node;

    KubernetesPollingTest(@TempDir Path folder) throws IOException {
        api = new MockApiServer(folder);
        api.setPods(pod(1), pod(2), pod(3));
        node = LocalNode.withHeap(
                64 << 20, api.setting() + " label=a=b label=!c", "fallback=public=+pods", "remotes-keep=2m");
        node.time.passUntil(() -> ids().equals(THREE));
    }

    private List<String> ids() {
        return node.json("/eureka/apps").findValuesAsText("instanceId").stream()
                .sorted()
                .toList();
    }

    private String failure() {
        return node.json("/api/v1/cluster").at("/remotes/0/failure").asText("");
    }

    private void pass(int seconds) {
        node.pass(Duration.ofSeconds(seconds));
    }

    private List<Finding> examine(String setting) {
        return new RemotesFeature(NacosReader::new).examine(Features.config(LocalNode.settings(setting)));
    }

    @Test
    void each_request_has_the_limit_the_labels_and_the_newest_token() throws IOException {
        Files.writeString(api.tokenFile, "second-token\n");
        pass(5);

        for (String path : List.of(SERVICES, SLICES)) {
            for (String token : List.of("first-token", "second-token")) {
                api.mock.verify(
                        1,
                        getRequestedFor(urlEqualTo(path + "?limit=500&labelSelector=a%3Db%2C%21c"))
                                .withHeader("Accept-Encoding", equalTo("gzip"))
                                .withHeader("Authorization", equalTo("Bearer " + token)));
            }
        }
    }

    @Test
    void an_unchanged_reading_causes_no_event() {
        pass(1);
        String delta = node.getJson("/eureka/apps/delta").text();
        api.setPods(pod(3), pod(1), pod(2));
        pass(10);

        api.mock.verify(3, getRequestedFor(urlPathEqualTo(SERVICES)));
        assertThat(node.getJson("/eureka/apps/delta").text()).isEqualTo(delta);
    }

    @ParameterizedTest
    @ValueSource(ints = {410, 500})
    void a_failing_second_page_publishes_nothing_and_the_next_reading_begins_again(int code) {
        api.answer(SLICES, okJson(page("old", pod(4))));
        api.mock.stubFor(get(urlPathEqualTo(SLICES))
                .withQueryParam("continue", equalTo("old"))
                .willReturn(status(code)));
        pass(5);
        assertThat(failure()).contains("it responds with " + code);
        assertThat(ids()).isEqualTo(THREE);

        api.answer(SLICES, okJson(page("n+w=", pod(5))));
        api.mock.stubFor(get(urlPathEqualTo(SLICES))
                .withQueryParam("continue", equalTo("n+w="))
                .willReturn(okJson(page("", pod(6)))));
        pass(5);
        assertThat(ids()).containsExactly("pod-5", "pod-6");
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(
                        "it responds with 401 (bad ***); the token in",
                        jsonResponse("{\"message\":\"bad first-token\"}", 401)),
                Arguments.of("it responds with 403; the account needs a Role", status(403)),
                Arguments.of("redirects are not followed", temporaryRedirect(SLICES)),
                Arguments.of("no ServiceList of Kubernetes", okJson("{}")),
                Arguments.of("not JSON", okJson("{\"kind\":\"ServiceList\",\"items\":[")),
                Arguments.of("it repeats a page", okJson(list("ServiceList", "again"))),
                Arguments.of(
                        "raise -Xmx",
                        ok().withHeader("Content-Encoding", "gzip").withBody(Gzip.pack(new byte[24 << 20]))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void a_failure_keeps_the_copy_and_names_its_cause(String cause, ResponseDefinitionBuilder answer) {
        api.answer(SERVICES, answer);
        pass(6);

        assertThat(failure()).contains(cause);
        assertThat(ids()).isEqualTo(THREE);
    }

    @Test
    void pods_that_went_during_a_failure_are_removed_by_the_next_reading() {
        api.refuse(403, "starting");
        pass(30);
        api.setPods(pod(1));
        pass(6);

        assertThat(ids()).containsExactly("pod-1");
        assertThat(failure()).isEmpty();
    }

    @Test
    void the_copy_stays_for_remotes_keep() {
        api.refuse(500, "etcd is down");
        pass(119);
        assertThat(ids()).isEqualTo(THREE);

        pass(3);
        assertThat(ids()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 20", "86400, 60"})
    void no_request_is_sent_during_retry_after_up_to_a_minute(String header, int seconds) {
        api.answer(SLICES, status(429).withHeader("Retry-After", header));
        pass(5);
        api.setPods(pod(4));
        api.mock.resetRequests();

        pass(seconds - 1);
        assertThat(api.mock.getAllServeEvents()).isEmpty();
        assertThat(failure()).endsWith("it responds with 429; it is starting, or overloaded");

        pass(7);
        assertThat(ids()).containsExactly("pod-4");
    }

    @Test
    void doctor_and_cluster_name_a_missing_role() {
        api.refuse(403, "User \"rollcall\" cannot list");
        pass(5);
        String cause = api.url()
                + ": it responds with 403 (User \"rollcall\" cannot list); the account needs a Role to list services"
                + " and endpointslices in the namespace shop, which the chart's value kubernetesRemote.namespaces grants";

        assertThat(CommandRun.at(node, "cluster").out())
                .containsPattern("pods +3 .* stale")
                .contains(cause);
        assertThat(CommandRun.at(node, "doctor").out()).containsIgnoringWhitespaces(cause);
        assertThat(examine(api.setting())).map(Finding::what).containsExactly("Remote pods cannot be read: " + cause);
    }

    @ParameterizedTest
    @CsvSource({"token-file, add token-file=", "trusted-file, name its CA with trusted-file="})
    void doctor_names_a_missing_option(String option, String advice) {
        api.refuse(403, "anonymous");

        assertThat(examine(api.setting().replaceFirst(option + "=\\S+", "")))
                .map(Finding::what)
                .singleElement()
                .asString()
                .contains(advice);
    }

    @Test
    void doctor_and_cluster_note_an_empty_namespace() {
        api.answer(SERVICES, okJson(list("ServiceList", "")));
        pass(5);
        String note = "No Service has an endpoint. Check namespace= and label=.";

        assertThat(CommandRun.at(node, "cluster").out()).contains(note);
        assertThat(examine(api.setting()))
                .containsExactly(Finding.note("Remote pods: " + api.url() + " lists 0 instances. " + note));
    }
}
