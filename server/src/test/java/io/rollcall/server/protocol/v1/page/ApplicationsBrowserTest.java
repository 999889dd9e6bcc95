package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.InstanceBody;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Tests the lists of applications and instances, with their filters. */
class ApplicationsBrowserTest extends HeadlessBrowserTest {
    private static final String APPLICATIONS = "#applications tbody th";
    private static final String INSTANCES = "#instances tbody th";

    @BeforeEach
    void fill() {
        node.register(Instance.of("SHOP", "s-1", "s-1.example", "2001:db8::2", new Port(8_081, true))
                .withMetadata(Map.of("zone", "a", "city", "zürich", "rollcall.protocol", "nacos")));
        node.register(Instance.of("SHOP", "s-2", "s-2.example", "10.1.1.2", new Port(8_082, true))
                .withMetadata(Map.of("zone", "b"))
                .withStatus(InstanceStatus.DOWN));
        node.register("APP10", "ten");
        node.register("APP2", "two");
    }

    @Test
    void applications_in_trouble_come_first_and_a_column_sorts_them() {
        node.override(node.register("STOCK", "st-1"), InstanceStatus.DOWN);
        visit("");
        see(APPLICATIONS, "STOCK", "SHOP", "APP2", "APP10");
        see("#applications .health .state", "Unavailable", "Degraded", "Healthy", "Healthy");
        see("#applications td.notes", "0 of 1 up, 1 down", "1 down", "", "");
        see("#summary", "5 instances in 4 applications · 2 in trouble");
        see(".notices > *");

        press("Application");
        see(APPLICATIONS, "APP2", "APP10", "SHOP", "STOCK");
        press("Application");
        see(APPLICATIONS, "STOCK", "SHOP", "APP10", "APP2");
    }

    @Test
    void changes_arrive_through_the_watch() {
        visit("");
        cdp("Network.enable", Map.of());
        cdp("Network.setBlockedURLs", Map.of("urls", List.of("*/page/*", "*/applications*", "*/eureka/*")));
        try {
            node.register("NEW", "n-1");
            node.cancel(new InstanceKey("APP2", "two"));
            node.override(new InstanceKey("APP10", "ten"), InstanceStatus.DOWN);
            see(APPLICATIONS, "APP10", "SHOP", "APP2", "NEW");
        } finally {
            cdp("Network.setBlockedURLs", Map.of("urls", List.of()));
            cdp("Network.disable", Map.of());
        }
    }

    @Test
    void an_application_opens_to_its_instances_without_internal_metadata() {
        node.putJson("/api/v1/instances/SHOP/s-3", InstanceBody.of(LocalNode.instance("SHOP", "s-3")))
                .expect(204);
        node.pass(Duration.ofSeconds(12));
        node.renew(new InstanceKey("SHOP", "s-2"));
        visit("");

        press("SHOP");

        see(INSTANCES, "s-2", "s-1", "s-3");
        read("#instances td.address", "s-2.example:8082");
        see("#instances td.renewed", "0 s ago", "12 s ago", "12 s ago");
        see("#instances td.home", "steered", "steered", "steered");
        see("#instances td.protocol", "HTTP", "Nacos", "HTTP");
        see("#instances td.registeredBy", "–", "–", "127.0.0.1");
        see("#instances td.metadata", "", "city=zürich", "");
    }

    @Test
    void a_table_breaks_no_address_and_no_id_also_in_a_wide_font() {
        String host = "10.244.113.100";
        node.putJson(
                        "/api/v1/instances/WIDE/" + host + ":wide-service:8080",
                        InstanceBody.of(Instance.of(
                                        "WIDE", host + ":wide-service:8080", host, host, new Port(8_080, true))
                                .withMetadata(Map.of(
                                        "zone", "eu-central-1a", "build", "b".repeat(60), "team", "t".repeat(60)))))
                .expect(204);
        visit("#app=WIDE");
        browser.executeScript("document.body.style.font = '16px monospace'");
        see("#instances td.home", "steered");

        assertThat(strings("""
                return [...document.querySelectorAll('#instances :is(.name, .address, .zone) bdi')].map((text) => {
                  const range = document.createRange();
                  range.selectNodeContents(text);
                  return range.getClientRects().length;
                })""")).as("lines").containsExactly("1", "1", "1");
    }

