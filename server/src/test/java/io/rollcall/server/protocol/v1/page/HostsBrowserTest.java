package io.rollcall.server.protocol.v1.page;

import static io.rollcall.server.protocol.v1.page.MaintenanceBrowserTest.STATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Tests the view by host, and the maintenance of a host. */
class HostsBrowserTest extends HeadlessBrowserTest {
    private static final String HOSTS = "#hosts tbody th";
    private static final String STATES = "#hosts .health .state";

    /** Returns an instance on the host vm-NUMBER. Odd and even hosts are in different zones. */
    static Instance on(int host, String app, String id) {
        return Instance.of(app, id, "vm-" + host, "10.0." + host / 256 + "." + host % 256, new Port(80, true))
                .withLease(new LeaseTerms(30, 900))
                .withMetadata(Map.of("zone", host % 2 == 0 ? "even" : "odd"));
    }

    static void expire(LocalNode at, Instance... instances) {
        for (Instance each : instances) {
            at.register(each.withLease(new LeaseTerms(3, 9)));
        }
        at.pass(Duration.ofSeconds(12));
    }

    private InstanceStatus status(InstanceKey key) {
        return Objects.requireNonNull(node.registry.own(key)).status();
    }

    @Test
    void hosts_in_trouble_come_first_also_one_without_instances() {
        node.register(on(1, "ORDERS", "o-1"));
        node.override(node.register(on(2, "ORDERS", "o-2")), InstanceStatus.OUT_OF_SERVICE);
        node.register(on(3, "ORDERS", "o-3"));
        node.register(on(3, "STOCK", "s-3").withStatus(InstanceStatus.DOWN));
        node.cancel(node.register(on(5, "JOB", "j-5")));
        expire(node, on(4, "ORDERS", "o-4"), on(4, "MAIL", "m-4"));
        visit("");

        press("Hosts");
        see(HOSTS, "vm-4", "vm-3", "vm-2", "vm-1");
        see(STATES, "Lost", "Degraded", "Out of service", "Up");
        see("#hosts td.notes", "2 lost", "1 down", "1 out of service, set by an operator", "");
        see("#hosts td.action", "", "Start maintenance", "Start maintenance", "Start maintenance");
        see("nav .badge", "2");
        see("#summary", "4 hosts · 2 in trouble");
        ScreenshotsBrowserTest.take("host-states");
        choose("Zone", "even");
        see(HOSTS, "vm-4", "vm-2");
        type("#search", "mail");
        see(HOSTS, "vm-4");

        press("vm-4");
        read("#unlisted", "o-4", "m-4", "10.0.0.4:80", "Unavailable", "had sent no heartbeat");
        ScreenshotsBrowserTest.take("host");
        node.register(on(4, "ORDERS", "o-4"));
        pollNow();
        see(".title .state", "Degraded");
        node.register(on(4, "MAIL", "new-id"));
        see(".title .state", "Up");
    }

    @Test
    void a_host_that_was_drained_and_switched_off_is_not_in_trouble() {
        node.register(on(1, "ORDERS", "o-1"));
        node.override(
                node.register(on(2, "ORDERS", "o-2").withLease(new LeaseTerms(3, 9))), InstanceStatus.OUT_OF_SERVICE);
        node.pass(Duration.ofSeconds(12));

        visit("#view=hosts");

        see(STATES, "Gone", "Up");
        see("#summary", "2 hosts");
    }

    @Test
    void the_page_names_hosts_as_the_node_does() {
        List<String> names = List.of(
                "VM-1.Example.",
                "vm-1.example",
                "localhost",
                "127.0.0.2",
                "0.0.0.0",
                "::1",
                "[2001:DB8:0:0::7]",
                "fe80::1%eth0",
                "::ffff:10.1.1.1",
                "not:ip");
        for (int i = 0; i < names.size(); i++) {
            node.register(Instance.of("SHOP", "s-" + i, names.get(i), "10.0.0." + i, new Port(80, true)));
        }
        node.register(Instance.of("SHOP", "local", "localhost", "127.0.0.1", new Port(80, true)));
        List<String> expected = node.json("/api/v1/hosts").findValuesAsText("name");

        visit("#view=hosts");

        eventually(() -> assertThat(texts(HOSTS)).containsExactlyInAnyOrderElementsOf(expected));
    }

    @Test
    void a_host_enters_maintenance_by_keyboard_and_is_shown_without_instances() {
        InstanceKey order = node.register(on(1, "ORDERS", "o-1"));
        InstanceKey other = node.register(on(10, "ORDERS", "o-10"));
        visit("#view=hosts&host=VM-1");

        tabTo("[aria-label='Start host maintenance: vm-1']");
        key(Keys.ENTER);
        see("dialog :focus", "Cancel");
        see("#preview .state", "will receive no traffic");
        type("[name=reason]", "<b>disk</b>");
        type("[name=for]", "2h");
        see(
                "dialog pre",
                "rollcall maintenance on --host vm-1 --reason '<b>disk</b>' --for 2h --namespace public --at "
                        + node.url());
        assertThat(status(order)).isEqualTo(InstanceStatus.UP);
        key(Keys.ENTER);

        read("#maintenance", "Host vm-1", "<b>disk</b>", " by 127.0.0.1, until ");
        assertThat(status(order)).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(status(other)).isEqualTo(InstanceStatus.UP);
        press("ORDERS");
        see("h1", "ORDERS");
        read("#maintenance", "Host vm-1");

        node.cancel(order);
        press("Hosts");
        see(STATES, "In maintenance", "Up");
        endMaintenance("force");
        see(HOSTS, "vm-10");
    }

