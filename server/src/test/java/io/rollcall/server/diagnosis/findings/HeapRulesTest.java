package io.rollcall.server.diagnosis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.memory.Share;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HeapRulesTest {
    private static List<Finding> check(String cluster) {
        return NodeReports.of(cluster.replaceFirst("[{]", "{'ready':true,"), "{}")
                .findings();
    }

    private static List<Finding> check(int liveMib, int maxMib) {
        return check("{\"node\":\"a\",\"heap\":{\"liveBytes\":%d,\"maxBytes\":%d}}"
                .formatted((long) liveMib << 20, (long) maxMib << 20));
    }

    @Test
    void a_heap_that_stays_full_is_found_with_a_larger_one() {
        assertThat(check(450, 512))
                .containsExactly(Finding.problem(
                        "The heap of node a stays full after garbage collections: 450 of 512 MiB.",
                        "ROLLCALL_JAVA_OPTS=-Xmx1024m   (node a; or lower its cache-mib)"));
    }

    private static List<Finding> budget(String share, int usedMib) {
        return check(
                "{\"node\":\"a\",\"heap\":{\"maxBytes\":%d,\"shares\":{\"%s\":{\"usedBytes\":%d,\"capacityBytes\":%d}}}}"
                        .formatted(256 << 20, share, usedMib << 20, 100 << 20));
    }

    @Test
    void a_budget_is_found_before_it_is_used_up() {
        assertThat(budget("registry", 79))
                .contains(Finding.ok("Node a uses 79 of the 100 MiB that its heap budget has for instances."));
        assertThat(budget("connections", 81))
                .contains(Finding.problem(
                        "Node a uses 81 of the 100 MiB that its heap budget has for connections. Beyond that, it rejects new ones.",
                        "ROLLCALL_JAVA_OPTS=-Xmx512m   (node a)"));
    }

    @Test
    void a_heap_before_its_first_measurement_is_not_shown_as_empty() {
        assertThat(check(0, 512))
                .containsExactly(Finding.ok("Node a has a heap of 512 MiB, and has not measured its use yet."));
    }

    @Test
    void a_heap_with_room_is_shown_and_one_of_an_earlier_release_is_left_out() {
        assertThat(check(100, 512))
                .containsExactly(Finding.ok("The heap of node a has room: 100 of 512 MiB are in use."));
        assertThat(check("{\"node\":\"a\"}")).isEmpty();
    }

    @Test
    void the_alerts_have_the_thresholds_of_the_rules() throws IOException {
        Map<String, String> alerts = new HashMap<>();
        for (JsonNode alert : new YAMLMapper()
                .readTree(Files.readString(Path.of("deploy", "prometheus-rules.yml")))
                .at("/groups/0/rules")) {
            alerts.put(alert.path("alert").asText(), alert.path("expr").asText());
        }
        String shares = HeapRules.LASTING_SHARES.stream().map(Share::label).collect(Collectors.joining("|"));

        assertThat(alerts.get("RollcallRemoteNearlyTooLarge")).endsWith("> " + HeapRules.NEARLY_USED_UP);
        assertThat(alerts.get("RollcallHeapNearlyFull")).endsWith("> " + HeapRules.FULL_HEAP);
        assertThat(alerts.get("RollcallHeapBudgetNearlyUsedUp"))
                .contains("share=~\"" + shares + "\"}")
                .endsWith("> " + HeapRules.NEARLY_USED_UP);
    }

    @Test
    void each_remote_is_found_before_it_outgrows_its_part_of_the_heap() {
        String remote = "{'name':'%s','usedBytes':%d,'capacityBytes':" + (100 << 20) + "}";

        List<Finding> found = check("{'node':'a','heap':{'maxBytes':%d},'remotes':[%s,%s,{'name':'earlier'}]}"
                .formatted(512 << 20, remote.formatted("west", 81 << 20), remote.formatted("north", 79 << 20)));

        assertThat(found).filteredOn(Finding::isProblem).singleElement().satisfies(finding -> {
            assertThat(finding.what()).contains("81 of the 100 MiB", "remote west");
            assertThat(finding.change()).contains("-Xmx1024m");
        });
    }
}
