package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the login form. */
class LoginBrowserTest extends HeadlessBrowserTest {
    private final AccessList list;

    @AutoClose
    private final LocalNode secured;

    LoginBrowserTest(@TempDir Path folder) {
        list = new AccessList(folder)
                .add("ops", "admin")
                .add("zoë", "register=ORDERS*,CART")
                .add("team", "read@dev")
                .add("stager", "operate@stage");
        secured = LocalNode.of(list.settings(), true);
        secured.register("ORDERS", "o-1");
    }

    @Test
    void a_wrong_secret_is_explained_and_the_right_one_is_not_kept() {
        load(secured.url() + "/#app=ORDERS");
        logIn("zoë", "wrong");
        see("#login .failure", "The name or the password is wrong.");
        see("#instances");
        see("#login button", "Log in");

        logIn("zoë", AccessList.secret("zoë"));

        see("#instances tbody th", "o-1");
        see("#rights", "zoë may change ORDERS*, CART");
        assertThat(strings("return [...Object.values(sessionStorage), ...Object.values(localStorage)]"))
                .singleElement()
                .asString()
                .startsWith("login.");
        assertThat(browser.manage().getCookies()).isEmpty();
        assertThat(browser.getCurrentUrl()).isEqualTo(secured.url() + "/#app=ORDERS");
    }

    @Test
    void a_login_survives_a_reload_and_ends_with_the_logout() {
        load(secured.url());
        logIn("ops", AccessList.secret("ops"));
        see("#connection", "Live");
        browser.navigate().refresh();
        see("#applications tbody th", "ORDERS");

        String token =
                "Bearer " + strings("return Object.values(sessionStorage)").get(0);

        press("Log out");
        see("#applications");
        eventually(() -> secured.get("/api/v1/identity", "Authorization", token).expect(401));
        browser.navigate().refresh();

        see("#login h1", "Log in to Rollcall");
        assertThat(number("sessionStorage.length")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ops", "team"})
    void the_api_description_opens_after_a_login(String name) {
        load(secured.url());
        logIn(name, AccessList.secret(name));
        see("#connection", "Live");

        press("API description");

        read("body", "\"openapi\"");
    }

    @Test
    void after_its_secret_is_removed_the_page_asks_again() {
        load(secured.url());
        logIn("ops", AccessList.secret("ops"));
        see("#connection", "Live");

        list.remove("ops");
        secured.pass(Duration.ofSeconds(10));

        see("#login .failure", "Your session has expired, or your access was removed. Log in again.");

        list.add("ops", "read");
        secured.time.passUntil(() -> secured.get("/page.json", "Authorization", AccessList.basic("ops"))
                .isGood());
        logIn("ops", AccessList.secret("ops"));
        see("#rights", "ops may only read");
        see("#login");
    }

    @Test
    void an_identity_without_rights_in_public_starts_in_its_own_namespace() {
        load(secured.url());
        logIn("team", AccessList.secret("team"));

        read("#applications", "Nothing is registered here.", "/ns/dev/eureka/");
        see("#connection", "Live");
    }

    @Test
    void the_next_account_leaves_a_namespace_that_it_may_not_read_and_sees_only_its_own_scope() {
        secured.register(new Namespace("stage").stored(HostsBrowserTest.on(1, "ORDERS", "o-1")));
        secured.register(new Namespace("stage").stored(HostsBrowserTest.on(2, "ORDERS", "o-2")));
        load(secured.url() + "/#ns=dev");
        logIn("team", AccessList.secret("team"));
        see("#rights", "team may only read in dev");
        press("Log out");

        logIn("stager", AccessList.secret("stager"));

        see("#rights", "stager may change all instances in stage");
        assertThat(browser.getCurrentUrl()).endsWith("#ns=stage");
        press("Hosts");
        press("Start maintenance");
        clickInDialog("[name=wider]");
        see("#question", "Start maintenance of host vm-1 in your namespaces?");
        confirm();
        read("#outcome", "Maintenance of host vm-1 in your namespaces has started.");
    }

    @Test
    void a_node_without_an_access_file_shows_no_login() {
        visit("");

        see("#identity, #login");
    }
}
