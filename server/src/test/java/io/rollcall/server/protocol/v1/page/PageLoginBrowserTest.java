package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Tests the login of the page. A headless browser shows no login dialog, so the address contains the login. */
class PageLoginBrowserTest extends HeadlessBrowserTest {
    private final AccessList list;
    private final LocalNode secured;

    PageLoginBrowserTest(@TempDir Path folder) {
        list = new AccessList(folder).add("ops", "admin").add("orders", "register=ORDERS*,CART");
        secured = LocalNode.of(list.settings(), true);
    }

    @BeforeEach
    void register() {
        secured.register("ORDERS", "o-1");
    }

    @AfterEach
    void close() {
        secured.close();
    }

    private void openAs(String name) {
        open(secured.url().replace("//", "//" + name + ":" + AccessList.secret(name) + "@"));
    }

    private boolean isPageShown() {
        browser.get(secured.url());
        return !browser.findElements(By.id("registry")).isEmpty();
    }

    private static boolean isShown(String id) {
        return browser.findElement(By.id(id)).isDisplayed();
    }

    @Test
    void the_page_is_shown_after_a_login_and_says_who_is_logged_in() {
        assertThat(isPageShown()).isFalse();

        openAs("orders");

        assertThat(text("#identity")).startsWith("orders, may change ORDERS*, CART");
        assertThat(rows()).containsExactly("o-1");
        assertThat(isPageShown()).isTrue();
    }

    @Test
    void the_page_of_a_node_that_asks_nobody_shows_no_login() {
        look();

        assertThat(isShown("identity")).isFalse();
    }

    @Test
    void the_browser_forgets_the_login_after_a_logout() {
        openAs("ops");
        open(secured.url());

        click("#logout");

        await(() -> browser.findElements(By.id("logout")).isEmpty());
        assertThat(isPageShown()).isFalse();
    }

    @Test
    void after_its_secret_is_removed_the_page_says_so_and_offers_to_log_in_again() {
        openAs("ops");
        list.remove("ops");

        await(() -> isShown("login"));
        assertThat(text("#unreachable-title")).isEqualTo("The login of ops is no longer valid");
        assertThat(text("#connection")).isEqualTo("not logged in");
        assertThat(rows()).containsExactly("o-1");

        list.add("ops", "read");
        await(() -> secured.get("/", "Authorization", AccessList.basic("ops")).status() == 200);
        click("#login");
        await(() -> text("#identity").startsWith("ops, may only read"));
        assertThat(isShown("login")).isFalse();
    }
}
