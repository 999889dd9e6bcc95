package io.rollcall.server.registry;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.registry.persistent.EntryValues;
import io.rollcall.server.registry.persistent.StoredEntry;
import io.rollcall.server.registry.routing.Backends;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredEntryTest {
    private static final Instance DB = Backends.at("DB", "db-1", "10.0.0.1", 80).withMetadata(Map.of("version", "1"));

    /** Each state that a report, two overrides and a further report lead to, with and without values. */
    private static List<InstanceState> states() {
        Set<StatusState> statuses = new LinkedHashSet<>();
        for (InstanceStatus reported : InstanceStatus.values()) {
            statuses.add(StatusState.of(reported));
            for (InstanceStatus override : List.of(UP, DOWN, OUT_OF_SERVICE)) {
                StatusState overridden = StatusState.of(reported).overridden(override);
                Collections.addAll(
                        statuses,
                        overridden,
                        overridden.overridden(OUT_OF_SERVICE),
                        new StatusState(reported, reported, override));
            }
        }
        List<OperatorValue> values = new ValueEdit(Map.of("rollcall.weight", "0", "version", "\"2\""), Set.of(), true)
                .applyTo(List.of(), "", 7);
        Stream<InstanceState> combinations = statuses.stream()
                .flatMap(status ->
                        Stream.of(new InstanceState(DB, status, List.of()), new InstanceState(DB, status, values)));
        return Stream.concat(combinations, Stream.of(drainedWithReplacedWeightZero()))
                .toList();
    }

    /** It reports OUT_OF_SERVICE, but would be UP without its drain. */
    private static InstanceState drainedWithReplacedWeightZero() {
        return new InstanceState(
                DB.withMoreMetadata(Map.of("nacos.weight", "0")),
                StatusState.of(OUT_OF_SERVICE).overridden(OUT_OF_SERVICE),
                new ValueEdit(Map.of("rollcall.weight", "5"), Set.of(), false).applyTo(List.of(), "", 7));
    }

    private static boolean isUp(StoredEntry entry) {
        InstanceState state = entry.state();
        return StatusRules.shown(
                        EncodedInstance.of(state.shown()), state.status().override(), null)
                == UP;
    }

    @Test
    void the_log_keeps_each_state_whole() {
        assertThat(states())
                .allSatisfy(state -> assertThat(StoredEntry.of(state).state()).isEqualTo(state));
    }

    @Test
    void a_new_entry_is_up_after_each_command_or_after_none() {
        assertThat(states())
                .map(state -> StoredEntry.of(state))
                .allSatisfy(entry ->
                        assertThat(entry.stepsFrom(null)).endsWith(entry).allMatch(step -> isUp(step) == isUp(entry)));
    }

    @Test
    void a_crash_between_the_commands_of_a_new_entry_keeps_its_drain_and_values() {
        assertThat(states())
                .filteredOn(state -> state.status().override() == OUT_OF_SERVICE)
                .isNotEmpty()
                .allSatisfy(drained -> assertThat(StoredEntry.of(drained).stepsFrom(null))
                        .map(StoredEntry::state)
                        .allSatisfy(left -> {
                            assertThat(left.status().override()).isEqualTo(OUT_OF_SERVICE);
                            assertThat(left.values()).isEqualTo(drained.values());
                            assertThat(left.registered()).isEqualTo(drained.registered());
                        }));
    }

    @Test
    void the_weight_and_the_override_of_an_earlier_release_stay_in_force() {
        InstanceState weighted = new StoredEntry(
                        DB.withStatus(OUT_OF_SERVICE).withMoreMetadata(Map.of("rollcall.weight", "0")), null)
                .state();

        assertThat(weighted.registered()).isEqualTo(DB);
        assertThat(weighted.shown().status()).isEqualTo(OUT_OF_SERVICE);
        assertThat(isUp(new StoredEntry(DB.withStatus(DOWN), UP))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[1]", "{\"version\":", "{\"rollcall.check\":{\"registered\":\"http\"}}"})
    void a_foreign_mark_names_no_values(String mark) {
        Instance checked = DB.withMoreMetadata(Map.of("rollcall.check", "tcp"));

        assertThat(new StoredEntry(checked.withMoreMetadata(Map.of(EntryValues.MARK, mark)), null).state())
                .isEqualTo(InstanceState.of(checked));
    }
}
