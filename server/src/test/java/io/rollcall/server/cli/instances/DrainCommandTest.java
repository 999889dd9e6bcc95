package io.rollcall.server.cli.instances;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.stubFor;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.junit5.WireMockRuntimeInfo;
import com.github.tomakehurst.wiremock.junit5.WireMockTest;
import com.github.tomakehurst.wiremock.stubbing.Scenario;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WireMockTest
class DrainCommandTest {
    private static final String BEHIND =
            """
            {"complete":false,"watchers":10,"behind":2,"pollers":0,"slowestPollMillis":0,
             "nodes":[{"name":"a","state":"TELLING"},{"name":"b","state":"UNANSWERED"}]}""";

    @Test
    void an_instance_is_taken_out_of_service() {
        try (LocalNode node = LocalNode.with().onlyVirtualTime().start()) {
            InstanceKey key = node.register("SHOP", "s-1");
            node.get("/eureka/apps");

            CompletableFuture<CommandRun> drain = CompletableFuture.supplyAsync(
                    () -> CommandRun.of("drain", "SHOP", "s-1", "--at", node.url()), task -> new Thread(task).start());
            // The node looks at its watchers every 20 ms.
            Eventually.until(() -> {
                node.pass(Duration.ofMillis(20));
                return drain.isDone();
            });
            CommandRun run = drain.join();

            assertThat(run.out().lines())
                    .containsExactly(
                            "SHOP s-1 is out of service. Clients that watch, and know it: 0.",
                            "Others ask from time to time. Wait another 30s before you stop it.");
            assertThat(run.err()).isEmpty();
            assertThat(node.held(key).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
            CommandRun.of("drain", "SHOP", "s-2", "--at", node.url()).expect(1);
        }
    }

    @Test
    void progress_is_shown_until_all_clients_know(WireMockRuntimeInfo mock) {
        stubFor(post(anyUrl())
                .inScenario("drain")
                .whenScenarioStateIs(Scenario.STARTED)
                .willSetStateTo("told")
                .willReturn(okJson(BEHIND)));
        stubFor(post(anyUrl())
                .inScenario("drain")
                .whenScenarioStateIs("told")
                .willReturn(okJson("{\"complete\":true,\"watchers\":12,\"pollers\":0}")));

        CommandRun run = CommandRun.of("drain", "SHOP", "s-1", "--at", mock.getHttpBaseUrl());

        assertThat(run.err().strip()).isEqualTo("Waiting: 2 of 12 watching clients, node b does not answer");
        assertThat(run.out().strip()).isEqualTo("SHOP s-1 is out of service. Clients that watch, and know it: 12.");
    }

    @Test
    @Tag("system")
    void a_client_that_does_not_learn_of_it_ends_the_command_with_1(WireMockRuntimeInfo mock) {
        stubFor(post(anyUrl()).willReturn(okJson(BEHIND).withFixedDelay(600)));

        CommandRun run = CommandRun.of("drain", "SHOP", "s-1", "--wait", "1s", "--json", "--at", mock.getHttpBaseUrl());

        run.expectFailure(1, "out of service, but not all clients know: 2 of 12");
    }
}
