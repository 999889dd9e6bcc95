package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Tests the buttons that change the registry, and who sees them. {@code mvn -Pbrowser}. */
class PageActionsBrowserTest extends HeadlessBrowserTest {
    private static final String BUTTONS = "#registry button.action:not([hidden])";

    private static final InstanceKey ORDER = new InstanceKey("ORDERS", "o-1");

    @BeforeEach
    void fill() {
        node.register("ORDERS", "o-1");
    }

    private static String button(String label) {
        return "[aria-label='" + label + "']";
    }

    private InstanceStatus status() {
        return node.held(ORDER).status();
    }

    @ParameterizedTest
    @CsvSource({"read, ''", "eureka, ''", "register=ORDERS*, o-1", "operate, o-1 s-1", "admin, o-1 s-1"})
    void a_user_sees_buttons_only_for_what_the_role_permits(String role, String changeable, @TempDir Path folder) {
        try (LocalNode secured =
                LocalNode.of(new AccessList(folder).add("user", role).settings(), true)) {
            secured.register("ORDERS", "o-1");
            secured.register("STOCK", "s-1");
            secured.holdTen();
            open(secured.url().replace("//", "//user:" + AccessList.secret("user") + "@") + "/#filter=-1&closed=HELD");
            await(() -> !texts("#protection section").isEmpty());

            List<String> expected = changeable.isEmpty()
                    ? List.of()
                    : List.of(changeable.split(" ", -1)).stream()
                            .map("Drain "::concat)
                            .toList();
            assertThat(browser.findElements(By.cssSelector(BUTTONS)))
                    .extracting(button -> button.getDomAttribute("aria-label"))
                    .isEqualTo(expected);
            assertThat(browser.findElement(By.cssSelector("th.actions")).isDisplayed())
                    .isEqualTo(!expected.isEmpty());
            assertThat(browser.findElements(By.cssSelector("#protection .action:not([hidden])")))
                    .hasSize(changeable.contains("s-1") ? 1 : 0);
        }
    }

    @Test
    void an_instance_is_drained_and_put_back_without_moving_the_table() {
        look();
        Object height = browser.findElement(By.id("registry")).getSize();

        click(button("Drain o-1"));
        await(() -> texts("tr.instance .mark:not([hidden])").equals(List.of("drained")));
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(text("#announcement"))
                .isEqualTo("o-1: All clients know that it is out of service. You can stop it.");
        assertThat(browser.findElement(By.id("registry")).getSize()).isEqualTo(height);

        browser.switchTo().activeElement().sendKeys(Keys.ENTER);
        await(() -> texts(BUTTONS).equals(List.of("Drain")));
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void an_instance_with_any_name_can_be_drained() {
        InstanceKey odd = node.register("BACK\\SLASH %41?", "a:b#1 <b>&amp;+ü");
        look();

        click(button("Drain " + odd.id()));

        await(() -> node.held(odd).status() == InstanceStatus.OUT_OF_SERVICE);
        await(() -> texts(BUTTONS).equals(List.of("Put back", "Drain")));
        click(button("Put back " + odd.id()));
        await(() -> node.held(odd).status() == InstanceStatus.UP);
    }

    @Test
    void an_instance_that_an_operator_set_down_is_put_back() {
        node.override(ORDER, InstanceStatus.DOWN);
        look();

        click(button("Put back o-1"));

        await(() -> status() == InstanceStatus.UP);
    }

    @Test
    void an_instance_that_says_itself_that_it_is_down_stays_down_without_the_override() {
        node.register(LocalNode.instance("ORDERS", "o-1").withStatus(InstanceStatus.DOWN));
        node.override(ORDER, InstanceStatus.OUT_OF_SERVICE);
        node.register(LocalNode.instance("ORDERS", "o-1").withStatus(InstanceStatus.DOWN));
        look();
        assertThat(status()).isEqualTo(InstanceStatus.DOWN);

        click(button("Put back o-1"));

        await(() -> texts(BUTTONS).equals(List.of("Drain")));
        assertThat(status()).isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void a_click_on_the_status_shows_what_happened() {
        node.override(ORDER, InstanceStatus.DOWN);
        look();

        click("tr.instance .status");

        await(() -> text("#explanation").matches("(?s).*: registered\n.*: was set to DOWN"));
    }

    @Test
    void a_double_click_only_drains() {
        look();

        new Actions(browser)
                .doubleClick(browser.findElement(By.cssSelector(BUTTONS)))
                .perform();

        await(() -> texts(BUTTONS).equals(List.of("Put back")));
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void clients_that_poll_are_waited_for() {
        node.get("/eureka/apps", "User-Agent", "Java-EurekaClient").expect(200);
        look();

        click(button("Drain o-1"));

        await(() -> texts("tr.instance .mark:not([hidden])").stream().anyMatch(text -> text.matches("wait \\d+ s")));
    }

    @Test
    void a_persistent_entry_is_removed_after_a_question() {
        InstanceKey entry = node.persist(LocalNode.instance("ORDERS-DB", "db-1"));
        look();

        click(button("Remove db-1"));
        assertThat(text("#question-title")).isEqualTo("Remove db-1 from ORDERS-DB?");
        browser.switchTo().activeElement().sendKeys(Keys.ESCAPE);
        assertThat(browser.findElement(By.id("question")).isDisplayed()).isFalse();
        click(button("Remove db-1"));
        click("#question-yes");

        await(() -> rows().equals(List.of("o-1")));
        assertThat(node.registry.get(entry)).isNull();
    }

    @Test
    void self_preservation_is_released_after_a_question() {
        look();
        node.holdTen();
        await(() -> !texts("#protection section").isEmpty());

        click("#protection summary");
        click("#protection .action");
        assertThat(text("#question-title")).isEqualTo("Remove 11 instances that stopped renewing?");
        click("#question-yes");

        await(() -> text("#announcement").equals("Self-preservation is released."));
        node.pass(Duration.ofSeconds(1));
        await(() -> rows().isEmpty() && texts("#protection section").isEmpty());
    }

    /** The browser takes a name under localhost for this machine, and the node does not trust it. */
    @Test
    void a_refusal_is_explained_beside_the_instance_and_changes_nothing() {
        open(node.url().replace("127.0.0.1", "registry.localhost"));

        click(button("Drain o-1"));

        await(() -> browser.findElement(By.id("explanation")).isDisplayed());
        assertThat(text("#explanation")).startsWith("pages from http://registry.localhost:");
        assertThat(texts(BUTTONS)).containsExactly("Drain");
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }
}
