package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.cli.migration.Listings.shown;
import static io.rollcall.server.cli.migration.Listings.up;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.stubbing.Scenario;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Ports;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which instances {@code rollcall import} copies, and what it prints. */
class ImportCommandTest {
    private final long now = InstantSource.system().millis();

    @AutoClose
    private static final ListingServer old = new ListingServer();

    @AutoClose
    private final LocalNode node =
            LocalNode.with().on(new VirtualTime(Instant.ofEpochMilli(now))).start();

    @BeforeEach
    void forget() {
        old.mock.resetAll();
    }

    private CommandRun bring(String... options) {
        return CommandRun.of(List.of("import", "--from", old.url(), "--to", node.url()), options);
    }

    private Instance instance(String app, String id) {
        return up(app, id).instance().withLastDirtyTimestamp(now - 60_000);
    }

    private Instance stored(String app, String id) {
        return node.stored(new InstanceKey(app, id)).encoded().instance();
    }

    @Test
    void all_instances_of_a_real_eureka_server_are_imported_without_a_difference() {
        old.lists(Listings.recorded());

        CommandRun run = bring().expect(0);

        assertThat(run.out())
                .contains("from: " + old.url() + " has 20 instances of 3 applications")
                .contains("20 instances came over, 0 were there alike, 0 were left, 0 did not come.")
                .contains("Each lives for one lease now, 90 s, unless its client comes");
        CommandRun.of("diff", old.url(), node.url()).expect(0);
    }

