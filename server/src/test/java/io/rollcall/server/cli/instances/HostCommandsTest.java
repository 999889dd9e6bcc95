package io.rollcall.server.cli.instances;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostCommandsTest {
    @AutoClose
    private final LocalNode node = new LocalNode("fallback=borrower=public", "limits.instances=2000");

    private final InstanceKey shop = node.register(on(1, "SHOP"));
    private final InstanceKey spare = node.register(on(2, "SHOP"));

    private static Instance on(int host, String app) {
        return Instance.of(app, "i-" + host, "Web-" + host, "10.0.0." + host, new Port(80, true))
                .withMetadata(Map.of("zone", "Zone-" + host));
    }

    private CommandRun run(String line) {
        return CommandRun.at(node, line.split(" ", -1));
    }

    private List<InstanceStatus> statuses(InstanceKey... keys) {
        return Stream.of(keys).map(key -> node.stored(key).status()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--host WEB-1.", "--host 10.0.0.1", "--zone ZONE-1", "--where host=web-1 --zone zone-1"})
    void ls_selects_across_applications(String selector) {
        node.persist(on(1, "DB"));

        assertThat(run("ls " + selector).expect(0).out().lines())
                .containsExactly(
                        "APPLICATION  INSTANCE  HOST   ZONE    ADDRESS      STATUS",
                        "DB           i-1       web-1  zone-1  10.0.0.1:80  up",
                        "SHOP         i-1       web-1  zone-1  10.0.0.1:80  up");
        assertThat(run("ls db --json " + selector).json().path("instances")).hasSize(1);
    }

    @Test
    void a_host_is_drained_after_a_preview_and_undrained() {
        InstanceKey db = node.persist(on(1, "DB"));
        node.persist(on(2, "DB"));

        assertThat(run("drain --host web-1").expect(0).out().lines())
                .containsExactly(
                        "APPLICATION  INSTANCE  STATUS  ADDRESS      CHANGE",
                        "DB           i-1       up      10.0.0.1:80  drain",
                        "SHOP         i-1       up      10.0.0.1:80  drain",
                        "The drain has changed 2 instances on web-1.",
                        "Watchers that know of the drain: 0.",
                        "A reboot of the host can end this drain. To keep it, use rollcall maintenance on.",
                        "To put the host back: rollcall undrain --host web-1");
        assertThat(run("drain --host web-1").expect(0).out()).contains("already drained");
        run("undrain --host web-1 --dry-run").expect(0);
        assertThat(statuses(shop, db, spare)).containsExactly(OUT_OF_SERVICE, OUT_OF_SERVICE, UP);

        run("undrain --host web-1").expect(0);
        run("undrain --host web-1").expect(0);
        assertThat(statuses(shop, db)).containsOnly(UP);
    }

    @Test
    void a_script_needs_a_flag_to_take_a_last_instance() {
        InstanceKey cart = node.register(on(1, "CART"));

        assertThat(run("drain --host web-1 --dry-run --take-last").expect(0).out())
                .contains("last living instance of CART.");
        run("drain --host web-1 --json").expectFailure(1, "CART", "--take-last");
        assertThat(statuses(shop, cart)).containsOnly(UP);

        assertThat(run("drain --host web-1 --take-last --json")
                        .expect(0)
                        .json()
                        .at("/steps/CHANGE")
                        .asInt())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"Y, 0, OUT_OF_SERVICE", "'', 1, UP", "no, 1, UP"})
    void a_terminal_asks_before_a_last_instance(String answer, int exitCode, InstanceStatus status) {
        node.cancel(spare);

        CommandRun.atTerminal(node, question -> answer, "drain", "--host", "web-1")
                .expect(exitCode);

        assertThat(statuses(shop)).containsOnly(status);
    }

    @Test
    void a_confirmation_does_not_cover_an_application_that_lost_its_spare_during_the_question() {
        InstanceKey cart = node.register(on(1, "CART"));
        Iterator<String> answers = List.of("y", "n").iterator();
        Console.Prompt slowOperator = question -> {
            node.cancel(spare);
            return answers.next();
        };

        CommandRun run = CommandRun.atTerminal(node, slowOperator, "drain", "--host", "web-1")
                .expect(1);

        assertThat(run.out()).contains("instance of CART.", "instance of CART, SHOP.");
        assertThat(statuses(shop, cart)).containsOnly(UP);
    }

    @Test
    void an_override_down_outlasts_drain_and_undrain() {
        node.override(shop, DOWN);

        run("drain --host web-1").expect(0);

        assertThat(run("undrain --host web-1").expect(0).out()).contains("keeps its override down");
        assertThat(statuses(shop)).containsOnly(DOWN);
    }

    @Test
    void instances_of_other_namespaces_are_named_and_need_an_option() {
        InstanceKey dev = node.register(Backends.in("dev", on(1, "CART")));

        assertThat(run("ls --host web-1").expect(0).err()).contains("other namespaces: dev");
        assertThat(run("drain --host web-1").expect(3).err()).contains("--all-namespaces for the instances in dev");
        assertThat(run("drain --host web-1 --all-namespaces").expect(1).err()).contains("CART in dev");
        assertThat(statuses(shop, dev)).containsExactly(OUT_OF_SERVICE, UP);

        assertThat(run("drain --host web-1 --all-namespaces --take-last")
                        .expect(0)
                        .out())
                .contains("undrain --host web-1 --all-namespaces");
        run("undrain --host web-1").expect(3);
        assertThat(statuses(shop, dev)).containsExactly(UP, OUT_OF_SERVICE);
        assertThat(run("drain --help").out()).containsPattern("3 +done, but");
    }

    @Test
    void borrowed_instances_are_not_drained() {
        run("drain --host web-1 --namespace borrower").expect(1);
        run("ls --host web-1 --namespace borrower").expectFailure(1, "other namespaces: public");
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            Eventually.until(() -> east.get("/eureka/apps").text().contains("i-1"));

            assertThat(CommandRun.at(east, "drain", "--host", "web-1", "--all-namespaces")
                            .expect(1)
                            .out())
                    .contains("belongs to another registry");
        }
        assertThat(statuses(shop)).containsOnly(UP);
    }

    @Test
    void a_nacos_instance_is_named_by_the_drain_of_the_host_name_and_drained_by_its_address() {
        try (LocalNode nacos = new LocalNode("nacos.port=0")) {
            nacos.register(on(1, "SHOP"));
            HttpTarget api = HttpTarget.at(nacos.node.part(NacosPart.class).port());
            api.send("POST", "/nacos/v1/ns/instance?serviceName=pay&ip=10.0.0.1&port=81", "")
                    .expect(200);
            String list = "/nacos/v1/ns/instance/list?serviceName=pay";

            assertThat(CommandRun.at(nacos, "drain", "--host", "web-1", "--take-last")
                            .expect(3)
                            .err())
                    .contains("same machine: 10.0.0.1");
            CommandRun.at(nacos, "drain", "--host", "10.0.0.1", "--take-last").expect(0);
            assertThat(api.json(list).path("hosts")).isEmpty();
            CommandRun.at(nacos, "undrain", "--host", "10.0.0.1").expect(0);
            assertThat(api.json(list).path("hosts")).hasSize(1);
        }
    }

    @Test
    void an_ipv6_address_matches_in_any_spelling() {
        InstanceKey six = node.register(Instance.of("SHOP", "six", "six", "2001:db8:0:0:0:0:0:a", new Port(80, true)));

        run("set shop --where host=2001:db8::a --weight 2").expect(0);
        run("drain --host [2001:DB8::A]").expect(0);

        assertThat(statuses(six)).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void without_a_quorum_the_ephemeral_instances_are_drained_and_a_repetition_finishes() {
        InstanceKey db = node.persist(on(1, "DB"));
        node.store.simulate(MemoryStore.Fault.NO_QUORUM);

        assertThat(run("drain --host web-1 --take-last").expect(1).out()).contains("DB i-1 has failed: simulated loss");
        assertThat(statuses(shop, db)).containsExactly(OUT_OF_SERVICE, UP);

        node.store.simulate(MemoryStore.Fault.NONE);
        run("drain --host web-1 --take-last").expect(0);
        assertThat(statuses(db)).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void an_instance_that_registers_during_the_drain_fails_the_command() {
        node.persist(on(1, "DB"));
        CompletableFuture<Void> commit = node.store.holdAnswers();
        var drain = CompletableFuture.supplyAsync(
                () -> run("drain --host web-1 --take-last"), task -> new Thread(task).start());
        Eventually.until(() -> statuses(shop).contains(OUT_OF_SERVICE));

        node.register(on(1, "LATE"));
        commit.complete(null);

        assertThat(drain.join().expect(1).err()).contains("during the drain");
    }

    @Test
    void a_misspelled_host_is_an_error_and_no_other_machine_is_suggested() {
        run("drain --host wbe-2").expectFailure(1, "did you mean web-2?");
        run("ls --host wbe-2").expectFailure(1, "did you mean web-2?");
        run("ls --zone none").expectFailure(1, "matches zone=none");
        assertThat(run("drain --host web-3").expect(1).err()).doesNotContain("did you mean");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " shop",
                " shop --host web-1",
                " shop i-1 --dry-run",
                " shop i-1 --all-namespaces",
                " --host ",
                " --host .."
            })
    void wrong_arguments_change_nothing(String arguments) {
        run("drain" + arguments).expectFailure(2, "host");

        assertThat(statuses(shop)).containsOnly(UP);
    }

    @Test
    void a_host_with_more_instances_than_an_answer_lists_is_listed_and_drained_completely() {
        for (int i = 0; i < 1_100; i++) {
            node.register(on(1, "SHOP").withKey(new InstanceKey("SHOP", "many-" + i)));
        }

        assertThat(run("drain --host web-1").expect(0).out()).contains("omits 101 instances", "changed 1101 instances");
        assertThat(run("ls --host web-1").out().lines().skip(1))
                .hasSize(1_101)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.endsWith("out of service"));
    }

    @Test
    void a_long_wait_takes_several_requests_and_fails_if_watchers_stay_behind() {
        try (PatientMock mock = new PatientMock()) {
            mock.stubFor(
                    any(anyUrl())
                            .willReturn(
                                    okJson(
                                            """
                    {"host":"h","plan":"p","deliveries":{"public":{"complete":false,"behind":2}}}""")));

            CommandRun run = CommandRun.of("drain", "--host", "h", "--wait", "90s", "--at", mock.baseUrl());

            assertThat(run.expect(1).err()).contains("2 of 2 watching clients");
            assertThat(mock.findAll(postRequestedFor(anyUrl())))
                    .map(request -> request.queryParameter("wait").firstValue())
                    .containsExactly("60s", "30s");
        }
    }

    @Test
    void a_node_without_the_routes_is_skipped_or_explained() {
        try (PatientMock old = new PatientMock()) {
            old.stubFor(any(anyUrl()).willReturn(jsonResponse("{\"title\":\"Not Found\",\"detail\":\"\"}", 404)));

            run("drain --host web-1 --at " + old.baseUrl())
                    .expectFailure(2, "earlier release", "rollcall drain APP ID");
            run("ls --zone a --at " + old.baseUrl()).expectFailure(2, "earlier release", "rollcall ls APP");
            run("drain --host web-1 --at " + old.baseUrl() + "," + node.url()).expect(0);
        }
    }
}