    @Test
    void the_search_covers_names_addresses_and_metadata() {
        visit("");
        for (String words : List.of("s-1 SHOP", "S-1.example:8081", "[2001:db8::2]:8081", "zone=a", "Zürich")) {
            type("#search", words);
            see(INSTANCES, "s-1");
            see(APPLICATIONS, "SHOP");
            element("#search").sendKeys(Keys.ESCAPE);
            see(INSTANCES);
        }
        type("#search", "nacos");
        read("#applications", "No listed instance matches.");
        press("Clear filters");
        see(APPLICATIONS, "SHOP", "APP2", "APP10");
    }

    @Test
    void filters_select_by_status_zone_and_mode_and_the_url_keeps_them() {
        node.persist(LocalNode.instance("DB", "db-1"));
        visit("#status=SICK&sort=%ZZ&view=none");
        choose("Mode", "persistent");
        see(APPLICATIONS, "DB");
        choose("Mode", "");
        click("[data-status=DOWN]");
        see(APPLICATIONS, "SHOP");
        choose("Zone", "a");
        see(APPLICATIONS);

        browser.navigate().back();
        see(APPLICATIONS, "SHOP");
        type("#search", "shop");
        browser.navigate().refresh();
        see(INSTANCES, "s-2");
        see("[aria-pressed=true]", "1 down");
        browser.navigate().back();
        see(INSTANCES);
        eventually(() -> assertThat(element("#search").getDomProperty("value")).isEmpty());
    }

    @Test
    void a_namespace_is_chosen_in_the_header_or_by_the_path() {
        node.putJson("/ns/dev/api/v1/instances/TRIAL/t-1", InstanceBody.of(LocalNode.instance("TRIAL", "t-1")))
                .expect(204);
        visit("");
        see(APPLICATIONS, "SHOP", "APP2", "APP10");

        choose("Namespace", "dev");
        see(APPLICATIONS, "TRIAL");

        open(node.url() + "/ns/dev/#app=TRIAL&id=t-1");
        read("#verdict", "callers see it as up");
        press("Start maintenance");
        read("dialog pre", "rollcall maintenance on TRIAL t-1 --namespace dev --at " + node.url());
        clickInDialog("#last input");
        confirm();
        read("#verdict", "rollcall maintenance off TRIAL t-1 --namespace dev");
    }

    @Test
    void twenty_thousand_instances_are_shown_in_pages_and_stay_live() {
        for (int i = 0; i < 19_996; i++) {
            node.register(i < 5_000 ? "BIG" : "SMALL" + i % 9_996, "i-" + i);
        }
        visit("");
        read("#summary", "20,000 instances in 10,000 applications");
        read("#applications .pages", "1–50 of 10,000");
        assertThat(number("document.querySelectorAll('*').length")).isLessThan(2_000);
        type("#search", "i-9999");
        see(INSTANCES, "i-9999");

        browser.get(node.url() + "/#app=BIG");
        press("Next");
        read("#instances .pages", "51–100 of 5,000");
        assertThat(browser.getCurrentUrl()).endsWith("page=instances.2");
        browser.get(node.url() + "/#view=changes&kind=came&filter=small9995");
        read("#changes", "i-19991");
        browser.get(node.url() + "/#app=BIG&page=instances.2");
        read("#instances .pages", "51–100 of 5,000");
        eventually(() -> element("#instances .pages button").sendKeys(Keys.ENTER));
        see("#instances .pages [aria-disabled=true]:focus", "Previous");
        node.override(new InstanceKey("BIG", "i-4321"), InstanceStatus.DOWN);
        see("#instances tbody tr:first-child th", "i-4321");
        assertThat(number("document.querySelectorAll('*').length")).isLessThan(2_000);
    }

