package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.measurement.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Compares the table in docs/monitoring.md with the metrics. After a change of the metrics, generate the table again with
 * {@code mvn test -pl server -am -Dtest=MetricsTableTest
 * -Drollcall.write.docs=true}.
 */
class MetricsTableTest {
    private static final Path PAGE = Path.of("..", "docs", "monitoring.md");

    private static final String HEAD = """
            | Metric | Type | Labels | Meaning |
            |---|---|---|---|
            """;

    private static String table() {
        StringBuilder table = new StringBuilder(HEAD);
        try (LocalNode node = LocalNode.withEveryFeature()) {
            AllMetrics.of(node).stream()
                    .filter(metric -> !isStandard(metric))
                    .forEach(metric -> table.append(row(metric)));
        }
        return table.toString();
    }

    /** The page names these only by their prefixes. */
    private static boolean isStandard(Metric metric) {
        return metric.name().matches("(jvm|process|system)_.*");
    }

    private static String row(Metric metric) {
        String labels = metric.labels().isEmpty() ? "" : "`" + String.join("`, `", metric.labels()) + "`";
        return "| `" + metric.name() + "` | " + metric.type().name().toLowerCase(Locale.ROOT) + " | " + labels + " | "
                + metric.meaning() + " |\n";
    }

    @Test
    void the_table_lists_each_of_our_own_metrics_with_its_labels() throws IOException {
        String page = Files.readString(PAGE);
        if (Boolean.getBoolean("rollcall.write.docs")) {
            int start = page.indexOf(HEAD);
            int end = page.indexOf("\n\n", start) + 1;
            page = page.substring(0, start) + table() + page.substring(end);
            Files.writeString(PAGE, page);
        }

        assertThat(page).contains(table() + "\n");
    }

    @Test
    void the_standard_metrics_keep_their_names() {
        try (LocalNode node = new LocalNode()) {
            assertThat(AllMetrics.of(node))
                    .filteredOn(MetricsTableTest::isStandard)
                    .extracting(Metric::name)
                    .containsExactlyInAnyOrder(
                            "jvm_buffer_pool_used_bytes",
                            "jvm_gc_collection_seconds",
                            "jvm_threads_current",
                            "process_cpu_seconds_total",
                            "process_open_fds",
                            "process_max_fds",
                            "jvm_buffer_count_buffers",
                            "jvm_buffer_memory_used_bytes",
                            "jvm_buffer_total_capacity_bytes",
                            "jvm_classes_loaded_classes",
                            "jvm_classes_loaded_count_classes_total",
                            "jvm_classes_unloaded_classes_total",
                            "jvm_memory_committed_bytes",
                            "jvm_memory_max_bytes",
                            "jvm_memory_used_after_last_gc_bytes",
                            "jvm_memory_used_bytes",
                            "jvm_threads_daemon_threads",
                            "jvm_threads_live_threads",
                            "jvm_threads_peak_threads",
                            "jvm_threads_started_threads_total",
                            "jvm_threads_states_threads",
                            "process_cpu_usage",
                            "process_files_max_files",
                            "process_files_open_files",
                            "process_start_time_seconds",
                            "process_uptime_seconds",
                            "system_cpu_usage",
                            "system_load_average_1m");
        }
    }
}