    @Test
    void timestamp_status_override_lease_and_content_are_imported_unchanged() {
        Instance instance = instance("ORDERS", "o")
                .withLease(new LeaseTerms(5, 15))
                .withMetadata(Map.of("colour", "blue", "@odd", "é"))
                .withStatus(InstanceStatus.OUT_OF_SERVICE);
        old.lists(
                shown(instance, InstanceStatus.OUT_OF_SERVICE),
                shown(instance("ORDERS", "p").withStatus(InstanceStatus.DOWN)));

        bring().expect(0);

        assertThat(stored("ORDERS", "o")).isEqualTo(instance);
        LiveInstance live = node.stored(instance.key());
        assertThat(live.status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(live.overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(stored("ORDERS", "p").status()).isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void a_newer_instance_at_the_target_stays_and_an_older_one_is_replaced() {
        Instance old1 = instance("ORDERS", "newer-there");
        Instance old2 = instance("ORDERS", "older-there");
        node.register(shown(old1.withLastDirtyTimestamp(now - 59_000).withMetadata(Map.of("from", "client"))));
        node.register(shown(old2.withLastDirtyTimestamp(now - 61_000).withMetadata(Map.of("from", "client"))));
        old.lists(shown(old1), shown(old2));

        CommandRun run = bring().expect(0);

        assertThat(run.out())
                .contains("left: ORDERS/newer-there: a newer one is there (by 1000 ms)")
                .contains("1 instance came over, 0 were there alike, 1 were left, 0 did not come.");
        assertThat(stored("ORDERS", "newer-there").metadata()).containsEntry("from", "client");
        assertThat(stored("ORDERS", "older-there").metadata()).isEmpty();
    }

    @Test
    void an_instance_with_the_same_timestamp_stays_and_its_differences_are_printed() {
        Instance same = instance("ORDERS", "same");
        Instance other = instance("ORDERS", "other");
        node.register(
                shown(same), shown(other.withMetadata(Map.of("colour", "red")).withStatus(InstanceStatus.DOWN)));
        old.lists(shown(same), shown(other));

        CommandRun run = bring().expect(0);

        assertThat(run.out())
                .contains("left: ORDERS/other: one of the same lastDirtyTimestamp is there that differs in"
                        + " [status, metadata.colour]")
                .contains("0 instances came over, 1 were there alike, 1 were left, 0 did not come.")
                .doesNotContain("Each lives for one lease");
    }

    @Test
    void a_second_import_copies_nothing() {
        old.lists(shown(instance("ORDERS", "o")), shown(instance("STOCK", "s")));
        bring();

        CommandRun again = bring().expect(0);

        assertThat(again.out()).contains("0 instances came over, 2 were there alike");
    }

    @Test
    void the_document_lists_what_was_imported() {
        old.lists(shown(instance("SHOP", "shop-1")));

        JsonNode first = bring("--json").expect(0).json();
        JsonNode second = bring("--json").expect(0).json();

        assertThat(first.path("imported").toString()).isEqualTo("[{\"app\":\"SHOP\",\"id\":\"shop-1\"}]");
        assertThat(first.path("notImported")).isEmpty();
        assertThat(first.path("dryRun").asBoolean(true)).isFalse();
        assertThat(second.path("imported")).isEmpty();
        assertThat(second.path("alike").asInt()).isEqualTo(1);
    }

    @Test
    void a_dry_run_lists_imports_and_warnings_and_changes_nothing() {
        old.lists(
                shown(instance("ORDERS", "o")),
                shown(instance("ORDERS", "O").withLease(new LeaseTerms(2, 5))),
                shown(instance("STOCK", "s").withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE));

        CommandRun run = bring("--dry-run").expect(0);

        assertThat(run.out())
                .contains("  ORDERS/o  UP  o.example:8080  lease 90 s")
                .contains("  STOCK/s  OUT_OF_SERVICE (override OUT_OF_SERVICE)  s.example:8080  lease 90 s")
                .contains("odd: ORDERS/O: its id differs only in upper and lower case from o")
                .contains("odd: ORDERS/O: its lease is 5 s")
                .contains("A dry run: nothing was changed. 3 instances would come over, 0 are there alike, 0 would be"
                        + " left, 0 cannot come.");
        assertThat(node.node.registry().size()).isZero();
    }

    @Test
    void a_dry_run_without_a_target_reads_only_the_source() {
        old.lists(shown(instance("ORDERS", "o")));

        CommandRun run =
                CommandRun.of("import", "--from", old.url(), "--dry-run").expect(0);

        assertThat(run.out()).contains("1 instance would come over").doesNotContain("to: ");
    }

    @Test
    void refused_instances_are_listed_and_give_exit_code_1_while_all_others_are_imported() {
        String huge = "x".repeat(600_000);
        Instance large = instance("ORDERS", "large").withMetadata(Map.of("a", huge, "b", huge));
        old.lists(Listings.json(
                        shown(instance("ORDERS", "a/b")),
                        shown(instance("ORDERS", "p70000")),
                        shown(large),
                        shown(instance("ORDERS", "fine")))
                .replaceFirst("(p70000.*?)8080", "$170000"));

        CommandRun dry = CommandRun.of("import", "--from", old.url(), "--dry-run");
        CommandRun run = bring();

        assertThat(dry.code()).isEqualTo(1);
        assertThat(dry.out()).contains("1 instance would come over", "3 cannot come.");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out())
                .contains("not taken: ORDERS/a/b: instanceId has U+002F at position 1, which is not allowed")
                .contains("not taken: ORDERS/large: it has 1200", "limits.document-kib allows 1048576")
                .contains("cannot be read: ORDERS/p70000: port 70000 is out of range 0 to 65535")
                .contains("1 instance came over, 0 were there alike, 0 were left, 3 did not come.");
        assertThat(node.find("ORDERS", "fine")).isNotNull();
    }

    @Test
    void a_full_target_is_retried_and_then_reported() {
        try (LocalNode small = new LocalNode("limits.instances=3")) {
            old.lists(IntStream.range(0, 50)
                    .mapToObj(i -> shown(instance("ORDERS", "o-" + i)))
                    .toArray(RegisteredInstance[]::new));

            CommandRun run = CommandRun.of("import", "--from", old.url(), "--to", small.url())
                    .expect(2);

            assertThat(run.err())
                    .contains("rollcall: " + small.url() + "/ is unavailable (503)")
                    .containsPattern("\\d+ of 50 were imported")
                    .hasLineCount(1);
        }
    }

    @Test
    void a_target_that_is_busy_for_a_moment_receives_all_instances() {
        old.lists(Listings.json());
        String one = Listings.json(shown(instance("ORDERS", "o")));
        old.answers("/source/eureka/apps", ListingServer.json(one));
        old.mock.stubFor(post(anyUrl())
                .inScenario("busy")
                .whenScenarioStateIs(Scenario.STARTED)
                .willReturn(aResponse().withStatus(503))
                .willSetStateTo("ready"));
        old.mock.stubFor(post(anyUrl())
                .inScenario("busy")
                .whenScenarioStateIs("ready")
                .willReturn(aResponse().withStatus(204)));

        CommandRun run = CommandRun.of("import", "--from", old.url("/source/"), "--to", old.url());

        old.mock.verify(2, postRequestedFor(urlEqualTo("/eureka/apps/ORDERS")));
        // This target accepts the registration but does not list the instance.
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).contains("not taken: ORDERS/o: it was taken, and is not there now");
    }

    @Test
    void an_instance_that_is_missing_only_from_a_cached_list_counts_as_imported() {
        old.lists(Listings.json());
        String two = Listings.json(shown(instance("ORDERS", "web 1:80")), shown(instance("ORDERS", "lost")));
        old.answers("/source/eureka/apps", ListingServer.json(two));
        old.mock.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(204)));
        old.answers("/eureka/apps/ORDERS/web%201%3A80", ListingServer.json("{}"));

