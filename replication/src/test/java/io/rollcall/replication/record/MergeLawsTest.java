package io.rollcall.replication.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.testkit.random.Repetitions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Merging the same records gives the same table in any order and with any repetitions. */
class MergeLawsTest {
    static long[] seeds() {
        return Repetitions.seeds(40);
    }

    private static RecordTable merged(List<RegistryRecord> records) {
        RecordTable table = new RecordTable(new NodeId("reader", 1));
        records.forEach(table::merge);
        return table;
    }

    /** Returns the full content of a table: by key and by stream. */
    private static Map<String, @Nullable Object> content(RecordTable table) {
        Map<String, @Nullable Object> content = new LinkedHashMap<>();
        for (InstanceKey key : RecordGenerator.KEYS) {
            content.put("instance " + key, table.instance(key));
            content.put("override " + key, table.override(key));
        }
        content.put("streams", stored(table));
        return content;
    }

    private static List<RegistryRecord> stored(RecordTable table) {
        assertThat(table.isBelowFloor(Vector.EMPTY)).as("nothing was collected").isFalse();
        return table.since(Vector.EMPTY, Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void merging_is_commutative(long seed) {
        RecordGenerator generator = new RecordGenerator(seed);
        List<RegistryRecord> records = generator.records(12);
        assertThat(content(merged(generator.shuffled(records)))).isEqualTo(content(merged(records)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void merging_is_idempotent(long seed) {
        RecordGenerator generator = new RecordGenerator(seed);
        List<RegistryRecord> records = generator.records(12);
        List<RegistryRecord> twice = new ArrayList<>(records);
        twice.addAll(records);
        RecordTable table = merged(generator.shuffled(twice));
        Map<String, @Nullable Object> before = content(table);
        assertThat(before).isEqualTo(content(merged(records)));
        for (RegistryRecord again : records) {
            assertThat(table.merge(again)).isFalse();
        }
        assertThat(content(table)).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void merging_is_associative(long seed) {
        RecordGenerator generator = new RecordGenerator(seed);
        RecordTable first = merged(generator.records(8));
        RecordTable second = merged(generator.records(8));
        RecordTable third = merged(generator.records(8));
        RecordTable left = merged(stored(merged(stored(first), stored(second))), stored(third));
        RecordTable right = merged(stored(first), stored(merged(stored(second), stored(third))));
        assertThat(content(left)).isEqualTo(content(right));
    }

    private static RecordTable merged(List<RegistryRecord> first, List<RegistryRecord> second) {
        RecordTable table = merged(first);
        second.forEach(table::merge);
        return table;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_streams_contain_exactly_the_stored_records(long seed) {
        RecordGenerator generator = new RecordGenerator(seed);
        RecordTable table = merged(generator.records(30));
        List<RegistryRecord> stored = new ArrayList<>();
        for (InstanceKey key : RecordGenerator.KEYS) {
            InstanceRecord instance = table.instance(key);
            if (instance != null) {
                stored.add(instance);
            }
            OverrideRecord override = table.override(key);
            if (override != null) {
                stored.add(override);
            }
        }
        assertThat(stored(table)).containsExactlyInAnyOrderElementsOf(stored);
        List<InstanceRecord> live = table.allLive().toList();
        assertThat(live).allMatch(InstanceRecord::isLive);
        assertThat(live)
                .containsExactlyInAnyOrderElementsOf(stored.stream()
                        .filter(record -> record.isLive() && record instanceof InstanceRecord)
                        .map(InstanceRecord.class::cast)
                        .toList());
    }
}
