package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.routing.Backends;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what the page shows of weights, callers and remotes. */
class TrafficBrowserTest extends HeadlessBrowserTest {
    private InstanceKey register(String app, String id, String host, Map<String, String> metadata) {
        return node.register(
                Instance.of(app, id, host, "10.0.0.1", new Port(80, true)).withMoreMetadata(metadata));
    }

    @Test
    void an_application_shows_weights_shares_clusters_and_callers() {
        register("SHOP@@ORDERS", "o-1", "host-1", Map.of("nacos.weight", "9", "nacos.cluster", "east"));
        register("SHOP@@ORDERS", "o-2", "host-2", Map.of());
        node.override(register("SHOP@@ORDERS", "o-3", "host-3", Map.of("weight", "5")), InstanceStatus.DOWN);
        node.get("/eureka/apps/SHOP@@ORDERS").expect(200);

        visit("#app=SHOP@@ORDERS");

        see("#instances td.weight", "5 · 0%", "9 · 90%", "1 · 10%");
        read("#instances .remark", "So does the starter", "spring.cloud.loadbalancer.configurations=weighted");
        see("#instances td.cluster", "–", "east", "–");
        read("#summary", "Nacos group SHOP");
        see("#callers tbody th", "127.0.0.1");
        see("#callers td.protocol", "Eureka");
        read("#callers footer", "1 over native API");
    }

    @Test
    void an_application_links_to_its_callers_and_its_dependencies() {
        node.register("ORDERS", "o-1");
        node.register("SHOP", "s-1");
        node.get("/eureka/apps/ORDERS", "Rollcall-Application", "shop");
        node.get("/eureka/apps/ORDERS", "Rollcall-Application", "<b>job</b>");
        node.get("/eureka/apps/STOCK", "Rollcall-Application", "orders");
        node.get("/eureka/apps", "Rollcall-Application", "orders");

        visit("#app=ORDERS");

        see("#called-by tbody th", "<B>JOB</B>", "SHOP");
        see("#called-by a", "SHOP");
        read("#calls", "STOCK", "1 instance reads the whole list");
        ScreenshotsBrowserTest.take("callers");

        press("SHOP");
        see("#calls a", "ORDERS");
        see("#calls td.number", "1 instance");
    }

    @Test
    void a_weight_is_set_for_the_matching_instances_and_removed_for_one() {
        register("ORDERS", "o-1", "host-1", Map.of("version", "1"));
        register("ORDERS", "o-2", "host-2", Map.of("version", "2"));
        visit("#app=ORDERS");
        see("#instances td.weight", "1 · 50%", "1 · 50%");
        see("#instances .remark");

        press("Set weight or metadata");
        type("[name=where]", "version=2");
        type("[name=weight]", "0.25");
        type("[name=metadata]", "a=1,b=2");
        see("dialog .warn", "\"1,b=2\" is one value of a. Write each entry on a line of its own.");
        type("[name=metadata]", "lane=canary");
        see("dialog .warn");
        ScreenshotsBrowserTest.take("values");
        read(
                "dialog pre",
                "rollcall set ORDERS --where version=2 --weight 0.25 --metadata lane=canary --namespace public --at");
        confirm();
        see("#outcome", "Changed 1 instance. Callers get 2 instances of ORDERS.");
        read("#instances", "1 · 80%", "0.25 · 20%", "lane=canary");
        read("#instances .remark", "such as the starter", "Netflix clients call all instances equally");

        press("o-2");
        read("#values", "Weight", "0.25", "canary", "by 127.0.0.1");
        read("#details", "such as the starter");
        press("Set weight or metadata");
        type("[name=weight]", "none");
        read("dialog", "An operator has set 0.25.");
        clickInDialog("[name=unset]");
        confirm();
        see("#values");
        read("#details", "1 · 50%");
    }

    @Test
    void a_remote_is_listed_and_an_application_from_it_is_marked_and_has_no_actions() {
        node.register("ORDERS", "o-1");
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            open(east.url() + "/");
            see("td.notes .mark", "from west");

            press("ORDERS");
            see("#instances .mark", "from west");
            see("#instances td.weight", "1 · 100%");
            see("#instances td.action");

            press("Cluster");
            see("#remotes td.link", "Watched");
            read("#remotes td.heard", " ago");
            leavePage();
        }
    }

    @Test
    void joined_instances_are_counted_and_a_hidden_own_one_can_be_put_back() {
        node.register(Backends.at("ORDERS", "a-west", "10.1.0.1", 80));
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=+west")) {
            east.register(Backends.at("ORDERS", "b-east", "10.0.0.1", 80));
            open(east.url() + "/");
            see("td.notes .mark", "1 from west");

            press("ORDERS");
            see("#instances .mark", "from west");
            see("#instances td.weight", "1 · 50%", "1 · 50%");

            press("Start maintenance");
            confirm();
            see("#instances tbody th", "a-west");
            read("#own", "each is suspected dead or not up, so callers get those of west", "b-east");

            endMaintenance("no-restart");
            see("#instances tbody th", "a-west", "b-east");
            see("#own");
            leavePage();
        }
    }

    @Test
    void the_last_own_instance_is_put_back_while_a_fallback_hides_it() {
        node.register("ORDERS", "in-west");
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            east.register("ORDERS", "in-east");
            open(east.url() + "/#app=ORDERS");
            see("#instances tbody th", "in-east");

            takeLastInstance();

            see("#instances tbody th", "in-west");
            see("#own tbody th", "in-east");
            read("#own", "so callers get those of west", "Out of service");

            endMaintenance("no-restart");

            see("#instances tbody th", "in-east");
            see("#own");
            leavePage();
        }
    }
}
