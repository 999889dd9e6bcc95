package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Tests the actions of the page, and who is offered them. */
class ActionsBrowserTest extends HeadlessBrowserTest {
    private static final InstanceKey ORDER = new InstanceKey("ORDERS", "o-1");

    @BeforeEach
    void fill() {
        node.register(onHost("ORDERS", "o-1", "host-1"));
    }

    private static Instance onHost(String app, String id, String host) {
        return Instance.of(app, id, host, "10.0.0.1", new Port(80, true));
    }

    private InstanceStatus status() {
        return Objects.requireNonNull(node.registry.own(ORDER)).status();
    }

    private void seeCommand(String command) {
        see("dialog pre", "rollcall " + command + " --namespace public --at " + node.url());
    }

    @Test
    void maintenance_asks_first_and_keeps_its_instance_while_the_rows_move() {
        visit("#app=ORDERS");
        // The columns move when the lease arrives.
        see("#instances td.home", "steered");
        new Actions(browser)
                .doubleClick(element("[aria-label='Start maintenance: o-1']"))
                .perform();
        seeCommand("maintenance on ORDERS o-1");
        read("dialog", "This leaves no healthy instance of ORDERS.");
        browser.switchTo().activeElement().sendKeys(Keys.ESCAPE);
        see("dialog");
        assertThat(status()).isEqualTo(InstanceStatus.UP);

        press("Start maintenance");
        InstanceKey above = node.register("ORDERS", "a-1");
        see("#instances tbody th", "a-1", "o-1");
        clickInDialog("[name=wider]");
        seeCommand("maintenance on ORDERS --host host-1");
        confirm();

        see("#instances .mark", "maintenance");
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.stored(above).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void maintenance_and_overrides_work_with_any_name() {
        InstanceKey odd = node.register("BACK\\SLASH %41?", "a:b#1 <b>&amp;+ü");
        visit("#filter=slash");
        press(odd.app());
        see("h1", odd.app());

        takeLastInstance();
        see("#instances .mark", "maintenance");
        node.override(odd, InstanceStatus.OUT_OF_SERVICE);
        endMaintenance("no-restart");
        read("#outcome", "The rule has ended, but", "remove it with \"Undrain\" or \"Remove override\" on its page.");

        press("Undrain");
        confirm();
        see("#instances td.status", "Up");
    }

    @Test
    void a_standby_is_put_into_service_unless_its_weight_keeps_it_out() {
        node.register(onHost("ORDERS", "o-2", "host-2").withStatus(InstanceStatus.OUT_OF_SERVICE));
        CommandRun.at(node, "set", "ORDERS", "o-1", "--weight", "0").expect(0);
        visit("#app=ORDERS&sort=name");
        see("#instances td.action", "Start maintenance", "Put into service");

        press("Put into service");
        seeCommand("override ORDERS o-2 UP");
        confirm();
        see("#instances td.status .state", "Out of service", "Up");
        see("#instances td.action", "Start maintenance", "Start maintenance");

        CommandRun.at(node, "drain", "ORDERS", "o-2").expect(0);
        press("Undrain");
        seeCommand("undrain ORDERS o-2");
        see("#preview .state", "will receive traffic");
        confirm();
        see("#instances td.status .state", "Out of service", "Up");
    }

    @Test
    void a_status_is_set_and_putting_back_restores_the_status_that_the_instance_reports() {
        visit("#app=ORDERS&id=o-1");

        press("Override status");
        choose("Status", "STARTING");
        seeCommand("override ORDERS o-1 STARTING");
        read("dialog", "A restart of the instance can also end the override.");
        clickInDialog("#last input");
        confirm();
        see(
                "#outcome",
                "The override is now STARTING. o-1 receives no traffic: it has the override STARTING."
                        + " Callers get no instance of ORDERS.");
        assertThat(status()).isEqualTo(InstanceStatus.STARTING);

        node.register(onHost("ORDERS", "o-1", "host-1")
                .withStatus(InstanceStatus.DOWN)
                .withLastDirtyTimestamp(node.time.millis()));
        press("Remove override");
        seeCommand("override ORDERS o-1 none");
        confirm();
        read("#outcome", "The override is removed. o-1 receives no traffic: it reports DOWN.");
        assertThat(status()).isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void an_instance_that_was_drained_while_it_was_down_is_up_again_when_it_says_so() {
        InstanceKey down = node.register(LocalNode.instance("ORDERS", "o-2").withStatus(InstanceStatus.DOWN));
        node.override(down, InstanceStatus.OUT_OF_SERVICE);
        visit("#app=ORDERS");

        press("Undrain");
        confirm();

        see("#instances td.status", "Down", "Up");
        node.register("ORDERS", "o-2");
        see("#instances td.status", "Up", "Up");
    }

    @Test
    void a_persistent_entry_is_created_once_and_removed() {
        visit("");
        fillEntry("zone");
        confirm();
        read("dialog .failure", "Write metadata as key=value");
        type("dialog textarea", "zone=a=b");
        seeCommand("register DB --persistent --id db.example:5432 --host db.example --port 5432 --ip 10.0.0.9"
                + " --metadata zone=a=b");
        confirm();
        read("#outcome", "db.example:5432 is registered in DB.");
        InstanceKey entry = new InstanceKey("DB", "db.example:5432");
        assertThat(node.stored(entry).kind().isPersistent()).isTrue();
        assertThat(node.stored(entry).encoded().instance().metadata()).containsEntry("zone", "a=b");
        try (LocalNode other = new LocalNode()) {
            CommandRun.at(
                            other,
                            "register",
                            "DB",
                            "--persistent",
                            "--id",
                            entry.id(),
                            "--host",
                            "db.example",
                            "--port",
                            "5432",
                            "--ip",
                            "10.0.0.9",
                            "--metadata",
                            "zone=a=b")
                    .expect(0);
            assertThat(node.stored(entry).encoded().instance())
                    .isEqualTo(other.stored(entry).encoded().instance());
        }

        fillEntry("zone=c");
        confirm();
        see("dialog .failure", "DB already has an entry with the id db.example:5432.");
        press("Cancel");

        press("DB");
        press("db.example:5432");
        press("Remove");
        seeCommand("cancel DB db.example:5432");
        clickInDialog("#last input");
        confirm();
        read("#verdict", "was removed from the persistent entries, by 127.0.0.1", "does not return by itself");
        assertThat(node.registry.registered(entry)).isNull();
    }

    @Test
    void an_entry_without_an_ip_address_keeps_its_host_name() {
        visit("");
        press("Add persistent entry");
        type("dialog [name=app]", "db");
        type("dialog [name=host]", "named.example");
        type("dialog [name=port]", "5432");
        seeCommand("register DB --persistent --id named.example:5432 --host named.example --port 5432");
        confirm();
        read("#outcome", "named.example:5432 is registered in DB.");
        assertThat(node.stored(new InstanceKey("DB", "named.example:5432"))
                        .encoded()
                        .instance()
                        .ipAddr())
                .isEqualTo("named.example");
    }

    private static void fillEntry(String metadata) {
        press("Add persistent entry");
        type("dialog [name=app]", "db");
        type("dialog [name=host]", "db.example");
        type("dialog [name=port]", "5432");
        type("dialog [name=ip]", "10.0.0.9");
        type("dialog textarea", metadata);
    }

    @Test
    void the_held_instances_of_one_application_are_released_unless_they_renew_meanwhile() {
        InstanceKey back = node.register("ORDERS", "o-2");
        node.holdTen();
        visit("#view=cluster");
        see("#held tbody th", "HELD", "ORDERS");

        click("[aria-label='Remove held instances of ORDERS']");
        read("dialog", "Remove 2 held instances of ORDERS?", "rollcall cancel ORDERS o-1");
        node.renew(back);
        node.pass(Duration.ofSeconds(1));
        pollNow();
        see("#preview bdi", "ORDERS", "o-1");
        confirm();

        see("#outcome", "Removed 1 instance. Callers get 1 instance of ORDERS.");
        node.pass(Duration.ofSeconds(1));
        pollNow();
        see("#held tbody th", "HELD");
        assertThat(node.registry.registered(ORDER)).isNull();
        assertThat(node.registry.size()).isEqualTo(11);
    }

    /** The browser takes a name under localhost for this machine. The node trusts only another port of that name. */
    @Test
    void a_refusal_is_explained_in_the_question_and_changes_nothing() {
        try (LocalNode named =
                LocalNode.with("browser.origins=http://registry.localhost").start()) {
            named.register(onHost("ORDERS", "o-1", "host-1"));
            open(named.url().replace("127.0.0.1", "registry.localhost") + "/#app=ORDERS");

            press("Start maintenance");

            read("dialog", "Pages from http://registry.localhost:", "browser.origins");
            assertThat(named.json("/eureka/apps/ORDERS/o-1")
                            .at("/instance/status")
                            .asText())
                    .isEqualTo("UP");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "read, '', ''",
        "eureka, '', ''",
        "register=ORD*S, o-1, ORDERS",
        "operate, o-1 s-1, HELD ORDERS STOCK",
        "admin, o-1 s-1, HELD ORDERS STOCK"
    })
    void a_user_is_offered_only_what_the_role_permits(
            String role, String changeable, String releasable, @TempDir Path folder) {
        try (LocalNode secured =
                LocalNode.of(new AccessList(folder).add("user", role).settings(), true)) {
            secured.register("ORDERS", "o-1");
            secured.register("STOCK", "s-1");
            load(secured.url() + "/#filter=-1");
            logIn("user", AccessList.secret("user"));
            see("#connection", "Live");
            see("#instances tbody th", "o-1", "s-1");

            eventually(() -> {
                assertThat(String.join(" ", texts("#instances tbody tr:has(button) th")))
                        .isEqualTo(changeable);
                assertThat(texts(".buttons button")).hasSize(changeable.isEmpty() ? 0 : 1);
            });

            secured.holdTen();
            pollNow();
            browser.get(secured.url() + "/#view=cluster");
            see("#held tbody th", "HELD", "ORDERS", "STOCK");
            eventually(() -> assertThat(String.join(" ", texts("#held tbody tr:has(button) th")))
                    .isEqualTo(releasable));
        }
    }
}
