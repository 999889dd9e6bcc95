package io.rollcall.server.registry.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.routing.Backends;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code fallback-except-persistent}, as HTTP clients see it. */
@Tag("system")
class PersistentExceptionTest {
    private static void copy(LocalNode node, String app, String id, boolean isPersistent) {
        Instance instance =
                LocalNode.instance(app, id).withMetadata(Map.of("rollcall.ephemeral", String.valueOf(!isPersistent)));
        node.node.core().views().remote(new Namespace("west")).put(new RegisteredInstance(instance, Registration.NONE));
    }

    private static List<String> ids(LocalNode node, String path) {
        return node.json(path).findValuesAsText("instanceId");
    }

    @ParameterizedTest
    @CsvSource({"public=west, ''", "public=+west, ''", "'', ?regions=west"})
    void a_remote_lends_only_its_ephemeral_instances(String fallback, String query) {
        try (LocalNode node = new LocalNode("fallback=" + fallback)) {
            copy(node, "DB", "database", true);
            copy(node, "SHOP", "legacy", true);
            copy(node, "SHOP", "service", false);

            assertThat(ids(node, "/eureka/apps" + query)).containsExactly("service");
            assertThat(ids(node, "/eureka/apps/delta" + query)).containsExactly("service");
            assertThat(ids(node, "/ns/west/eureka/apps")).containsExactlyInAnyOrder("database", "legacy", "service");
        }
    }

    @ParameterizedTest
    @CsvSource({"public=west, ''", "public=+west, ''", "'', ?regions=west"})
    void an_instance_that_becomes_persistent_leaves_by_the_delta_and_can_return(String fallback, String query) {
        try (LocalNode node = new LocalNode("fallback=" + fallback)) {
            copy(node, "DB", "1", false);
            assertThat(ids(node, "/eureka/apps" + query)).containsExactly("1");

            copy(node, "DB", "1", true);
            assertThat(ids(node, "/eureka/apps" + query)).isEmpty();
            assertThat(node.json("/eureka/apps/delta" + query).findValuesAsText("actionType"))
                    .containsExactly("DELETED");

            node.pass(Duration.ofMinutes(4));
            assertThat(ids(node, "/eureka/apps/delta" + query)).isEmpty();

            copy(node, "DB", "1", false);
            assertThat(ids(node, "/eureka/apps" + query)).containsExactly("1");
        }
    }

    @Test
    void an_own_entry_that_fails_its_check_is_not_replaced_by_an_ephemeral_instance() {
        try (LocalNode node = new LocalNode("fallback=public=west")) {
            copy(node, "DB", "in-west", false);
            InstanceKey own = node.persist(Backends.at("DB", "in-east", "10.0.0.1", 5432));
            node.healthStatus(own, InstanceStatus.DOWN);
            node.pass(Duration.ZERO);

            assertThat(node.json("/eureka/apps").findValuesAsText("status")).containsExactly("DOWN");
            assertThat(ids(node, "/eureka/apps?regions=west")).containsExactly("in-east");
            assertThat(CommandRun.at(node, "why", "db").out()).contains("'fallback-except-persistent' applies");
        }
    }

    @ParameterizedTest
    @CsvSource({"'', *-DB", "/ns/prod, PROD/ORDERS-DB"})
    void a_request_for_a_region_gets_no_excepted_application(String path, String pattern) {
        try (LocalNode node = new LocalNode("fallback=*=west", "fallback-except=" + pattern)) {
            copy(node, "ORDERS-DB", "database", false);
            copy(node, "SHOP", "service", false);

            assertThat(ids(node, path + "/eureka/apps?regions=west")).containsExactly("service");
            assertThat(ids(node, path + "/eureka/apps/delta?regions=west")).containsExactly("service");
        }
    }

    @Test
    void an_own_entry_does_not_hide_joined_instances() {
        try (LocalNode node = new LocalNode("fallback=public=+west")) {
            copy(node, "SHOP", "joined", false);
            node.persist(Backends.at("SHOP", "legacy", "10.0.0.1", 80));

            assertThat(ids(node, "/eureka/apps")).containsExactly("joined", "legacy");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dev_gets_the_database_of_prod_only_if_the_setting_is_false(boolean excepts) {
        try (LocalNode node = new LocalNode("fallback-except-persistent=" + excepts, "fallback=dev=public")) {
            node.persist(Backends.at("DB", "of-prod", "10.0.0.1", 5432));

            assertThat(ids(node, "/ns/dev/eureka/apps")).hasSize(excepts ? 0 : 1);
            assertThat(CommandRun.at(node, "why", "db", "--namespace", "dev")
                            .out()
                            .contains("'fallback-except-persistent' applies"))
                    .isEqualTo(excepts);
        }
    }

    @ParameterizedTest
    @CsvSource({"DB, DB", "ORDERS-DB, db"})
    void another_application_does_not_take_over_the_virtual_address_of_an_own_entry(String app, String vip) {
        try (LocalNode node = new LocalNode("fallback=public=west")) {
            Instance twin = LocalNode.instance("DB-WEST", "in-west").withVips(new Vips("db", null));
            node.node.core().views().remote(new Namespace("west")).put(new RegisteredInstance(twin, Registration.NONE));
            InstanceKey own =
                    node.persist(Backends.at(app, "in-east", "10.0.0.1", 5432).withVips(new Vips(vip, null)));
            node.healthStatus(own, InstanceStatus.DOWN);
            node.pass(Duration.ZERO);
            assertThat(ids(node, "/eureka/apps")).containsExactly("in-east");

            node.delete("/api/v1/instances/" + own).expect(200);
            assertThat(ids(node, "/eureka/apps")).containsExactly("in-west");
        }
    }
}