    @Test
    void markup_stays_text_in_every_field_of_every_view() {
        String markup = "<img src=x onerror=\"alert('run')\">";
        Instance marked = Instance.of(markup, markup, markup, markup, new Port(80, true))
                .withMetadata(Map.of(markup, markup, "zone", markup, "turned", "a\u202Eb"))
                .withLinks(new Links("javascript:alert(1)", "https://s.example/" + markup, null, null));
        node.register(marked);
        node.cancel(node.register(markup, markup + "gone"));
        String encoded = URLEncoder.encode(markup, StandardCharsets.UTF_8);
        visit("#filter=" + encoded);
        read("#gone", markup + "gone");
        read("#instances", markup + ":80", markup + "=" + markup);
        assertOnlyText();
        browser.get(node.url() + "/#view=changes&filter=" + encoded);
        read("#changes", markup + "gone");
        assertOnlyText();
        browser.get(node.url() + "/#app=" + encoded);
        read("#changes", markup + "gone");
        read("#instances td.zone", markup);
        assertOnlyText();

        click("#instances tbody th a");
        read("#metadata", markup + markup, "a\uFFFDb");
        read("#details", "javascript:alert(1)");
        see("#details a[rel='noopener noreferrer']", "https://s.example/" + markup);
        press("Start host maintenance");
        read("dialog pre", "'<img src=x onerror=\"alert('\\''run'\\'')\">'");
        read("#preview", markup);
        assertOnlyText();
        clickInDialog("#last input");
        confirm();
        read("#maintenance", markup);
        assertOnlyText();
        press("Hosts");
        read("#hosts", markup);
        assertOnlyText();
    }

    private static void assertOnlyText() {
        see("img[src=x], body script, [onerror], a[href^=javascript]");
    }

    @Test
    void only_http_addresses_become_links() {
        visit("");
        showLinks("web", "http://p.example:8080/", "https://p.example/info");
        assertThat(
                        strings(
                                "return [...document.querySelectorAll('#details a:not([href*=hosts])')].map(a => a.href + ' ' + a.rel)"))
                .containsExactly(
                        "http://p.example:8080/ noopener noreferrer", "https://p.example/info noopener noreferrer");

        List<String> others =
                List.of("javascript:alert(1)", "data:text/html,x", "//p.example/", "/info", "ftp://p.example/", "");
        for (int i = 0; i < others.size(); i++) {
            showLinks("other-" + i, others.get(i), " " + others.get(i));
            assertThat(texts("#details a:not([href*=hosts])")).as(others.get(i)).isEmpty();
        }
    }

    private void showLinks(String id, String home, String status) {
        node.register(LocalNode.instance("PAGES", id).withLinks(new Links(home, status, null, null)));
        browser.get(node.url() + "/#app=PAGES&id=" + id);
        read("#details", id + ".example");
    }

    @Test
    void the_keyboard_reaches_an_instance_and_its_actions() {
        visit("");
        key("/");
        key("s-1");
        see(INSTANCES, "s-1");
        tabTo("#instances tbody th a");
        assertThat(focused().getCssValue("outline-style")).isEqualTo("solid");
        key(Keys.ENTER);
        see("h1:focus", "s-1");
        tabTo("[aria-label='Start maintenance: s-1']");
        key(Keys.ENTER);
        see("dialog :focus", "Cancel");
        tabTo("#last input");
        key(Keys.SPACE);
        tabTo("dialog [type=submit]");
        key(Keys.ENTER);
        see(".buttons :focus", "End maintenance");
    }

    @Test
    void the_focus_follows_a_row_that_moves_and_returns_to_the_search_after_the_filters_are_cleared() {
        List.of("m-1", "m-2", "m-3", "m-4").forEach(id -> node.register("MOVING", id));
        visit("#app=MOVING");
        for (String id : List.of("m-4", "m-3")) {
            eventually(() ->
                    browser.executeScript("arguments[0].focus()", element("#instances th a[href$='" + id + "']")));
            node.override(new InstanceKey("MOVING", id), InstanceStatus.DOWN);
            see("#instances tbody tr:first-child th a:focus", id);
        }

        type("#search", "nothing");
        tabTo(".empty button");
        key(Keys.ENTER);
        see("#search:focus", "");
    }

    @Test
    void a_table_shows_the_metadata_that_the_search_matched_and_counts_the_rest() {
        node.register(LocalNode.instance("RICH", "r-1")
                .withMetadata(new TreeMap<>(Map.of("a", "1", "b", "2", "c", "3", "d", "4", "e", "5", "team", "blue"))));
        visit("#filter=team=blue");

        see("#instances .pairs > :first-child", "team=blue");
        see("#instances .pairs > a", "2 more");
    }

    private static WebElement focused() {
        return browser.switchTo().activeElement();
    }
}
