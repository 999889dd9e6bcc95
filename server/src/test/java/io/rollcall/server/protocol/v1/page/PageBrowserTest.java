package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.v1.ClusterReports;
import io.rollcall.server.protocol.v1.SilentPeer;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** Tests the page in a real browser, on a node that the test controls. {@code mvn -Pbrowser}. */
class PageBrowserTest extends HeadlessBrowserTest {
    @BeforeEach
    void fill() {
        node.register("ORDERS", "o-1");
        node.register("ORDERS", "o-2");
        node.register("STOCK", "s-1");
    }

    @Test
    void every_instance_has_a_row_with_its_status_under_its_application() {
        look();

        assertThat(texts("tr.application .name")).containsExactly("ORDERS", "STOCK");
        assertThat(texts("tr.instance th")).containsExactly("o-1", "o-2", "s-1");
        assertThat(texts("tr.instance .status")).containsOnly("UP");
        assertThat(texts("#protection section")).isEmpty();
        assertThat(browser.findElement(By.id("unreachable")).isDisplayed()).isFalse();
    }

    @Test
    void a_change_appears_within_three_seconds() {
        look();

        node.register("NEW", "n-1");
        await(() -> texts("tr.instance th").contains("n-1"));
        node.override(LocalNode.instance("STOCK", "s-1").key(), InstanceStatus.OUT_OF_SERVICE);
        await(() -> texts("tr.instance .status").contains("OUT_OF_SERVICE"));
        node.cancel(LocalNode.instance("ORDERS", "o-1").key());
        await(() -> !texts("tr.instance th").contains("o-1"));
    }

    @Test
    void names_with_html_are_shown_as_text() {
        String hostile = "<img src=x onerror=\"document.title='run'\">";
        String script = "<script>document.title='run'</script>";
        node.register(LocalNode.instance(hostile, hostile).withMetadata(Map.of(script, hostile)));

        look();

        assertThat(texts("tr.instance th")).contains(hostile);
        assertThat(browser.findElements(By.cssSelector("table img, table script")))
                .isEmpty();
        assertThat(browser.getTitle()).isEqualTo("rollcall · Rollcall");
    }

    @Test
    void an_application_with_any_name_can_be_opened() {
        node.register("BACK\\SLASH %41?", "b-1");

        look();

        assertThat(texts("tr.application .name")).contains("BACK\\SLASH %41?", "ORDERS");
        assertThat(texts("tr.instance th")).contains("o-1", "b-1");
    }

    @Test
    void instances_held_by_self_preservation_are_shown_with_reason_and_time() {
        look();
        node.holdTen();

        await(() -> texts("#protection section").size() == 1);
        assertThat(text("#protection h2")).startsWith("Self-preservation holds 13 instances");
        assertThat(text("#protection p")).contains("13 of 13 leases");
        assertThat(texts("tr.instance .mark:not([hidden])")).contains("held");
    }

    @Test
    void a_silent_node_is_named_with_its_instances() {
        look();
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a-1");

        await(() ->
                texts("#protection h2").stream().anyMatch(title -> title.startsWith("Node silent has been silent")));
        assertThat(texts("#protection li")).contains("AWAY / a-1");
    }

    @Test
    void an_instance_of_another_node_is_not_shown_as_just_renewed() {
        look();
        SilentPeer.fallSilent(node, Duration.ZERO, "a-1");

        await(() -> texts("td.renewed").equals(List.of("at silent", "2 s ago", "2 s ago", "2 s ago")));
        assertThat(text("td.left")).isEqualTo("≤ 89 s");

        node.pass(Duration.ofSeconds(18));
        await(() -> text("td.renewed").equals("at silent, silent for 20 s"));
    }

    @Test
    void only_the_page_of_a_demo_says_that_it_is_a_demo() {
        look();
        assertThat(browser.findElement(By.id("demo")).isDisplayed()).isFalse();

        System.setProperty(PageResource.DEMO, "true");
        try {
            await(() -> browser.findElement(By.id("demo")).isDisplayed());
            assertThat(text("#demo")).startsWith("This is a demo.");
        } finally {
            System.clearProperty(PageResource.DEMO);
        }
    }

    @Test
    void the_page_of_a_cluster_shows_missing_links_and_the_configuration_to_check() {
        look();
        assertThat(browser.findElement(By.id("cluster")).isDisplayed()).isFalse();

        node.cluster = ClusterReports.whole();
        await(() -> texts("#nodes .name").equals(List.of("a", "b", "c")));
        assertThat(texts("#nodes .status")).containsExactly("THIS NODE", "UP", "UP");
        assertThat(text("#mesh")).isEqualTo("This node and 2 others reach each other.");
        assertThat(texts("#missing li")).isEmpty();

        node.cluster = ClusterReports.broken();
        await(() -> texts("#nodes .name").equals(List.of("a", "b", "c", "http://d:1")));
        assertThat(texts("#nodes .status")).containsExactly("THIS NODE", "DOWN", "ONE WAY", "NEW");
        assertThat(texts("#missing li")).hasSize(4).anyMatch(line -> line.contains("key peers of node c"));
        assertThat(text("#mesh")).contains("Not ready: nobody was heard of for 10 s.");

        node.cluster = ClusterReport.alone(new NodeId("a", 1));
        await(() -> !browser.findElement(By.id("cluster")).isDisplayed());
    }

    @Test
    void when_the_node_does_not_answer_the_page_says_so_and_keeps_the_last_state() {
        look();
        node.close();

        Eventually.until(() -> browser.findElement(By.id("unreachable")).isDisplayed());
        assertThat(text("#connection")).isEqualTo("not reachable");
        assertThat(texts("tr.instance th")).contains("o-1");
        browser.findElement(By.id("filter")).sendKeys("s-1");
        assertThat(texts("tr.instance th")).containsExactly("s-1");
    }

    @Test
    void the_page_shows_that_a_node_is_not_ready_and_why() {
        look();
        node.state.mayBeRead(false);
        Eventually.until(() -> text("#connection").equals("not ready"));

        assertThat(text("#unreachable")).contains("This node is not ready").doesNotContain("503");

        node.state.mayBeRead(true);
        Eventually.until(() -> text("#connection").equals("live"));
    }
}
