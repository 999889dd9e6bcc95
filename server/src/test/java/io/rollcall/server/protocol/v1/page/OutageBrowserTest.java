package io.rollcall.server.protocol.v1.page;

import static io.rollcall.server.protocol.v1.page.HostsBrowserTest.expire;
import static io.rollcall.server.protocol.v1.page.HostsBrowserTest.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how the page shows the node's verdicts, and the outage of an application. */
class OutageBrowserTest extends HeadlessBrowserTest {
    private void callFromShop(String app) {
        node.get("/eureka/apps/" + app, "Rollcall-Application", "shop");
    }

    @Test
    void an_outage_is_shown_with_its_start_addresses_host_and_callers_until_it_ends() {
        node.register(on(1, "SHOP", "s-1"));
        expire(node, on(2, "ORDERS", "o-1"), on(2, "ORDERS", "o-2"));
        callFromShop("ORDERS");
        visit("#app=ORDERS");

        read("#outage.bad", "Unavailable since ", "on host vm-2", "zone even", "It is called by SHOP.");
        assertThat(texts("#outage").get(0)).doesNotContainPattern("\\dT\\d");
        see("#lost td.address", "10.0.0.2:80", "10.0.0.2:80");
        read("#changes tbody tr:first-child", "Expired", "10.0.0.2:80");
        ScreenshotsBrowserTest.take("outage");
        press("Show host vm-2");
        see(".title .state", "Lost");

        press("ORDERS");
        node.register(on(2, "ORDERS", "o-1"));
        node.register(on(2, "ORDERS", "o-2"));
        see(".title .state", "Healthy");
        see("#outage, #lost");
    }

    @Test
    void a_flapping_instance_is_marked_and_comes_first_while_it_is_up() {
        node.register(on(1, "ORDERS", "o-1"));
        for (int change = 0; change < 9; change++) {
            node.register(on(2, "ORDERS", "o-2")
                    .withStatus(change % 2 == 0 ? InstanceStatus.UP : InstanceStatus.DOWN)
                    .withLastDirtyTimestamp(node.time.millis()));
            node.pass(Duration.ofSeconds(10));
        }
        visit("");
        see("#applications .health .state", "Flapping");

        press("ORDERS");
        see("#instances tbody th", "o-2", "o-1");
        see("#instances .mark", "flapping");
        read("#outage", "o-2 keeps failing and returning.");
        read("#changes", "DOWN", "10.0.0.2:80");

        press("o-2");
        see(".title .mark", "flapping");
    }

    @Test
    void an_application_with_only_held_instances_is_unavailable() {
        node.holdTen();
        visit("");

        see("#applications .health .state", "Unavailable");
    }

    @Test
    void a_stopped_application_is_in_the_first_view_until_it_is_retired() {
        node.register(on(1, "SHOP", "s-1"));
        node.cancel(node.register(on(2, "ORDERS", "o-1")));
        visit("");
        see("#applications .health .state", "Stopped", "Healthy");
        type("#search", "ord");
        see("#applications tbody th", "ORDERS");
        visit("#app=ORDERS");
        press("Retire");
        see("dialog pre", "rollcall retire ORDERS --namespace public --at " + node.url());
        confirm();
        see("#outcome", "ORDERS is retired.");
        see(".title .state", "Not listed");
        see("#outage");
    }
}
