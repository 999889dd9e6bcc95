package io.rollcall.server.cli.instances;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.stubbing.Scenario;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.JsonText;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainCommandTest {
    private static final String BEHIND = """
            {"complete":false,"watchers":10,"behind":2,"pollers":0,"slowestPollMillis":0,
             "nodes":[{"name":"a","state":"TELLING"},{"name":"b","state":"UNANSWERED"}]}""";

    @AutoClose
    private final PatientMock mock = new PatientMock();

    @Test
    void an_instance_is_taken_out_of_service() {
        try (LocalNode node = new LocalNode()) {
            InstanceKey key = node.register("SHOP", "s-1");
            node.get("/eureka/apps");

            CommandRun run = CommandRun.at(node, "drain", "SHOP", "s-1");

            assertThat(run.out().lines())
                    .containsExactly(
                            "SHOP s-1 is out of service. Watchers that know of the drain: 0.",
                            "Other clients poll. Wait another 70 s before you stop it.",
                            "To put it back: rollcall undrain SHOP s-1");
            assertThat(run.expect(0).err()).contains("no healthy instance of SHOP is left", "rollcall maintenance on");
            assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
            CommandRun.at(node, "drain", "SHOP", "s-2").expect(1);
        }
    }

    @Test
    void progress_is_shown_until_all_clients_know() {
        mock.stubFor(post(anyUrl())
                .inScenario("drain")
                .whenScenarioStateIs(Scenario.STARTED)
                .willSetStateTo("told")
                .willReturn(okJson(BEHIND)));
        mock.stubFor(post(anyUrl())
                .inScenario("drain")
                .whenScenarioStateIs("told")
                .willReturn(okJson("{\"complete\":true,\"watchers\":12,\"confirmed\":9,\"pollers\":0}")));

        CommandRun run = CommandRun.of("drain", "SHOP", "s-1", "--at", mock.baseUrl());

        assertThat(run.err().strip()).isEqualTo("Waiting: 2 of 12 watching clients, node b does not respond");
        assertThat(run.out())
                .startsWith("SHOP s-1 is out of service. Watchers that know of the drain: 9.")
                .contains("Watchers that were sent the drain, and do not confirm: 3.");
    }

    @Test
    void a_client_that_does_not_learn_of_it_ends_the_command_with_1_after_the_json() {
        mock.stubFor(post(anyUrl()).willReturn(okJson(BEHIND)));
        LongSupplier nanos = () -> mock.getAllServeEvents().size() * 600_000_000L;

        CommandRun run = CommandRun.onClock(
                nanos, pause -> {}, "drain", "SHOP", "s-1", "--wait", "1s", "--json", "--at", mock.baseUrl());

        assertThat(run.expect(1).err())
                .hasLineCount(1)
                .contains("out of service, but not all clients know: 2 of 12", "rollcall undrain SHOP s-1");
        assertThat(run.json()).isEqualTo(JsonText.read(BEHIND));
    }

    @Test
    void the_requests_wait_longer_each_time_so_that_a_slow_link_can_confirm() {
        mock.stubFor(post(anyUrl()).willReturn(okJson(BEHIND)));
        LongSupplier nanos = () -> requestedSeconds().stream()
                .mapToLong(each -> each * 1_000_000_000L)
                .sum();

        CommandRun.onClock(nanos, pause -> {}, "drain", "SHOP", "s-1", "--wait", "50s", "--at", mock.baseUrl())
                .expect(1);

        assertThat(requestedSeconds()).as("newest first").containsExactly(3, 16, 16, 8, 4, 2, 1);
    }

    private List<Integer> requestedSeconds() {
        return mock.getAllServeEvents().stream()
                .map(event -> event.getRequest().queryParameter("wait").firstValue())
                .map(wait -> Integer.parseInt(wait.replace("s", "")))
                .toList();
    }

    @Test
    void a_long_wait_for_polling_clients_is_rounded_up_to_seconds() {
        mock.stubFor(
                post(anyUrl()).willReturn(okJson("{\"complete\":true,\"pollers\":1,\"slowestPollMillis\":166200}")));

        assertThat(CommandRun.of("drain", "SHOP", "s-1", "--at", mock.baseUrl()).out())
                .contains("Wait another 167 s before");
    }

    @Test
    void the_printed_command_ends_the_drain_at_the_same_node_and_namespace() {
        try (LocalNode node = new LocalNode()) {
            CommandRun.at(node, "register db --id d --port 1 --persistent --namespace dev".split(" ", -1))
                    .expect(0);
            String url = node.url().replace("//", "//ops:hidden@");

            String out = CommandRun.of("drain", "db", "d", "--namespace", "dev", "--at", url)
                    .expect(0)
                    .out();
            String[] undrain = out.strip().replaceFirst("(?s).*: rollcall ", "").split(" ", -1);

            assertThat(out).doesNotContain("hidden");
            assertThat(CommandRun.of(undrain).expect(0).out().strip())
                    .isEqualTo("DB d is up, which is the status that it reports.");
        }
    }

    @Test
    void undrain_removes_only_a_drain_and_can_be_repeated() {
        try (LocalNode node = new LocalNode()) {
            InstanceKey key = node.register("SHOP", "s-1");
            CommandRun.at(node, "drain", "shop", "s-1").expect(0);

            CommandRun.at(node, "undrain", "shop", "s-1").expect(0);
            assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.UP);
            assertThat(CommandRun.at(node, "undrain", "shop", "s-1").expect(0).err())
                    .contains("SHOP s-1 is not drained");

            node.override(key, InstanceStatus.DOWN);
            CommandRun.at(node, "undrain", "shop", "s-1")
                    .expectFailure(1, "has the override down", "rollcall override SHOP s-1 none");
            assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.DOWN);
        }
    }

    @Test
    void undrain_says_that_an_instance_with_the_weight_0_stays_out() {
        try (LocalNode node = new LocalNode()) {
            node.register("SHOP", "s-1");
            CommandRun.at(node, "drain", "shop", "s-1").expect(0);
            CommandRun.at(node, "set", "shop", "s-1", "--weight", "0").expect(0);

            assertThat(CommandRun.at(node, "undrain", "shop", "s-1").out().strip())
                    .isEqualTo(
                            "SHOP s-1 is out of service without an override. To see the cause: rollcall why SHOP s-1");
        }
    }

    private static CommandRun run(LocalNode node, String line) {
        return CommandRun.at(node, line.split(" ", -1)).expect(0);
    }

    @Test
    void a_repeated_drain_says_when_the_instance_has_gone_and_suggests_no_sibling() {
        try (LocalNode node = new LocalNode()) {
            InstanceKey key = node.register("SHOP", "shop-1");
            node.register("SHOP", "shop-2");
            assertThat(run(node, "drain shop shop-1").err()).isEmpty();
            node.cancel(key);

            CommandRun.at(node, "drain", "shop", "shop-1")
                    .expectFailure(1, "SHOP shop-1 has gone: at 2026-03-01T12:00:00Z");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_undrain_puts_a_standby_into_service_only_if_it_was_promoted(boolean isPersistent) {
        try (LocalNode node = new LocalNode()) {
            Instance standby = Instances.up("SHOP", "s").withStatus(InstanceStatus.OUT_OF_SERVICE);
            InstanceKey key = isPersistent ? node.persist(standby) : node.register(standby);
            run(node, "override shop s up");
            for (String command : List.of("drain", "drain", "undrain", "undrain")) {
                run(node, command + " shop s");
            }
            assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.UP);

            run(node, "override shop s none");
            run(node, "drain shop s");
            assertThat(run(node, "undrain shop s").err()).contains("SHOP s is not in service", "rollcall maintenance");
            assertThat(node.stored(key).status()).isNotEqualTo(InstanceStatus.UP);
        }
    }
}
