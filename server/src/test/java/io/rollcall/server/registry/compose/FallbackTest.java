package io.rollcall.server.registry.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fallback to a remote, as HTTP clients see it. */
class FallbackTest {
    private static final Namespace WEST = new Namespace("west");

    private final LocalNode node = new LocalNode("fallback=public=west", "consul.enabled=true");
    private final RemoteNamespace west = node.node.core().views().remote(WEST);

    @BeforeEach
    void copy() {
        west.put(new RegisteredInstance(LocalNode.instance("ORDERS", "in-west"), Registration.NONE));
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void a_drain_of_the_last_instance_switches_each_route() {
        InstanceKey own = node.register("ORDERS", "in-east");
        String[] paths = {
            "/eureka/apps", "/eureka/apps/ORDERS", "/eureka/vips/ORDERS", "/v1/health/service/orders?passing"
        };
        for (String path : paths) {
            assertThat(node.json(path).toString()).as(path).contains("in-east").doesNotContain("in-west");
        }

        node.override(own, InstanceStatus.OUT_OF_SERVICE);

        for (String path : paths) {
            assertThat(node.json(path).toString()).as(path).contains("in-west").doesNotContain("in-east");
        }
        assertThat(node.json("/eureka/apps/ORDERS/in-west").toString()).contains("\"rollcall.origin\":\"west\"");
    }

    @Test
    void a_drained_client_reads_its_own_status_while_the_fallback_hides_it() {
        node.override(node.register("ORDERS", "in-east"), InstanceStatus.OUT_OF_SERVICE);

        assertThat(node.json("/eureka/apps/ORDERS/in-east")
                        .at("/instance/status")
                        .asText())
                .isEqualTo("OUT_OF_SERVICE");
    }

    @Test
    void the_catalog_finds_a_borrowed_instance_by_its_virtual_address() {
        west.put(new RegisteredInstance(
                LocalNode.instance("TILL-BLUE", "blue").withVips(new Vips("till", null)), Registration.NONE));

        assertThat(node.json("/v1/catalog/service/till").findValuesAsText("ServiceID"))
                .containsExactly("blue");
    }

    @Test
    void a_namespace_is_in_trouble_only_for_its_own_applications() {
        InstanceKey own = node.register("SHOP", "in-east");
        assertThat(node.json("/page/namespaces").path("troubled")).isEmpty();

        node.override(own, InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.json("/page/namespaces").path("troubled")).hasToString("[\"public\"]");
    }

    @Test
    void a_borrowed_instance_is_not_found_by_writes_and_a_copy_refuses_them() {
        assertThat(node.put("/eureka/apps/ORDERS/in-west").status()).isEqualTo(404);
        assertThat(node.delete("/eureka/apps/ORDERS/in-west").status()).isEqualTo(404);
        var refused = node.delete("/ns/west/eureka/apps/ORDERS/in-west");
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.text()).contains("the remote west");
    }

    @Test
    void the_catalog_reads_a_remote_as_a_data_center() {
        node.register("ORDERS", "in-east");

        assertThat(node.json("/v1/health/service/orders?dc=west").toString())
                .contains("in-west")
                .doesNotContain("in-east");
        assertThat(node.get("/v1/health/service/orders?dc=north").status()).isEqualTo(400);
        assertThat(node.get("/v1/health/service/orders?dc=west&ns=dev").status())
                .isEqualTo(400);
    }

    @Test
    void regions_add_a_remote_to_list_and_delta_and_unknown_ones_are_ignored() {
        node.register("ORDERS", "in-east");

        for (String path : List.of("/eureka/apps", "/eureka/apps/delta")) {
            JsonNode both = node.json(path + "?regions=north%2CWest");
            assertThat(both.findValuesAsText("instanceId")).containsExactly("in-east", "in-west");
            assertThat(both.findValuesAsText("apps__hashcode")).containsExactly("UP_2_");
        }
        assertThat(node.json("/eureka/apps?regions=north").findValuesAsText("instanceId"))
                .containsExactly("in-east");
        assertThat(node.json("/v1/catalog/datacenters").toString()).endsWith(",\"west\"]");
    }

    @Test
    void diff_sees_an_own_instance_that_the_fallback_hides() {
        node.override(node.register("ORDERS", "in-east"), InstanceStatus.OUT_OF_SERVICE);

        try (LocalNode empty = new LocalNode()) {
            assertThat(CommandRun.of("diff", node.url(), empty.url()).out())
                    .contains("in-east")
                    .doesNotContain("in-west");
        }
    }

    @Test
    void a_delta_lists_the_removals_of_a_switch_apart_from_its_additions() {
        node.register("ORDERS", "in-east");

        assertThat(node.json("/eureka/apps/delta").at("/applications/application"))
                .map(application -> application.findValuesAsText("actionType"))
                .containsExactly(List.of("DELETED"), List.of("ADDED"));
    }
}