        CommandRun run = CommandRun.of("import", "--from", old.url("/source/"), "--to", old.url())
                .expect(1);

        assertThat(run.out())
                .contains("not taken: ORDERS/lost: it was taken, and is not there now")
                .contains("1 instance came over, 0 were there alike, 0 were left, 1 did not come.");
    }

    @Test
    void a_target_that_refuses_the_credentials_is_not_retried_and_the_reason_is_printed() {
        old.lists(Listings.json());
        old.answers("/source/eureka/apps", ListingServer.json(Listings.json(shown(instance("ORDERS", "o")))));
        old.mock.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(401)));

        CommandRun run = CommandRun.of(
                        "import",
                        "--from",
                        old.url("/source/"),
                        "--to",
                        "http://anna:geheim@127.0.0.1:" + old.mock.port())
                .expect(2);

        assertThat(run.err())
                .contains("does not accept this name and password (401)", "0 of 1 were imported")
                .doesNotContain("geheim");
        old.mock.verify(1, postRequestedFor(anyUrl()).withHeader("Authorization", equalTo("Basic YW5uYTpnZWhlaW0=")));
    }

    @Test
    void an_unreachable_registry_gives_exit_code_2_and_one_line() {
        old.lists(shown(instance("ORDERS", "o")));

        String closed = "http://127.0.0.1:" + Ports.refusing() + "/";

        CommandRun.of("import", "--from", closed, "--to", node.url()).expectFailure(2, "cannot connect to " + closed);
        CommandRun.of("import", "--from", old.url(), "--to", closed).expectFailure(2, "cannot connect to " + closed);
        CommandRun.of("import").expectFailure(2, "--from");
    }

    @Test
    void names_that_need_url_encoding_are_imported() {
        old.lists(shown(instance("MY APP+Ü", "host:8080:x y%2Fz")), shown(instance("A?B#C", "ü")));

        bring().expect(0);

        assertThat(node.find("MY APP+Ü", "host:8080:x y%2Fz")).isNotNull();
        assertThat(node.find("A?B#C", "ü")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 0", "8, 8"})
    void self_preservation_counts_and_holds_only_the_imported_instances_that_have_renewed(int renewing, int held) {
        old.lists(IntStream.range(0, 20)
                .mapToObj(number -> shown(
                        instance("SHOP", "shop-" + number).withLease(new LeaseTerms(1, number < renewing ? 3 : 10))))
                .toArray(RegisteredInstance[]::new));
        bring().expect(0);
        IntStream.range(0, renewing)
                .forEach(number -> node.put("/eureka/apps/SHOP/shop-" + number).expect(200));

        node.pass(Duration.ofSeconds(5));
        assertThat(node.json("/api/v1/protection").path("held")).hasSize(held);

        node.pass(Duration.ofSeconds(10));
        assertThat(node.json("/eureka/apps").findValues("instanceId")).hasSize(held);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_instance_with_the_weight_0_returns_to_service_when_the_weight_is_removed(boolean isPersistent) {
        try (LocalNode source = LocalNode.with().on(node.time).start()) {
            Instance instance = instance("ORDERS", "o");
            Instance down = instance("ORDERS", "p").withStatus(InstanceStatus.DOWN);
            List.of(instance, down).forEach(isPersistent ? source::persist : source::register);
            String weight = "/eureka/apps/ORDERS/%s/metadata?rollcall.weight=%s";
            List.of("o", "p")
                    .forEach(id ->
                            source.send("PUT", weight.formatted(id, "0"), "").expect(200));

            CommandRun.of("import", "--from", source.url(), "--to", node.url()).expect(0);
            assertThat(shownStatus(instance)).isEqualTo(InstanceStatus.OUT_OF_SERVICE);

            List.of("o", "p")
                    .forEach(id ->
                            node.send("PUT", weight.formatted(id, "none"), "").expect(200));
            assertThat(shownStatus(instance)).isEqualTo(InstanceStatus.UP);
            assertThat(shownStatus(down)).isEqualTo(InstanceStatus.DOWN);
        }
    }

    private InstanceStatus shownStatus(Instance instance) {
        return Objects.requireNonNull(node.registry.own(instance.key())).status();
    }
}
