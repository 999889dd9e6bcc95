package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reports about an application that a remote serves. */
@Tag("system")
class FailoverReportsTest {
    private static final String METRIC = "registry_failover_applications{namespace=\"public\",origin=\"west\"} 1";

    private final LocalNode west = new LocalNode();
    private final int nacosPort = Ports.freePair(1_000);
    private final LocalNode east = new LocalNode(
            "name=east",
            "remotes=west=" + west.url(),
            "fallback=public=west",
            "fallback-except=*-db",
            "nacos.port=" + nacosPort);
    private final InstanceKey own = east.register("ORDERS", "in-east");

    @BeforeEach
    void copy() {
        west.register("ORDERS", "in-west");
        west.register("SHOP", "only-west");
        Eventually.until(
                () -> east.json("/ns/west/eureka/apps").findValues("instanceId").size() == 2);
    }

    @AfterEach
    void close() {
        east.close();
        west.close();
    }

    @Test
    void a_failover_is_reported_with_its_length_until_an_own_instance_is_up() {
        assertThat(east.json("/api/v1/cluster").path("failovers")).isEmpty();

        east.override(own, InstanceStatus.OUT_OF_SERVICE);
        // The verdicts notice the failover within a second.
        east.pass(Duration.ofSeconds(4));

        String failovers = "[{\"namespace\":\"public\",\"app\":\"ORDERS\",\"origin\":\"west\",\"ownInstances\":1,"
                + "\"sinceMillisAgo\":3000}]";
        assertThat(east.json("/api/v1/cluster").path("failovers")).hasToString(failovers);
        assertThat(east.get("/metrics").text()).contains(METRIC);
        assertThat(east.get("/page/findings").text()).contains("Node east serves ORDERS of namespace public from west");
        assertThat(CommandRun.at(east, "why", "orders").out())
                .contains(
                        "served from west, because it has had no instance of its own that is up for 3 s (1 registered).")
                .contains("rank 2 of 4", "Remote west was read");

        east.clearOverride(own, InstanceStatus.UP);

        assertThat(east.json("/api/v1/cluster").path("failovers")).isEmpty();
        assertThat(CommandRun.at(east, "why", "orders").out())
                .contains("rank 1 of 4: own instances")
                .doesNotContain("west");
    }

    @Test
    void a_failover_outlasts_the_last_own_instance() {
        east.cancel(own);

        assertThat(east.get("/metrics").text()).contains(METRIC);
    }

    @Test
    void commands_reach_an_own_instance_that_the_fallback_hides() {
        east.override(own, InstanceStatus.OUT_OF_SERVICE);

        assertThat(CommandRun.at(east, "why", "orders", "in-east").out()).contains("End the drain", "served from west");
        assertThat(CommandRun.at(east, "override", "orders", "in-east", "none").code())
                .isZero();
        assertThat(east.stored(own).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void a_borrowed_instance_is_explained_with_its_origin() {
        String[] sentences = {"It comes from west", "can be changed only there", "because it has no instance of its own"
        };

        assertThat(CommandRun.at(east, "why", "shop", "only-west").out()).contains(sentences);
        assertThat(east.get("/page/story?app=shop&id=only-west").text()).contains(sentences);
        assertThat(CommandRun.at(east, "why", "--namespace", "west", "shop").out())
                .contains("Remote west was read");
        assertThat(CommandRun.at(east, "cancel", "shop", "only-west").code()).isEqualTo(1);
    }

    @Test
    void the_routes_for_one_instance_find_an_own_one_that_the_fallback_hides() {
        east.cancel(own);
        east.override(east.register(Backends.at("ORDERS", "drained", "10.0.0.7", 80)), InstanceStatus.OUT_OF_SERVICE);
        HttpTarget nacos = () -> "http://127.0.0.1:" + nacosPort;

        assertThat(east.json("/eureka/apps/ORDERS").findValuesAsText("instanceId"))
                .containsExactly("in-west");
        assertThat(east.json("/eureka/instances/drained").at("/instance/status").asText())
                .isEqualTo("OUT_OF_SERVICE");
        assertThat(nacos.json("/nacos/v1/ns/instance?serviceName=orders&ip=10.0.0.7&port=80")
                        .path("enabled"))
                .hasToString("false");
    }

    @Test
    void why_names_the_exception_of_an_application() {
        assertThat(CommandRun.at(east, "why", "orders-db").out()).contains("'fallback-except' matches the application");
    }
}
