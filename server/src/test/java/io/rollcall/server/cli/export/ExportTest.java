package io.rollcall.server.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.remotes.kubernetes.MockApiServer;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports from one node to the Nacos port of another. */
@Tag("system")
class ExportTest {
    @AutoClose
    private final LocalNode source = new LocalNode("nacos.port=0", "fallback=dev=public");

    @AutoClose
    private final LocalNode target = new LocalNode("nacos.port=0");

    private static int port(LocalNode node) {
        return node.node.part(NacosPart.class).port();
    }

    private static String nacosUrl(LocalNode node) {
        return "http://127.0.0.1:" + port(node) + "/nacos";
    }

    private static void register(LocalNode node, String query) {
        HttpTarget.at(port(node))
                .post("/nacos/v1/ns/instance?ip=10.0.0.1&serviceName=" + query, "")
                .expect(200);
    }

    private static List<NacosInstance> list(LocalNode node, String query) {
        String listed = HttpTarget.at(port(node))
                .get("/nacos/v1/ns/instance/list?serviceName=" + query)
                .expect(200)
                .text();
        return NacosJson.readValidHosts(Fields.parse(listed.getBytes(StandardCharsets.UTF_8)));
    }

    private List<Integer> ports(String query) {
        return list(target, query).stream().map(NacosInstance::port).toList();
    }

    private static Instance instance(String app, int port) {
        return Instance.of(app, "i-" + port, "10.0.0.1", "10.0.0.1", new Port(port, true));
    }

    private RunningExport follow(String... more) {
        return new RunningExport(source.url(), nacosUrl(target), more);
    }

    private CommandRun once(String... more) {
        return CommandRun.of(List.of("export", "--from", source.url(), "--to", nacosUrl(target)), more);
    }

    @Test
    void copies_equal_what_the_nacos_clients_of_rollcall_see() {
        register(source, "Pay@@myShop&port=1&clusterName=east&weight=2.5&metadata=v%3D7");
        register(source, "Pay@@myShop&port=2&healthy=false");
        register(source, "Pay@@myShop&port=3&enabled=false");
        register(source, "Pay@@myShop&port=4");
        CommandRun.at(source, "set", "Pay@@myShop", "10.0.0.1:2", "--weight", "9")
                .expect(0);

        try (RunningExport export = follow()) {
            export.awaitStatus("3 instances of 1 service: 3 copied");

            List<NacosInstance> copies = list(target, "Pay@@myShop");
            assertThat(copies)
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("metadata")
                    .isEqualTo(list(source, "Pay@@myShop"));
            assertThat(copies.get(0).metadata()).isEqualTo(Map.of("v", "7", "rollcall.copy", "true"));
            assertThat(target.getJson("/eureka/apps").text()).contains("\"vipAddress\":\"Pay@@myShop\"");
        }
    }

    @Test
    void drains_and_cancels_arrive_without_a_timer() {
        InstanceKey down = source.register(instance("shop", 1).withStatus(InstanceStatus.DOWN));
        List<InstanceKey> others = IntStream.range(10, 30)
                .mapToObj(port -> source.register(instance("shop", port)))
                .toList();
        try (RunningExport export = follow()) {
            export.await(() -> assertThat(ports("shop")).hasSize(21));

            source.override(down, InstanceStatus.OUT_OF_SERVICE);
            export.await(() -> assertThat(ports("shop")).hasSize(20).doesNotContain(1));

            others.forEach(source::cancel);
            export.await(() -> assertThat(ports("shop")).isEmpty());
        }
    }

