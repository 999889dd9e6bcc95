package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.v1.ClusterReports;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Tests the page with a keyboard, on a phone, and with links that clients registered. {@code mvn -Pbrowser}. */
class PageAccessBrowserTest extends HeadlessBrowserTest {
    private static final int TABS = 12;

    @BeforeEach
    void fill() {
        node.override(node.register("SHOP", "s-1"), InstanceStatus.OUT_OF_SERVICE);
    }

    private static void press(CharSequence key) {
        browser.switchTo().activeElement().sendKeys(key);
    }

    private static WebElement tabTo(String css) {
        for (int i = 0; i < TABS; i++) {
            press(Keys.TAB);
            WebElement reached = browser.switchTo().activeElement();
            if (Boolean.TRUE.equals(browser.executeScript("return arguments[0].matches(arguments[1])", reached, css))) {
                return reached;
            }
        }
        throw new AssertionError(css + " is not reached with " + TABS + " tabs");
    }

    private static boolean isExplained() {
        return browser.findElement(By.id("explanation")).isDisplayed();
    }

    @Test
    void everything_works_with_the_keyboard() {
        look();
        WebElement mark = tabTo(".mark");
        assertThat(mark.getText()).isEqualTo("override");
        assertThat((String) browser.executeScript("return getComputedStyle(arguments[0]).outlineStyle", mark))
                .isEqualTo("solid");

        press(Keys.ENTER);
        await(PageAccessBrowserTest::isExplained);
        assertThat(text("#explanation")).startsWith("An operator set this status.");
        press(Keys.ESCAPE);
        await(() -> !isExplained());
        assertThat(browser.switchTo().activeElement()).isEqualTo(mark);

        browser.findElement(By.id("filter")).click();
        WebElement application = tabTo("tr.application button");
        press(Keys.SPACE);
        assertThat(application.getAttribute("aria-expanded")).isEqualTo("false");
        assertThat(rows()).isEmpty();
    }

    @Test
    void a_tap_opens_an_explanation_and_the_next_one_closes_it() {
        look();

        browser.findElement(By.cssSelector(".mark:not([hidden])")).click();
        await(PageAccessBrowserTest::isExplained);
        browser.findElement(By.tagName("footer")).click();
        await(() -> !isExplained());
    }

    @Test
    void an_explanation_disappears_together_with_its_element() {
        look();
        browser.findElement(By.cssSelector(".mark:not([hidden])")).click();
        await(PageAccessBrowserTest::isExplained);

        node.cancel(LocalNode.instance("SHOP", "s-1").key());

        await(() -> !isExplained());
    }

    @Test
    void on_a_phone_applications_come_before_the_cluster_and_nothing_is_cut_off() {
        node.cluster = ClusterReports.broken();
        node.register(Instance.of(
                        "LONG-" + "X".repeat(200), "i".repeat(200), "h".repeat(200), "10.0.0.1", new Port(8_080, true))
                .withMetadata(Map.of("key", "v".repeat(500))));
        browser.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 360, "height", 740, "deviceScaleFactor", 1, "mobile", true));
        try {
            look();
            await(() -> texts("#nodes .name").size() == 4);

            assertThat(number("return document.documentElement.scrollWidth")).isEqualTo(360);
            assertThat(number("return document.getElementById('registry').getBoundingClientRect().bottom"))
                    .isLessThanOrEqualTo(
                            number("return document.getElementById('cluster').getBoundingClientRect().top"));
        } finally {
            browser.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    private static int number(String script) {
        return ((Number) Objects.requireNonNull(browser.executeScript(script))).intValue();
    }

    @Test
    void an_instance_links_to_its_home_and_status_pages() {
        node.register(LocalNode.instance("PAGES", "p-1")
                .withLinks(new Links("http://p-1.example:8080/", "https://p-1.example/actuator/info", null, null)));
        look();

        List<WebElement> links = browser.findElements(By.cssSelector("td.address a[href]"));

        assertThat(links).extracting(WebElement::getText).containsExactly("home", "status page");
        assertThat(links)
                .extracting(link -> link.getDomAttribute("href"))
                .containsExactly("http://p-1.example:8080/", "https://p-1.example/actuator/info");
        assertThat(links)
                .allSatisfy(link -> assertThat(link.getDomAttribute("rel")).isEqualTo("noopener noreferrer"));
    }

    @Test
    void only_http_addresses_become_links() {
        List<String> others =
                List.of("javascript:alert(1)", "data:text/html,x", "//p.example/", "/info", "ftp://p.example/", "");
        for (int i = 0; i < others.size(); i++) {
            node.register(LocalNode.instance("PAGES", "p-" + i)
                    .withLinks(new Links(others.get(i), " " + others.get(i), null, null)));
        }
        look();

        assertThat(rows()).hasSize(others.size() + 1);
        assertThat(browser.findElements(By.cssSelector("#registry a[href]"))).isEmpty();
    }

    @Test
    void long_metadata_is_shortened_and_a_click_shows_all_of_it() {
        String value = "word ".repeat(100).strip();
        node.register(LocalNode.instance("LONG", "l-1").withMetadata(Map.of("text", value)));
        look();

        WebElement cut = browser.findElement(By.cssSelector("button.long"));
        assertThat(cut.getText()).hasSizeLessThan(100).endsWith("…");
        cut.click();

        await(PageAccessBrowserTest::isExplained);
        assertThat(text("#explanation")).isEqualTo("text=" + value);
    }
}
