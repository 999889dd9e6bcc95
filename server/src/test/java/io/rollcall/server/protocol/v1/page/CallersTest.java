package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who is listed as a caller of an application. */
@Tag("system")
class CallersTest {
    private static final String CALLERS = "/api/v1/applications/orders/callers";
    private static final String HEADER = "Rollcall-Application";

    private final List<InputStream> streams = new ArrayList<>();

    private void watch(LocalNode node, String query, String application) throws IOException {
        URLConnection watch =
                URI.create(node.url() + "/api/v1/watch?" + query).toURL().openConnection();
        watch.setRequestProperty(HEADER, application);
        watch.setRequestProperty("Accept", "text/event-stream");
        streams.add(watch.getInputStream());
    }

    @AfterEach
    void closeStreams() throws IOException {
        for (InputStream stream : streams) {
            stream.close();
        }
    }

    private static List<String> dependencies(LocalNode node, String application) {
        return CommandRun.at(node, "callers", application)
                .out()
                .lines()
                .filter(line -> line.startsWith(application))
                .toList();
    }

    private static List<String> column(JsonNode document, String field) {
        return document.path("callers").findValuesAsText(field);
    }

    @Test
    void the_command_lists_readers_by_name_and_counts_those_of_the_whole_list() {
        try (LocalNode node = new LocalNode("name=a", "consul.enabled=true")) {
            node.register("ORDERS", "o-1");
            node.get("/eureka/apps/STOCK").expect(404);
            assertThat(CommandRun.at(node, "callers", "orders").out().lines())
                    .containsExactly("No client asks for ORDERS by name.");

            node.getJson("/eureka/apps/orders").expect(200);
            node.get("/v1/health/service/orders").expect(200);
            node.get("/eureka/apps").expect(200);
            node.get("/eureka/apps/delta").expect(200);
            node.pass(Duration.ofSeconds(20));
            node.getJson("/eureka/apps/orders").expect(200);

            assertThat(CommandRun.at(node, "callers", "orders").out().lines())
                    .containsExactly(
                            "ADDRESS    IDENTITY  PROTOCOL  NAMESPACE  READS     NODES  APPLICATION",
                            "127.0.0.1  -         Consul    public     20 s ago  a      -",
                            "127.0.0.1  -         Eureka    public     0 s ago   a      -",
                            "Clients that read the whole list, and may call it too: 1 over Eureka.");
        }
    }