    @Test
    void borrowed_instances_copies_and_other_groups_are_not_exported() {
        register(source, "borrowed&port=1");
        register(source, "copied&port=2&namespaceId=dev&metadata=rollcall.copy%3Dtrue");
        register(source, "PAY@@other&port=3&namespaceId=dev");
        register(source, "shop&port=4&namespaceId=dev");

        try (RunningExport export = follow("--namespace", "dev", "--group", "DEFAULT_GROUP", "--json")) {
            export.awaitStatus("{\"instances\":1,\"services\":1,\"copied\":1,");

            assertThat(ports("shop&namespaceId=dev")).containsExactly(4);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_shared_pods_are_exported(boolean isShared, @TempDir Path folder) throws IOException {
        try (MockApiServer api = new MockApiServer(folder);
                LocalNode node = new LocalNode(api.setting() + " shared=" + isShared, "fallback=public=+pods")) {
            api.setPods(MockApiServer.pod(1));
            node.time.passUntil(() -> node.get("/eureka/apps/ORDERS").status() == 200);
            node.register(instance("orders", 1));
            String plan = CommandRun.of(
                            "export", "--follow", "--dry-run", "--from", node.url(), "--to", nacosUrl(target))
                    .out();
            assertThat(plan.contains("10.1.0.1")).as(plan).isEqualTo(isShared);
            try (RunningExport export = new RunningExport(node.url(), nacosUrl(target))) {
                export.awaitStatus(isShared ? "2 copied" : "1 copied");
                assertThat(ports("orders")).isEqualTo(isShared ? List.of(1, 80) : List.of(1));
            }
        }
    }

    @Test
    void import_diff_and_remotes_skip_copies() {
        register(source, "shop&port=1");
        register(target, "shop&port=2");
        try (RunningExport export = follow()) {
            export.await(() -> assertThat(ports("shop")).containsExactly(1, 2));

            assertThat(CommandRun.of("import", "--dry-run", "--from", nacosUrl(target))
                            .out())
                    .contains("10.0.0.1:2")
                    .doesNotContain("10.0.0.1:1");
            assertThat(CommandRun.of("diff", nacosUrl(target), source.url()).out())
                    .contains("SHOP/10.0.0.1:1: only at the second");
            try (LocalNode reader = new LocalNode("remotes=old=" + nacosUrl(target))) {
                Eventually.asserted(() -> {
                    reader.pass(Duration.ofMillis(10));
                    assertThat(reader.getJson("/ns/old/eureka/apps").text())
                            .contains("10.0.0.1:2")
                            .doesNotContain("10.0.0.1:1");
                });
            }
        }
    }

    @Test
    void a_process_that_moves_back_to_nacos_keeps_its_registration() {
        InstanceKey moved = source.register(instance("shop", 1));
        try (RunningExport export = follow()) {
            export.await(() -> assertThat(ports("shop")).containsExactly(1));

            register(target, "shop&port=1&metadata=at%3Dnacos");
            export.pass(ConnectionCopies.PERIOD);
            export.awaitStatus("0 copied; 1 registered at Nacos itself");
            source.cancel(moved);
            export.awaitStatus("0 instances");

            assertThat(list(target, "shop")).extracting(NacosInstance::metadata).containsExactly(Map.of("at", "nacos"));
        }
    }

    @Test
    void held_instances_are_unhealthy_while_half_of_their_service_renews() {
        List<InstanceKey> keys = IntStream.range(10, 30)
                .mapToObj(port -> source.register(instance("shop", port)))
                .toList();
        for (int round = 0; round < 5; round++) {
            keys.subList(0, 11).forEach(source::renew);
            source.pass(Duration.ofSeconds(30));
        }
        assertThat(list(source, "shop"))
                .hasSize(20)
                .filteredOn(NacosInstance::healthy)
                .hasSize(11);

        try (RunningExport export = follow()) {
            export.passUntil(() -> assertThat(list(target, "shop"))
                    .hasSize(20)
                    .filteredOn(NacosInstance::healthy)
                    .hasSize(11));
        }
    }

    @Test
    void copies_stay_while_rollcall_is_down_and_for_a_while_after_it_has_lost_its_list() {
        IntStream.range(1, 4).forEach(port -> source.register(instance("shop", port)));
        // All test nodes start at the same virtual time. With the same name, this one would accept the old watch token.
        try (LocalNode restarted = new LocalNode("name=restarted");
                TcpProxy link = new TcpProxy(source.port());
                RunningExport export = new RunningExport("http://127.0.0.1:" + link.port(), nacosUrl(target))) {
            export.awaitStatus("3 copied");

            link.cut();
            export.pass(Duration.ofHours(1));
            export.awaitStatus("3 copied; Rollcall gives no current list");
            assertThat(ports("shop")).containsExactly(1, 2, 3);
            export.passUntil(() -> assertThat(export.err.toString()).contains("127.0.0.1:" + link.port()));

            link.leadTo(restarted.port());
            link.heal();
            export.await(() -> {
                // The node waits on its own clock before it answers a watch from another node with a snapshot.
                restarted.pass(Duration.ofSeconds(1));
                restarted.register(instance("shop", 4));
                assertThat(ports("shop")).containsExactly(1, 2, 3, 4);
            });

            export.awaitStatus("waiting for 3 instances to register at Rollcall again");
            export.pass(WantedCopies.RETENTION);
            export.await(() -> assertThat(ports("shop")).containsExactly(4));
        }
    }

    @Test
    void the_export_moves_to_the_next_server_when_one_stops() {
        source.register(instance("shop", 1));
        LocalNode first = new LocalNode("nacos.port=0");
        try (RunningExport export = new RunningExport(source.url(), nacosUrl(first) + "," + nacosUrl(target))) {
            export.await(() -> assertThat(list(first, "shop")).hasSize(1));

            CompletableFuture<Void> stopped = CompletableFuture.runAsync(first::close);

            export.passUntil(() -> assertThat(stopped).isCompleted());
            export.passUntil(() -> assertThat(ports("shop")).containsExactly(1));
        }
    }

    @Test
    void the_export_logs_in_over_tls(@TempDir Path folder) throws Exception {
        source.register(instance("shop", 1));
        TestAuthority authority = TestAuthority.create(folder, "ca");
        TestIdentity identity = authority.issue("node");
        AccessList access = new AccessList(folder).add("ops", "register=*");
        try (LocalNode secured = access.node(
                        "nacos.port=0",
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate());
                RunningExport export = new RunningExport(
                        source.url(),
                        nacosUrl(secured).replace("http://", "https://ops:" + AccessList.secret("ops") + "@"),
                        "--trusted-file",
                        authority.certificate().toString())) {
            export.await(() -> assertThat(secured.find("SHOP", "10.0.0.1:1")).isNotNull());
        }
    }

    @Test
    void the_rate_limits_the_requests() {
        IntStream.range(0, 50).forEach(number -> source.register(instance("s" + number, 1)));
        try (RunningExport export = follow("--rate", "25")) {
            export.await(() -> assertThat(target.json("/eureka/apps").findValues("instanceId"))
                    .hasSize(50));

            assertThat(export.elapsed())
                    .as("a query and a batch for each service")
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(4));
        }
    }

    @Test
    void a_single_run_copies_persistent_entries_and_overwrites_only_copies() {
        register(source, "shop&port=1");
        IntStream.range(1, 4).forEach(port -> register(source, "db&ephemeral=false&weight=5&port=" + port));
        register(target, "db&ephemeral=false&port=1");
        register(target, "db&ephemeral=false&port=2&enabled=false&clusterName=east");

        assertThat(once("--dry-run").expect(0).out()).contains("db  10.0.0.1:3  would be copied");
        assertThat(once("--dry-run", "--follow", "--json").json().findValuesAsText("service"))
                .contains("shop");
        assertThat(ports("db")).containsExactly(1);

        assertThat(once().expect(0).out()).contains("In all: 1 copied, 2 registered at Nacos itself.");
        register(source, "db&ephemeral=false&weight=6&port=3");
        once().expect(0);

        assertThat(list(target, "db"))
                .noneMatch(NacosInstance::ephemeral)
                .extracting(NacosInstance::weight)
                .containsExactly(1.0, 6.0);
        assertThat(ports("shop")).isEmpty();
        assertThat(CommandRun.of("import", "--dry-run", "--from", nacosUrl(target))
                        .err())
                .contains("skipped 1 persistent instance");
    }

    @Test
    void a_persistent_entry_has_a_persistent_copy_until_it_is_drained() {
        register(source, "db&ephemeral=false&port=1");
        register(target, "db&ephemeral=false&port=2");
        try (RunningExport export = follow()) {
            export.awaitStatus("1 instance of 1 service: 1 copied");
            assertThat(list(target, "db")).extracting(NacosInstance::ephemeral).containsExactly(false, false);

            register(source, "db&ephemeral=false&port=1&enabled=false");
            export.passUntil(() -> assertThat(ports("db")).containsExactly(2));
        }
    }

    @Test
    void an_imported_entry_that_has_left_nacos_is_copied_only_on_request_or_after_its_client_has_registered() {
        try (LocalNode earlier = new LocalNode("nacos.port=0")) {
            register(earlier, "db&ephemeral=false&port=1");
            register(earlier, "db&ephemeral=false&port=2");
            CommandRun.of("import", "--from", nacosUrl(earlier), "--to", source.url())
                    .expect(0);
        }
        register(source, "db&ephemeral=false&port=2");
        try (RunningExport export = follow()) {
            export.awaitStatus("1 instance of 1 service: 1 copied");
            assertThat(export.err.toString())
                    .contains("skipping 1 instance imported from Nacos, such as DB/10.0.0.1:1");
        }
        assertThat(once().expect(1).out()).contains("10.0.0.1:1  refused: it was imported", "10.0.0.1:2  copied");
        assertThat(ports("db")).containsExactly(2);

        assertThat(once("--imported").expect(0).out()).contains("1 copied, 1 up to date");
    }

    private void importEntries(String... services) {
        try (LocalNode earlier = new LocalNode("nacos.port=0")) {
            for (String service : services) {
                register(earlier, service + "&ephemeral=false&port=1");
            }
            CommandRun.of("import", "--from", nacosUrl(earlier), "--to", source.url(), "--group", "DEFAULT_GROUP,PAY")
                    .expect(0);
        }
    }

    @Test
    void single_runs_fill_an_empty_namespace_with_imported_entries_and_update_them() {
        importEntries("db", "PAY@@ledger");

        assertThat(once("--dry-run").expect(0).out()).contains("2 would be copied");
        assertThat(once("--group", "PAY").expect(0).err()).contains("including imported instances");
        assertThat(once().expect(0).out()).contains("1 copied, 1 up to date");

        register(target, "shop&port=2");
        CommandRun.at(source, "set", "db", "10.0.0.1:1", "--weight", "9").expect(0);
        once().expect(0);
        assertThat(list(target, "db")).extracting(NacosInstance::weight).containsExactly(9.0);
    }

    @Test
    void a_namespace_with_an_instance_in_another_group_gets_no_imported_entry() {
        importEntries("PAY@@ledger");
        register(target, "shop&port=2");

        assertThat(once("--group", "PAY").expect(1).out()).contains("add --imported");
        assertThat(ports("PAY@@ledger")).isEmpty();
    }

    @Test
    void a_registration_that_equals_the_imported_instance_is_exported() {
        String longLease = "shop&port=1&metadata=preserved.heart.beat.timeout%3D600000";
        register(target, longLease);
        CommandRun.of("import", "--from", nacosUrl(target), "--to", source.url())
                .expect(0);
        register(source, longLease);

        try (RunningExport export = follow()) {
            export.awaitStatus("1 instance of 1 service");
        }
    }

    @Test
    void export_import_and_diff_take_no_joined_instance_for_an_own_one() {
        register(target, "shop&port=1");
        register(target, "db&port=3&ephemeral=false");
        try (LocalNode joining = new LocalNode(
                "nacos.port=0",
                "remotes=old=" + nacosUrl(target),
                "fallback=public=+old",
                "fallback-except-persistent=false")) {
            register(joining, "shop&port=2");
            register(joining, "db&port=4&ephemeral=false");
            Eventually.asserted(() -> {
                joining.pass(Duration.ofMillis(10));
                assertThat(joining.json("/eureka/apps").findValues("instanceId"))
                        .hasSize(4);
            });
            try (RunningExport export = new RunningExport(joining.url(), nacosUrl(target))) {
                export.awaitStatus("2 instances of 2 services: 2 copied");
            }

            assertThat(CommandRun.of("diff", nacosUrl(target), joining.url()).out())
                    .contains("SHOP/10.0.0.1:1: only at the first", "DB/10.0.0.1:4: only at the second");
            CommandRun.of("import", "--from", nacosUrl(target), "--to", joining.url())
                    .expect(0);
            assertThat(joining.json("/eureka/apps?own=true").findValuesAsText("instanceId"))
                    .containsExactlyInAnyOrder("10.0.0.1:2", "10.0.0.1:3", "10.0.0.1:4");
        }
    }

    @Test
    void an_empty_namespace_causes_a_warning() {
        assertThat(once("--namespace", "development").err()).contains("namespace development has no instances");
    }

    @Test
    void a_name_keeps_a_letter_that_becomes_two_in_upper_case() {
        register(source, "stra%C3%9Fe&port=1&ephemeral=false");

        assertThat(once().out()).startsWith("straße  10.0.0.1:1  copied");
    }

    @Test
    void wrong_arguments_end_the_command_with_one_line() {
        register(source, "shop&port=1");
        CommandRun.of("export", "--to", "http://ops:p@s,s#1@127.0.0.1:1/nacos").expectFailure(2, "written as %xx");
        once("--rate", "0").expectFailure(2, "--rate is 0");
        CommandRun.of("export", "--from", source.url(), "--to", target.url()).expectFailure(2, "ends with /nacos");
        CommandRun.of("export", "--from", nacosUrl(source), "--to", nacosUrl(target))
                .expectFailure(2, "use import");
        CommandRun.of(
                        "export",
                        "--follow",
                        "--from",
                        source.url(),
                        "--to",
                        "http://127.0.0.1:" + (Ports.refusing() - 1_000) + "/nacos")
                .expectFailure(2, "gRPC port", "Nacos 2.1.1");
    }

    @Test
    void the_status_names_a_failed_node_only_until_the_watch_resumes() {
        try (TcpProxy link = new TcpProxy(source.port());
                RunningExport export =
                        new RunningExport("http://127.0.0.1:" + link.port(), nacosUrl(target), "--json")) {
            export.awaitStatus("\"current\":true");
            link.cut();
            export.awaitStatus("\"problems\":[\"server http://127.0.0.1:" + link.port());

            link.heal();
            source.register(instance("shop", 1));

            export.awaitStatus("\"current\":true,\"retained\":0,\"problems\":[]},\"nacos\":{\"instances\":1");
        }
    }
}
