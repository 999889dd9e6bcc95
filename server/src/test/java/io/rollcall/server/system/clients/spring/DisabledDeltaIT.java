package io.rollcall.server.system.clients.spring;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.server.system.clients.spring.SpringClient.Transport;
import io.rollcall.testkit.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spring's client at a node without deltas, with a base URL as many tutorials have it: with two slashes. */
@Tag("system")
class DisabledDeltaIT {
    @SuppressWarnings("NullAway.Init") // set before all tests
    @AutoClose
    private static RollcallProcess node;

    @BeforeAll
    static void start() {
        node = new RollcallProcess("delta.enabled=false").started();
    }

    @ParameterizedTest
    @EnumSource
    void the_client_goes_on_refreshing_from_the_full_list(Transport transport) {
        String app = "orders-" + transport.label();
        InstanceShapes.register(node.eureka(), app, "o-1");
        String twoSlashes = node.serviceUrl().replace("/eureka/", "//eureka/");
        try (SpringClient client = SpringClient.start(twoSlashes, "reader-" + transport.label(), transport)) {
            Eventually.until(() -> client.statusOf(app, "o-1").equals("UP"));
            for (String status : new String[] {"OUT_OF_SERVICE", "UP"}) {
                node.eureka().put("apps/" + app + "/o-1/status?value=" + status);
                Eventually.until(() -> client.statusOf(app, "o-1").equals(status));
            }
        }
    }
}
