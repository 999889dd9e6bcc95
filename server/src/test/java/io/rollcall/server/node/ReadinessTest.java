package io.rollcall.server.node;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.serviceUnavailable;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose only peer and only Eureka server are busy. */
class ReadinessTest {
    @AutoClose("stop")
    private final WireMockServer busy = new WireMockServer(TlsMock.options());

    @TempDir
    Path folder = Path.of(".");

    @BeforeEach
    void start() {
        busy.start();
        busy.stubFor(any(anyUrl()).willReturn(serviceUnavailable()));
    }

    private LocalNode node(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("peers", busy.baseUrl());
        settings.put("cluster-secret-file", RollcallProcess.secretFile(folder).toString());
        settings.put("eureka-peers", busy.baseUrl() + "/eureka/");
        return LocalNode.with(settings).start();
    }

    @Test
    void every_reason_is_given_with_its_begin_and_the_servers_that_are_missing() {

        try (LocalNode node = node(Map.of())) {
            node.time.passUntilAsserted(() -> {
                HttpAnswer answer = node.get("/health/ready").expectProblem(503, "the first sync has not ended");
                JsonNode reasons = answer.json().path("reasons");
                assertThat(reasons.findValuesAsText("cause")).containsExactly("FIRST_SYNC", "EUREKA_SERVERS");
                for (JsonNode reason : reasons) {
                    assertThat(Instant.parse(reason.path("since").asText())).isEqualTo(LocalNode.START);
                    assertThat(reason.path("look").asText()).contains("peers");
                    assertThat(reason.at("/waitingFor/0/address").asText()).startsWith(busy.baseUrl());
                    assertThat(reason.at("/waitingFor/0/why").asText()).contains("503");
                }
            });
        }
    }

    @Test
    void a_node_with_an_access_file_tells_strangers_no_addresses() {
        try (LocalNode node = node(new AccessList(folder).settings())) {
            JsonNode reasons = node.get("/health/ready").expect(503).json().path("reasons");
            assertThat(reasons).hasSize(2);
            assertThat(reasons.toString()).doesNotContain("waitingFor", busy.baseUrl());
        }
    }

    @Test
    void the_log_says_when_the_node_is_ready() {
        try (CapturedLog log = new CapturedLog(Readiness.class.getName());
                LocalNode node = new LocalNode()) {
            node.node.logForOperator();
            node.pass(Duration.ofSeconds(3));
            assertThat(log.lines()).containsExactly("INFO this node is ready for clients");
            node.get("/health/ready").expect(200);
        }
    }
}
