package io.rollcall.server.protocol.v1.page;

import static io.rollcall.server.protocol.v1.page.HostsBrowserTest.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests that each dialog says what callers will get, guards the last instance, and reports what callers then get. */
class PreviewBrowserTest extends HeadlessBrowserTest {
    private final InstanceKey first = node.register(on(1, "ORDERS", "o-1"));
    private final InstanceKey second = node.register(on(2, "ORDERS", "o-2"));

    private InstanceStatus status(InstanceKey key) {
        return Objects.requireNonNull(node.registry.own(key)).status();
    }

    private void run(String command) {
        CommandRun.at(node, command.split(" ")).expect(0);
    }

    @Test
    void the_weight_0_for_a_whole_application_needs_an_agreement_and_works_by_keyboard() {
        visit("#app=ORDERS");
        press("Set weight or metadata");
        tabTo("[name=weight]");
        key("heavy");
        read("dialog", "Weight is 'heavy'; use a number or none.");
        type("[name=weight]", "0");
        see("#last b", "This leaves no healthy instance of ORDERS.");
        read("#preview", "o-2will receive no traffic: it has the weight 0");
        ScreenshotsBrowserTest.take("last-instance");
        key(Keys.ENTER);
        see("dialog [aria-disabled=true]", "Apply");

        tabTo("#last input");
        key(Keys.SPACE);
        tabTo("dialog [type=submit][aria-disabled=false]");
        key(Keys.ENTER);

        see("#outcome", "Changed 2 instances. Callers get no instance of ORDERS.");
    }

