package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Tests the filter, opened applications and the address of the page in a browser. {@code mvn -Pbrowser}. */
class PageFilterBrowserTest extends HeadlessBrowserTest {
    private static final List<String> SEARCHES = List.of(
            "shop",
            "s-1 SHOP",
            "s-2.example",
            "10.1.1.2",
            "8082",
            "s-2.example:8082",
            "zone=b",
            "Zürich",
            "443",
            "nobody");

    @BeforeEach
    void fill() {
        node.register(Instance.of("SHOP", "s-1", "s-1.example", "10.1.1.1", new Port(8_081, true))
                .withMetadata(Map.of("zone", "a", "city", "zürich")));
        node.register(Instance.of("SHOP", "s-2", "s-2.example", "10.1.1.2", new Port(8_082, true))
                .withMetadata(Map.of("zone", "b"))
                .withStatus(InstanceStatus.DOWN));
        node.register("APP10", "ten");
        node.register("APP2", "two");
    }

    /** Registers more instances than the page receives whole. */
    private void makeLarge() {
        for (int i = 0; i < 300; i++) {
            node.register("FILLER", "f" + i);
        }
    }

    private static WebElement filter() {
        return browser.findElement(By.id("filter"));
    }

    private static WebElement application(String name) {
        return browser.findElement(By.xpath("//tr[@class='application']//button[span[text()='" + name + "']]"));
    }

    private static String fragment() {
        return (String) Objects.requireNonNull(browser.executeScript("return location.hash"));
    }

    private static void search(String words) {
        filter().sendKeys(Keys.ESCAPE, words);
    }

    @Test
    void applications_are_in_natural_order() {
        look();

        assertThat(texts("tr.application .name")).containsExactly("APP2", "APP10", "SHOP");
    }

    @Test
    void the_filter_works_during_typing_without_a_request_to_the_node() {
        look();
        node.close();

        filter().sendKeys("s");
        assertThat(rows()).containsExactly("s-1", "s-2");
        filter().sendKeys("-1");
        assertThat(rows()).containsExactly("s-1");
        filter().sendKeys(Keys.ESCAPE);
        assertThat(rows()).containsExactly("two", "ten", "s-1", "s-2");
    }

    @Test
    void the_filter_finds_instances_in_closed_applications() {
        look();
        application("SHOP").click();
        assertThat(application("SHOP").getAttribute("aria-expanded")).isEqualTo("false");
        assertThat(rows()).containsExactly("two", "ten");

        search("10.1.1.2");
        assertThat(rows()).containsExactly("s-2");

        filter().sendKeys(Keys.ESCAPE);
        assertThat(rows()).containsExactly("two", "ten");
    }

    @Test
    void the_page_and_the_node_find_the_same_instances() {
        look();
        List<List<String>> small = SEARCHES.stream()
                .map(words -> {
                    search(words);
                    return rows();
                })
                .toList();
        makeLarge();
        look();
        await(() -> rows().isEmpty());

        for (int i = 0; i < SEARCHES.size(); i++) {
            String words = SEARCHES.get(i);
            List<String> expected = small.get(i);
            search(words);
            await(() -> text("#found").contains(" of ") && rows().equals(expected));
        }
        assertThat(small).contains(List.of("s-1", "s-2"), List.of("s-2"), List.of());
    }

    @Test
    void in_a_large_registry_an_application_shows_its_instances_only_when_it_is_opened() {
        makeLarge();
        look();
        assertThat(texts("tr.application .name")).containsExactly("APP2", "APP10", "FILLER", "SHOP");
        assertThat(rows()).isEmpty();

        application("SHOP").click();
        await(() -> rows().equals(List.of("s-1", "s-2")));
        application("SHOP").click();
        await(() -> rows().isEmpty());
    }

    @Test
    void without_a_match_the_page_offers_to_remove_the_filter() {
        look();

        search("nobody");
        assertThat(text("#nothing-text")).isEqualTo("No instance matches “nobody”.");
        assertThat(browser.findElement(By.id("registry")).isDisplayed()).isFalse();

        browser.findElement(By.id("show-all")).click();
        assertThat(rows()).hasSize(4);
        assertThat(filter().getDomProperty("value")).isEmpty();
        assertThat(browser.findElement(By.id("nothing")).isDisplayed()).isFalse();
    }

    @Test
    void a_click_on_a_status_filters_by_it() {
        look();

        WebElement down = browser.findElement(By.cssSelector("#statuses [data-status=DOWN]"));
        assertThat(down.getText()).isEqualTo("1 DOWN");
        down.click();
        assertThat(down.getAttribute("aria-pressed")).isEqualTo("true");
        assertThat(rows()).containsExactly("s-2");

        filter().sendKeys("s-1");
        assertThat(text("#nothing-text")).isEqualTo("No instance with status DOWN matches “s-1”.");
    }

    @Test
    void a_link_and_a_reload_restore_the_view() {
        makeLarge();
        look();
        application("SHOP").click();
        await(() -> rows().equals(List.of("s-1", "s-2")));
        browser.navigate().refresh();
        await(() -> rows().equals(List.of("s-1", "s-2")));

        browser.findElement(By.cssSelector("#statuses [data-status=DOWN]")).click();
        filter().sendKeys("shop ü");
        filter().sendKeys(Keys.BACK_SPACE, Keys.BACK_SPACE);
        await(() -> rows().equals(List.of("s-2")));
        String link = fragment();

        lookAt(link);
        await(() -> rows().equals(List.of("s-2")));
        assertThat(filter().getDomProperty("value")).isEqualTo("shop");
        assertThat(browser.findElement(By.cssSelector("#statuses [data-status=DOWN]"))
                        .getAttribute("aria-pressed"))
                .isEqualTo("true");
    }

    @Test
    void a_link_with_invalid_values_still_shows_the_registry() {
        makeLarge();

        lookAt("#status=SICK&open=NONE&closed=%ZZ&other=1");

        assertThat(texts("tr.application .name")).containsExactly("APP2", "APP10", "FILLER", "SHOP");
    }

    @Test
    void back_and_forward_restore_views_and_not_single_key_presses() {
        look();
        application("APP2").click();
        filter().sendKeys("s-1");
        assertThat(rows()).containsExactly("s-1");

        browser.navigate().back();
        await(() -> rows().equals(List.of("ten", "s-1", "s-2")));
        assertThat(filter().getDomProperty("value")).isEmpty();
        browser.navigate().back();
        await(() -> rows().equals(List.of("two", "ten", "s-1", "s-2")));
        browser.navigate().forward();
        browser.navigate().forward();
        await(() -> rows().equals(List.of("s-1")));
        assertThat(filter().getDomProperty("value")).isEqualTo("s-1");
    }
}