    @Test
    void each_watch_of_one_host_counts_as_an_instance_of_the_application_that_it_names(@TempDir Path folder)
            throws IOException {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            LocalNode a = cluster.node("a");
            a.register(LocalNode.instance("ORDERS", "o-1").withVips(new Vips("checkout", null)));
            a.get("/eureka/apps/ORDERS", HEADER, "shop");
            watch(a, "apps=orders,checkout,shop", "shop");
            watch(a, "apps=orders", "shop");
            watch(cluster.node("b"), "apps=orders", "Shop");
            watch(cluster.node("b"), "apps=orders,stock", "orders");
            watch(a, "", "gateway");

            Eventually.asserted(() -> {
                assertThat(dependencies(a, "GATEWAY"))
                        .containsExactly(
                                "GATEWAY reads the whole list, and may call any application, from 1 instance.");
                assertThat(dependencies(a, "ORDERS"))
                        .containsExactly(
                                "ORDERS is called by SHOP, 3 instances.", "ORDERS calls STOCK, from 1 instance.");
                assertThat(dependencies(a, "SHOP"))
                        .containsExactly(
                                "SHOP calls CHECKOUT, from 1 instance.", "SHOP calls ORDERS, from 3 instances.");
            });
        }
    }

    @Test
    void any_name_is_kept_as_text_of_limited_length_and_fails_no_read() {
        try (LocalNode node = new LocalNode()) {
            node.register("ORDERS", "o-1");
            String almostTooLong = "X".repeat(InstanceKey.MAX_LENGTH - 1);
            for (String name : List.of("100%", "b%C3%BCro", "two%0Alines", "+", almostTooLong + "%F0%9F%98%80")) {
                node.get("/eureka/apps/ORDERS", HEADER, name).expect(200);
            }

            assertThat(node.json(CALLERS).path("calledBy").findValuesAsText("name"))
                    .containsExactly("100%", "BÜRO", "TWO\nLINES", almostTooLong);
            assertThat(dependencies(node, "ORDERS")).contains("ORDERS is called by TWO?LINES, 1 instance.");
        }
    }

    @Test
    void an_application_is_not_its_own_caller() {
        try (LocalNode node = new LocalNode()) {
            node.register("ORDERS", "o-1");
            node.get("/eureka/apps/ORDERS", HEADER, "orders").expect(200);
            node.get("/eureka/apps/ORDERS", HEADER, "shop").expect(200);

            assertThat(column(node.json(CALLERS), "application")).containsExactly("SHOP");
        }
    }

    @Test
    void a_reader_of_a_virtual_address_is_a_caller() {
        try (LocalNode node = new LocalNode()) {
            node.register(LocalNode.instance("ORDERS", "o-1").withVips(new Vips("checkout", null)));
            node.get("/eureka/vips/checkout").expect(200);

            assertThat(column(node.json(CALLERS), "protocol")).containsExactly("Eureka");
        }
    }

    @Test
    void a_watcher_is_listed_for_the_applications_that_its_filter_selects() throws IOException {
        try (LocalNode node = new LocalNode()) {
            URLConnection watch =
                    URI.create(node.url() + "/api/v1/watch?prefix=ord").toURL().openConnection();
            watch.setRequestProperty("Accept", "text/event-stream");
            try (InputStream events = watch.getInputStream()) {
                assertThat(events.read()).isPositive();
                Eventually.until(
                        "the watch has begun",
                        () -> !node.json(CALLERS).path("callers").isEmpty());

                assertThat(column(node.json(CALLERS), "readSecondsAgo")).containsExactly("null");
                assertThat(node.json("/api/v1/applications/stock/callers").path("callers"))
                        .isEmpty();
                node.watches.dismiss();
                Eventually.until(
                        "the watch has ended",
                        () -> node.json(CALLERS).path("callers").isEmpty());
            }
        }
    }

    @Test
    void another_namespace_counts_while_it_borrows_the_application() {
        try (LocalNode node = new LocalNode("fallback=dev=public")) {
            node.register("ORDERS", "o-1");
            node.get("/ns/dev/eureka/apps/ORDERS", HEADER, "shop").expect(200);
            node.get("/ns/test/eureka/apps/ORDERS").expect(404);
            assertThat(column(node.json(CALLERS), "namespace")).containsExactly("dev");
            assertThat(dependencies(node, "ORDERS")).containsExactly("ORDERS is called by SHOP in dev, 1 instance.");
            assertThat(dependencies(node, "SHOP")).isEmpty();

            node.register(new Namespace("dev").stored(LocalNode.instance("ORDERS", "own")));
            assertThat(column(node.json(CALLERS), "namespace")).isEmpty();
        }
    }

    @Test
    void an_operator_sees_identities_only_in_the_namespaces_of_the_role(@TempDir Path folder) {
        AccessList list = new AccessList(folder)
                .add("root", "admin")
                .add("alice", "operate@public")
                .add("cart", "read@*");
        var settings = new HashMap<>(list.settings());
        settings.put("fallback", "dev=public");
        try (LocalNode node = LocalNode.of(settings, true)) {
            node.get("/ns/dev/eureka/apps/ORDERS", "Authorization", AccessList.basic("cart"), HEADER, "shop");

            node.get(CALLERS, "Authorization", AccessList.basic("cart")).expect(403);
            JsonNode all =
                    node.get(CALLERS, "Authorization", AccessList.basic("root")).json();
            assertThat(column(all, "identity")).containsExactly("cart");
            assertThat(node.get(CALLERS, "Authorization", AccessList.basic("alice"))
                            .text())
                    .doesNotContain("cart", "SHOP")
                    .contains("Callers in namespaces that you do not operate: 1.");
        }
    }

    @Test
    void a_client_of_two_nodes_counts_once_and_a_silent_node_is_named(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            for (LocalNode each : List.of(cluster.node("b"), cluster.node("c"))) {
                each.get("/eureka/apps/ORDERS");
                each.get("/eureka/apps");
            }
            JsonNode whole = cluster.node("a").json(CALLERS);
            assertThat(whole.path("callers").findValues("nodes")).hasToString("[[\"b\",\"c\"]]");
            assertThat(whole.path("wholeList")).hasToString("{\"Eureka\":1}");
            assertThat(whole.path("gaps")).isEmpty();

            cluster.node("c").close();
            assertThat(cluster.node("a").json(CALLERS).path("gaps"))
                    .hasToString("[\"Node c did not respond, so its clients are missing.\"]");
        }
    }
}