    @Test
    void taking_a_last_instance_needs_an_agreement_that_holds_for_one_preview() {
        InstanceKey order = node.register(on(1, "ORDERS", "o-1"));
        node.register(on(1, "STOCK", "s-1"));
        InstanceKey spare = node.register(on(2, "STOCK", "s-2"));
        visit("#view=hosts");

        press("Start maintenance");
        see("#last b", "This leaves no healthy instance of ORDERS.");
        see("dialog [aria-disabled=true]", "Start maintenance");
        ScreenshotsBrowserTest.take("host-maintenance");
        clickInDialog("#last input");
        node.cancel(spare);
        clickInDialog("[type=submit]");

        see("#last b", "This leaves no healthy instance of ORDERS, STOCK.");
        see("dialog [aria-disabled=true]", "Start maintenance");
        assertThat(status(order)).isEqualTo(InstanceStatus.UP);

        clickInDialog("#last input");
        String command = texts("dialog pre").get(0).replace("rollcall ", "") + " --delay 0s";
        confirm();
        see(STATES, "In maintenance");

        endMaintenance("no-restart");
        see(STATES, "Up");
        CommandRun.of(command.split(" ", -1)).expect(0);
        pollNow();
        see(STATES, "In maintenance");
    }

    @Test
    void a_host_can_be_stopped_only_if_its_rule_includes_the_other_namespaces() {
        Namespace dev = new Namespace("dev");
        node.register(on(1, "ORDERS", "o-1"));
        node.register(on(2, "ORDERS", "o-2"));
        InstanceKey trial = node.register(dev.stored(on(1, "TRIAL", "t-1")));
        node.register(dev.stored(on(2, "TRIAL", "t-2")));
        visit("#view=hosts&host=vm-1");

        press("Start host maintenance");
        read("#preview", "t-1 in dev");
        confirm();
        read(STATE, "70 s left");
        node.pass(Duration.ofSeconds(70));
        assertThat(status(trial)).isEqualTo(InstanceStatus.UP);

        press("Start host maintenance");
        clickInDialog("[name=wider]");
        see("#preview .state", "will receive no traffic", "will receive no traffic");
        pollNow();
        read(STATE + " .warn", "Do not stop it yet");
        confirm();
        read(STATE, "70 s left");
        node.pass(Duration.ofSeconds(70));
        pollNow();
        read(STATE, "You can stop it.");
        assertThat(status(trial)).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void a_host_whose_drain_has_caused_a_failover_is_listed() {
        node.register(on(9, "ORDERS", "in-west"));
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            east.override(east.register(on(1, "ORDERS", "in-east")), InstanceStatus.OUT_OF_SERVICE);
            open(east.url());
            see("#applications .health .state", "Failed over");

            press("Hosts");
            see(HOSTS, "vm-1");
            see(STATES, "Out of service");
            leavePage();
        }
    }

    @ParameterizedTest
    @CsvSource({"read, ''", "register=ORDERS, ''", "operate, vm-1 Start maintenance vm-2 Start maintenance"})
    void a_host_has_only_the_action_that_the_role_permits(String role, String hosts, @TempDir Path folder) {
        try (LocalNode secured =
                LocalNode.of(new AccessList(folder).add("user", role).settings(), true)) {
            secured.register(on(1, "ORDERS", "o-1"));
            secured.register(on(2, "STOCK", "s-2"));
            load(secured.url() + "/#view=hosts");
            logIn("user", AccessList.secret("user"));
            see("#connection", "Live");
            see(HOSTS, "vm-1", "vm-2");

            assertThat(String.join(" ", texts("#hosts tbody tr:has(button) :is(th, button)")))
                    .isEqualTo(hosts);
        }
    }

    @Test
    void twenty_thousand_hosts_are_shown_in_pages_and_stay_live() {
        for (int i = 0; i < 20_000; i++) {
            node.register(on(i, "APP" + i % 500, "i-" + i));
        }
        visit("#view=hosts");
        read("#hosts .pages", "1–50 of 20,000");

        node.override(new InstanceKey("APP321", "i-14321"), InstanceStatus.DOWN);

        see("#hosts tbody tr:first-child th", "vm-14321");
        assertThat(number("document.querySelectorAll('*').length")).isLessThan(2_000);
        type("#search", "vm-19999");
        see(HOSTS, "vm-19999");
    }
}
