package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A caller with {@code register=ORDERS*} registers the virtual addresses of others, on every route. */
class ForeignVipTest {
    private static final String EUREKA = "/eureka/apps/ORDERS";
    private static final String NATIVE = "/api/v1/instances/ORDERS/o-1";

    @TempDir
    Path folder = Path.of(".");

    private LocalNode node(boolean isStrict) {
        AccessList access = new AccessList(folder).add("orders", "register=ORDERS*");
        return isStrict ? access.node() : access.node("access.strict-vips=false");
    }

    private static String json(String plain, String secure) {
        return InstanceBody.of(LocalNode.instance("ORDERS", "o-1").withVips(new Vips(plain, secure)))
                .json();
    }

    private static HttpAnswer send(LocalNode node, String method, String path, String body) {
        String type = body.startsWith("<") ? "application/xml" : "application/json";
        return node.send(method, path, body, "Content-Type", type, "Authorization", AccessList.basic("orders"));
    }

    @Test
    void every_route_refuses_a_foreign_address_and_names_the_line_that_would_permit_it() {
        String xml = "<instance><instanceId>o-1</instanceId><app>ORDERS</app><hostName>h</hostName>"
                + "<ipAddr>10.0.0.1</ipAddr><dataCenterInfo><name>MyOwn</name></dataCenterInfo>"
                + "<vipAddress>orders,Payment</vipAddress></instance>";
        try (LocalNode node = node(true)) {
            for (String query : List.of("", "?ephemeral=false")) {
                List<HttpAnswer> answers = List.of(
                        send(node, "POST", EUREKA + query, json("orders,Payment", "orders")),
                        send(node, "POST", EUREKA + query, json("orders", "Payment")),
                        send(node, "POST", EUREKA + query, xml),
                        send(node, "PUT", NATIVE + query, json("Payment", "orders")));
                assertThat(answers)
                        .extracting(answer -> answer.expect(403).detail())
                        .containsOnly("'orders' may not use the virtual address Payment. This line in the access file"
                                + " would permit it: orders register=ORDERS*,PAYMENT HASH");
            }
            assertThat(node.registry.size()).isZero();

            assertThat(node.plainRegistrations())
                    .as("refusals by the fast lane")
                    .isEqualTo(4);

            send(node, "POST", EUREKA, json("orders,orders-eu", "Orders")).expect(204);
            assertThat(node.plainRegistrations()).isEqualTo(5);
        }
    }

    @Test
    void an_instance_that_already_has_a_foreign_address_cannot_become_persistent() {
        try (LocalNode node = node(true)) {
            InstanceKey key = node.register(LocalNode.instance("ORDERS", "o-1").withVips(new Vips("payment", null)));

            send(node, "POST", NATIVE + "/mode?ephemeral=false", "").expect(403);

            assertThat(node.entries.isPersistent(key)).isFalse();
        }
    }

    @Test
    void a_listed_instance_keeps_its_alias_until_it_moves() {
        try (LocalNode node = node(true)) {
            Instance listed = LocalNode.instance("ORDERS", "o-1").withVips(new Vips("shop", "shop"));
            node.register(listed);

            send(node, "POST", EUREKA, json("shop", "shop")).expect(204);
            send(node, "POST", EUREKA, json("shop,cart", "shop")).expect(403);
            send(
                            node,
                            "POST",
                            EUREKA,
                            InstanceBody.of(listed).with("ipAddr", "10.9.9.9").json())
                    .expect(403);
        }
    }

    @Test
    void with_the_setting_off_a_free_address_gets_one_warning_and_that_of_an_application_is_refused() {
        CapturedLog audit = new CapturedLog("rollcall.audit");
        try (audit;
                LocalNode node = node(false)) {
            send(node, "POST", EUREKA, json("payment", "payment")).expect(204);
            send(node, "POST", EUREKA, json("payment", "payment")).expect(204);
            node.register("PAYMENT", "p-1");
            send(node, "POST", EUREKA, json("payment", "payment")).expect(403);
        }
        assertThat(audit.lines())
                .satisfiesExactly(
                        warning -> assertThat(warning)
                                .startsWith("WARN admitted POST /eureka/apps/ORDERS (ORDERS/o-1) from 'orders' at"
                                        + " 127.0.0.1: access.strict-vips would reject the virtual address payment.")
                                .contains("orders register=ORDERS*,PAYMENT"),
                        refusal ->
                                assertThat(refusal).startsWith("WARN refused POST /eureka/apps/ORDERS (ORDERS/o-1)"));
    }

    @Test
    void the_name_of_an_application_in_a_fallback_is_refused_unless_it_is_never_borrowed() {
        try (LocalNode node = new AccessList(folder)
                .add("orders", "register=ORDERS*")
                .node("fallback=public=base", "fallback-except=*-DB", "access.strict-vips=false")) {
            node.register("BASE/CART", "c-1");
            node.register("BASE/CART-DB", "d-1");
            node.override(node.register("BASE/STOCK", "s-1"), InstanceStatus.OUT_OF_SERVICE);

            send(node, "POST", EUREKA, json("cart", "orders")).expect(403);
            send(node, "PUT", NATIVE, json("orders", "stock")).expect(403);
            send(node, "POST", EUREKA, json("cart-db", "orders")).expect(204);
        }
    }
}
