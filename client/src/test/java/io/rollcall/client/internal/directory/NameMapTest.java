package io.rollcall.client.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameMapTest {
    private static Map<String, Integer> unshared(NameMap<Integer> map, NameMap<Integer> other) {
        Map<String, Integer> found = new HashMap<>();
        map.forEachUnshared(other, found::put);
        return found;
    }

    @Test
    void it_equals_a_sorted_map_and_shares_no_changed_entry() {
        SplittableRandom random = new SplittableRandom(1);
        Map<String, Integer> expected = new TreeMap<>();
        NameMap<Integer> map = new NameMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int step = 1; step < 300; step++) {
            Map<String, Integer> changed = new HashMap<>();
            int value = random.nextBoolean() ? step : 0;
            int first = random.nextInt(1_000, 1_400);
            IntStream.range(first, first + random.nextInt(200)).forEach(i -> changed.put("n" + i, value));
            NameMap<Integer> before = map;

            map = before.with(changed, each -> each == 0);

            expected.putAll(changed);
            expected.values().removeIf(each -> each == 0);
            assertThat(map.names().equals(expected.keySet())).isTrue();
            Map<String, Integer> earlier = unshared(before, map);
            Map<String, Integer> later = unshared(map, before);
            for (String name : changed.keySet()) {
                assertThat(map.getOrDefault("N" + name.substring(1), 0)).isEqualTo(value);
                assertThat(later.getOrDefault(name, 0)).isEqualTo(value);
                assertThat(earlier.getOrDefault(name, 0)).isEqualTo(before.getOrDefault(name, 0));
            }
        }
    }

    @Test
    void a_change_replaces_one_page() {
        Map<String, Integer> all = new HashMap<>();
        IntStream.range(0, 5_000).forEach(i -> all.put("n" + i, i));
        NameMap<Integer> before = new NameMap<Integer>(String.CASE_INSENSITIVE_ORDER).with(all, each -> false);

        assertThat(unshared(before.with(Map.of("n27", 0), each -> false), before))
                .containsEntry("n27", 0)
                .hasSizeLessThanOrEqualTo(64);
    }
}
