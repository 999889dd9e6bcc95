package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No virtual time passes in this test, so no cache can expire between a write and the next read. */
class OwnWritesTest {
    private static final String INSTANCE = "/api/v1/instances/SHOP/shop-1";

    @AutoClose
    private final LocalNode node = new LocalNode();

    @ParameterizedTest
    @ValueSource(strings = {"/eureka/apps", "/eureka/apps/SHOP", "/api/v1/applications/SHOP"})
    void the_next_read_shows_each_acknowledged_write(String list) {
        node.register(Instances.up("SHOP", "shop-0"));
        assertThat(statuses(list)).containsExactly("UP");

        node.putJson(INSTANCE, "{\"instance\": {\"hostName\": \"web-1\", \"ipAddr\": \"10.0.0.1\", \"port\": 80}}")
                .expect(204);
        assertThat(statuses(list)).containsExactly("UP", "UP");

        node.put(INSTANCE + "/override?status=DOWN").expect(204);
        assertThat(statuses(list)).containsExactlyInAnyOrder("UP", "DOWN");

        node.delete(INSTANCE).expect(204);
        assertThat(statuses(list)).containsExactly("UP");
    }

    private List<String> statuses(String list) {
        return node.json(list).findValuesAsText("status");
    }
}
