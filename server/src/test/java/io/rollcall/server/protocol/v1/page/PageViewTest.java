package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.JsonText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the document that the page reads, for small and large registries. */
class PageViewTest {
    private static final int MOST_OF_WHOLE = 200;
    private static final int MOST_OF_ONE_APPLICATION = 200;
    private static final int MOST_FOUND = 100;

    @AutoClose
    private final LocalNode node = new LocalNode();

    private JsonNode read(String query) {
        return node.get("/page.json" + query).expect(200).json();
    }

    private JsonNode find(String words) {
        return read("?filter=" + URLEncoder.encode(words, StandardCharsets.UTF_8));
    }

    private static List<String> applications(JsonNode answer) {
        return answer.path("applications").findValuesAsText("name");
    }

    private static List<String> ids(JsonNode answer) {
        List<String> ids = new ArrayList<>();
        answer.path("applications")
                .forEach(application -> ids.addAll(application.path("instances").findValuesAsText("id")));
        return ids;
    }

    /** Registers more instances than the page receives whole. */
    private void makeLarge() {
        for (int i = 0; i <= MOST_OF_WHOLE; i++) {
            node.register("FILLER", "f" + i);
        }
    }

    @Test
    void applications_and_instances_are_in_natural_order() {
        for (int number : new int[] {10, 2, 1}) {
            node.register("APP" + number, "only");
            node.register("SHOP", "shop-" + number);
        }

        JsonNode answer = read("");

        assertThat(applications(answer)).containsExactly("APP1", "APP2", "APP10", "SHOP");
        assertThat(ids(answer)).containsExactly("only", "only", "only", "shop-1", "shop-2", "shop-10");
    }

    @Test
    void a_small_registry_is_sent_completely_with_any_filter() {
        node.register("SHOP", "s-1");

        JsonNode answer = find("nothing like it");

        assertThat(answer.path("whole").asBoolean()).isTrue();
        assertThat(ids(answer)).containsExactly("s-1");
    }

    @Test
    void a_large_registry_is_sent_without_rows_until_an_application_is_opened() {
        makeLarge();
        node.register("SHOP", "s-1");

        JsonNode answer = read("");

        assertThat(answer.path("whole").asBoolean()).isFalse();
        assertThat(applications(answer)).containsExactly("FILLER", "SHOP");
        assertThat(answer.at("/applications/0/statuses/UP").asInt()).isEqualTo(MOST_OF_WHOLE + 1);
        assertThat(ids(answer)).isEmpty();
        assertThat(ids(read("?application=SHOP"))).containsExactly("s-1");
        assertThat(ids(read("?application=FILLER"))).hasSize(MOST_OF_ONE_APPLICATION);
        assertThat(applications(read("?application=NONE"))).isEmpty();
    }

    @Test
    void a_page_with_a_complete_registry_keeps_getting_it_while_the_registry_grows_slightly() {
        makeLarge();

        assertThat(read("?whole=true").path("whole").asBoolean()).isTrue();
        assertThat(read("?whole=false").path("whole").asBoolean()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop", "S-1", "s-1 SHOP", "s-1.example", "10.9.8.7", "8081", ":8443", "S-1.EXAMPLE:8081",
                        "10.9.8.7:8443",
                "zone", "zone=a", "Zürich", "ZÜRICH", "say \"hi\"", "a\\b", "c/d", "=<b>", "日本"
            })
    void the_search_covers_names_addresses_ports_and_metadata(String words) {
        makeLarge();
        node.register(Instance.of("SHOP", "s-1", "s-1.example", "10.9.8.7", new Port(8_081, true))
                .withSecurePort(new Port(8_443, true))
                .withMetadata(Map.of(
                        "zone",
                        "a",
                        "city",
                        "zürich",
                        "quote",
                        "say \"hi\"",
                        "path",
                        "a\\b c/d",
                        "html",
                        "<b>",
                        "国",
                        "日本")));

        assertThat(ids(find(words))).contains("s-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"instanceId", "MyOwn", "s-1 other", "443", "zone=b", "ashop", "1\n10"})
    void other_texts_do_not_match(String words) {
        makeLarge();
        node.register(Instance.of("SHOP", "s-1", "s-1.example", "10.9.8.7", new Port(8_081, true))
                .withMetadata(Map.of("zone", "a")));

        assertThat(ids(find(words))).doesNotContain("s-1");
    }

    @Test
    void a_search_counts_the_statuses_of_all_matches_and_sends_the_first_ones_with_a_wanted_status() {
        makeLarge();
        node.register("SHOP", "s-1");
        node.register(LocalNode.instance("SHOP", "s-2").withStatus(InstanceStatus.DOWN));

        JsonNode answer = read("?filter=shop&status=DOWN");

        assertThat(ids(answer)).containsExactly("s-2");
        assertThat(answer.path("statuses")).isEqualTo(JsonText.read("{\"UP\":1,\"DOWN\":1}"));
        assertThat(answer.path("registered").asInt()).isEqualTo(MOST_OF_WHOLE + 3);
        assertThat(answer.path("matching").asInt()).isOne();
        assertThat(ids(read("?status=DOWN&status=UP"))).hasSize(MOST_FOUND);
    }

    @Test
    void a_search_finds_an_ipv6_address_with_its_port_as_the_page_shows_it() {
        makeLarge();
        node.register(Instance.of("SIX", "one", "six", "2001:db8::2", new Port(8080, true)));

        assertThat(ids(find("[2001:db8::2]:8080"))).containsExactly("one");
    }

    @Test
    void an_instance_has_its_home_and_status_page() {
        node.register(LocalNode.instance("SHOP", "s-1")
                .withLinks(new Links("http://s-1.example/", "http://s-1.example/info", null, null)));

        JsonNode instance = read("").at("/applications/0/instances/0");

        assertThat(instance.path("homePageUrl").asText()).isEqualTo("http://s-1.example/");
        assertThat(instance.path("statusPageUrl").asText()).isEqualTo("http://s-1.example/info");
    }

    @ParameterizedTest
    @CsvSource({"status=SICK,status must be one of", "filter=LONG,filter has more than 200 characters"})
    void bad_input_is_answered_400_with_the_reason(String query, String reason) {
        node.get("/page.json?" + query.replace("LONG", "x".repeat(201))).expectProblem(400, reason);
    }

    @Test
    void a_node_that_is_not_synchronized_answers_503() {
        node.state.mayBeRead(false);

        node.get("/page.json").expect(503);
        assertThat(node.get("/page.json").header("Retry-After")).isNotEmpty();
        node.get("/").expect(200);
    }
}