    @Test
    void the_node_is_asked_for_survivors_when_the_user_confirms() {
        visit("#app=ORDERS&id=o-1");
        // A hidden tab does not poll. It gets one preview, so only the confirmation can notice the loss.
        browser.executeScript("""
                const send = fetch;
                window.fetch = (url, options) => {
                  if (String(url).includes('page/preview')) Object.defineProperty(document, 'hidden', {value: true});
                  return send(url, options);
                };""");
        press("Override status");
        see("#preview .state", "will receive no traffic: it has the override OUT_OF_SERVICE");
        node.cancel(second);

        confirm();

        read("dialog .failure", "the last healthy instance of ORDERS, so nothing was changed");
        assertThat(status(first)).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void the_guard_knows_virtual_addresses_and_that_a_held_instance_is_no_survivor() {
        node.register(on(3, "ORDERS", "o-3").withVips(new Vips("orders-admin", null)));
        visit("#app=ORDERS&id=o-3");
        press("Remove");
        see("#last b", "This leaves no healthy instance of ORDERS at the virtual address orders-admin.");

        node.holdTen();
        node.register("HELD", "alive");
        visit("#app=HELD&id=alive");
        press("Remove");
        see("#last b", "This leaves no healthy instance of HELD.");
    }

    @Test
    void an_override_names_what_still_keeps_the_instance_out() {
        run("maintenance on orders o-1 --delay 0s");
        run("set orders o-1 --weight 0");
        visit("#app=ORDERS&id=o-1");

        press("Override status");
        choose("Status", "UP");
        see("#preview .state", "will receive no traffic: it is in maintenance and has the weight 0");
        confirm();

        see(
                "#outcome",
                "The override is now UP. o-1 receives no traffic: it is in maintenance and has the weight 0."
                        + " Callers get 1 instance of ORDERS.");
    }

    @Test
    void the_end_of_maintenance_says_beforehand_that_an_instance_stays_out() {
        run("maintenance on orders o-1 --delay 0s");
        run("set orders o-1 --weight 0");
        visit("#app=ORDERS&id=o-1");

        press("End maintenance");
        see(
                "dialog .notice.warn",
                "1 instance will still receive no traffic: o-1 of ORDERS has the weight 0; remove it with"
                        + " \"Set weight or metadata\" on its page.");
        read("#preview", "has not restarted; if it need not, select \"Without a restart\"");
        clickInDialog("[value=force]");
        confirm();

        read("#outcome", "has ended. Traffic goes to 0 of its 1 instance. o-1 has the weight 0");
    }

    @Test
    void a_second_start_keeps_the_terms_of_the_rule_and_its_restarts() {
        visit("#view=hosts&host=vm-1");
        press("Start host maintenance");
        read("dialog", "Such as 90min");
        type("[name=for]", "soon");
        confirm();
        see("dialog .failure", "\"End after\" needs a duration such as 90min or 2h, from 1s to 365d.");
        type("[name=for]", "2 hours");
        confirm();
        read("#maintenance", "until");
        String rules = node.get("/api/v1/maintenance").text();
        node.pass(Duration.ofSeconds(1));
        node.register(on(1, "ORDERS", "o-1").withLastDirtyTimestamp(node.time.millis()));

        press("Start host maintenance");
        read("dialog .notice.warn", "Maintenance of host vm-1 began at", "and ends at", "It keeps these terms");
        see("dialog [aria-disabled=true]", "Start maintenance");
        ScreenshotsBrowserTest.take("maintenance-exists");
        press("Cancel");

        assertThat(node.get("/api/v1/maintenance").text()).isEqualTo(rules);
        press("End host maintenance");
        see("#preview .state", "ready");
    }

    @Test
    void the_page_of_a_replaced_id_links_to_the_rule_of_its_successor() {
        run("maintenance on orders --host vm-1 --delay 0s");
        node.cancel(first);
        node.register(on(1, "ORDERS", "new-id"));

        visit("#app=ORDERS&id=o-1");

        see("#maintenance a", "ORDERS on vm-1");
        see("#maintenance td.action", "End maintenance");
    }

    @Test
    void only_the_values_of_operators_can_be_removed_and_only_real_changes_count() {
        node.persist(on(3, "ORDERS", "o-3").withMetadata(Map.of("owner", "anna")));
        run("set orders o-3 --metadata owner=ben");
        visit("#app=ORDERS");

        press("Set weight or metadata");
        see("#unset label", "Remove owner=ben");
        clickInDialog("[name=unset]");
        confirm();
        see("#outcome", "Changed 1 instance. 2 instances already had these values. Callers get 3 instances of ORDERS.");
        read("#instances", "owner=anna");

        press("Set weight or metadata");
        read("#preview", "o-3");
        see("#unset");
    }

    @Test
    void nacos_clients_get_what_the_dialogs_have_announced() {
        int port = Ports.freePair(1_000);
        try (LocalNode both = new LocalNode("nacos.port=" + port)) {
            HttpTarget nacos = () -> "http://127.0.0.1:" + port;
            String service = "?serviceName=pay&groupName=SHOP";
            for (String rest : new String[] {"10.0.0.1", "10.0.0.2&ephemeral=false", "10.0.0.3&enabled=false"}) {
                nacos.post("/nacos/v1/ns/instance" + service + "&port=80&ip=" + rest, "")
                        .expect(200);
            }
            assertThat(nacos.post("/nacos/v1/ns/instance" + service + "&port=80&ip=10.0.0.4:80", "")
                            .expect(400)
                            .text())
                    .contains("must not include a port");
            open(both.url() + "/#app=SHOP@@PAY&sort=name");

            press("Set weight or metadata");
            type("[name=where]", "host=10.0.0.1");
            type("[name=weight]", "0");
            see("#preview .state", "will receive no traffic: it has the weight 0");
            confirm();
            read("#outcome", "Changed 1 instance. Callers get 1 instance of SHOP@@PAY.");

            press("Put into service");
            see("#preview .state", "will receive traffic");
            confirm();
            read("#outcome", "receives traffic. Callers get 2 instances");

            click("#instances tbody tr:nth-child(2) th a");
            press("Edit entry");
            type("[name=port]", "81");
            confirm();
            read("dialog .failure", "Nacos clients identify an instance by its address");
            type("[name=port]", "80");
            type("[name=metadata]", "lane=blue");
            confirm();
            read("#outcome", "The entry is saved.");
            assertThat(nacos.get("/nacos/v1/ns/instance/list" + service).text()).contains("\"lane\":\"blue\"");

            press("Remove");
            confirm();
            read("#outcome", "is removed. Callers get 1 instance");
            assertThat(nacos.json("/nacos/v1/ns/instance/list" + service).path("hosts"))
                    .filteredOn(host -> host.path("weight").asDouble() > 0)
                    .extracting(host -> host.path("ip").asText())
                    .containsExactly("10.0.0.3");
            leavePage();
        }
    }
}
