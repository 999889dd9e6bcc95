package io.rollcall.server.registry.health;

import static io.rollcall.server.registry.health.CheckRig.entry;
import static io.rollcall.server.registry.health.CheckRig.key;
import static io.rollcall.server.registry.health.CheckRig.putAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes share the checks of a hundred entries, and leave and join. */
class SharedChecksTest {
    private static final int ENTRIES = 100;

    private final CheckRig rig = new CheckRig();
    private final Map<String, CheckScheduler> nodes = new TreeMap<>();

    @BeforeEach
    void start() {
        rig.ready.addAll(Set.of("a", "b", "c"));
        for (String name : List.of("a", "b", "c")) {
            CheckScheduler checks = rig.node(name, "*: tcp interval=10s");
            putAll(checks, 0, ENTRIES);
            checks.start();
            nodes.put(name, checks);
        }
    }

    /** The nodes that dialled each target since the calls were last cleared. */
    private Map<String, Set<String>> dialled() {
        Map<String, Set<String>> dialled = new TreeMap<>();
        rig.dialer.calls.forEach(call -> dialled.computeIfAbsent(call.target().where(), where -> new TreeSet<>())
                .add(call.node()));
        return dialled;
    }

    private static Set<String> nodesOf(Map<String, Set<String>> dialled, String where) {
        return dialled.getOrDefault(where, Set.of());
    }

    private String dialledBy(int number) {
        return nodesOf(dialled(), entry(number).ipAddr() + ":5432").iterator().next();
    }

    private CheckState state(String node, int number) {
        return Optional.ofNullable(nodes.get(node))
                .flatMap(checks -> checks.state(key(number)))
                .orElseThrow();
    }

    @Test
    void exactly_one_node_checks_each_entry_and_all_nodes_know_which() {
        rig.passSeconds(120);

        assertThat(dialled())
                .hasSize(ENTRIES)
                .allSatisfy((where, diallers) -> assertThat(diallers).hasSize(1));
        assertThat(rig.notes.published).hasSize(ENTRIES);
        for (int i = 0; i < ENTRIES; i++) {
            String diallers = dialledBy(i);
            for (String name : nodes.keySet()) {
                assertThat(state(name, i).node()).isEqualTo(diallers);
                assertThat(state(name, i).standing())
                        .isEqualTo(name.equals(diallers) ? CheckState.Standing.CHECKED : CheckState.Standing.ELSEWHERE);
            }
        }
    }

    @Test
    void entries_of_a_leaving_node_are_taken_over_within_an_interval_without_a_new_health_status() {
        int ill = 7;
        rig.dialer.unhealthy(entry(ill).ipAddr() + ":5432");
        rig.passSeconds(60);
        String left = dialledBy(ill);
        Map<String, Set<String>> before = dialled();
        rig.dialer.calls.clear();
        rig.notes.published.clear();

        rig.ready.remove(left);
        rig.passSeconds(13);

        assertThat(dialled()).hasSizeGreaterThan(80);
        dialled().forEach((where, diallers) -> {
            assertThat(diallers).hasSize(1).doesNotContain(left);
            if (!nodesOf(before, where).contains(left)) {
                assertThat(diallers).as("%s had no reason to move", where).isEqualTo(nodesOf(before, where));
            }
        });
        before.forEach((where, diallers) -> {
            if (diallers.contains(left)) {
                assertThat(dialled()).containsKey(where);
            }
        });
        rig.passSeconds(60);
        assertThat(rig.notes.published).isEmpty();
        assertThat(rig.notes.get(key(ill))).isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void a_new_responsible_node_changes_a_health_status_only_after_enough_results_of_its_own() {
        rig.passSeconds(60);
        int number = 3;
        String where = entry(number).ipAddr() + ":5432";
        String left = dialledBy(number);
        rig.dialer.unhealthy(where);
        rig.ready.remove(left);
        rig.dialer.calls.clear();
        rig.notes.published.clear();
        while (rig.notes.published.isEmpty()) {
            rig.passSeconds(1);
            assertThat(rig.dialer.calls).hasSizeLessThan(10 * ENTRIES);
        }

        assertThat(rig.notes.published).containsExactly("db-3 DOWN");
        assertThat(rig.dialer.to(where)).hasSize(3);
    }

    @Test
    void a_result_is_dropped_after_the_entry_moved_to_another_node() {
        rig.passSeconds(60);
        int number = 3;
        String where = entry(number).ipAddr() + ":5432";
        String left = dialledBy(number);
        rig.dialer.unhealthy(where);
        // Two bad results; the third dial is running when the node stops being ready.
        rig.dialer.calls.clear();
        while (rig.dialer.to(where).size() < 2) {
            rig.pass(Duration.ofMillis(100));
        }
        rig.dialer.silence(where);
        while (rig.dialer.to(where).size() < 3) {
            rig.pass(Duration.ofMillis(100));
        }
        rig.notes.published.clear();
        rig.ready.remove(left);
        rig.dialer.completeOldest(CheckResult.bad("late"));
        rig.pass(Duration.ofMillis(1));

        assertThat(rig.notes.published).isEmpty();
    }

    @Test
    void a_node_that_is_not_ready_checks_nothing() {
        rig.passSeconds(30);
        rig.ready.clear();
        rig.passSeconds(2);
        rig.dialer.calls.clear();
        rig.passSeconds(60);

        assertThat(rig.dialer.calls).isEmpty();
        assertThat(state("a", 1).node()).isNull();
        assertThat(state("a", 1).says()).isEqualTo("no node is ready");

        rig.ready.add("b");
        rig.passSeconds(12);
        assertThat(dialled())
                .hasSize(ENTRIES)
                .allSatisfy((where, diallers) -> assertThat(diallers).containsExactly("b"));
    }

    @Test
    void a_wrong_health_status_from_another_node_is_corrected() {
        rig.passSeconds(60);
        rig.notes.published.clear();
        rig.notes.set(key(5), InstanceStatus.DOWN);
        rig.passSeconds(34);

        assertThat(rig.notes.published).containsExactly("db-5 UP");
    }
}
