package io.rollcall.benchmarks.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallGraphTest {
    private final CallGraph graph = ClientsSettings.read().watched();
    private final List<Set<String>> called =
            IntStream.range(0, 200).mapToObj(graph::calledBy).map(Set::copyOf).toList();

    @Test
    void each_client_calls_another_ten_applications() {
        assertThat(called).doesNotHaveDuplicates().allMatch(names -> names.size() == 10);
    }

    @Test
    void the_changes_after_a_kill_reach_each_client_once() {
        List<String> changed = graph.oneForEachClient().map(Instance::app).toList();

        assertThat(called)
                .allMatch(names -> changed.stream().filter(names::contains).count() == 1);
    }

    @Test
    void the_settings_refuse_a_fleet_without_ten_equal_parts() {
        assertThatThrownBy(() -> ClientsSettings.read("--applications", "15")).hasMessageContaining("multiple of 10");
        assertThatThrownBy(() -> ClientsSettings.read("--instances", "500")).hasMessageContaining("multiples of 1000");
    }
}
