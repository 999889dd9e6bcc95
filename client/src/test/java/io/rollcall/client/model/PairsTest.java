package io.rollcall.client.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 32, 33})
    void a_copy_equals_its_source_in_order_and_never_changes(int size) {
        Map<String, String> source = new LinkedHashMap<>();
        for (int i = size; i > 0; i--) {
            source.put("key" + i, "value" + i);
        }

        Map<String, String> copy = Pairs.copyOf(source);

        assertThat(copy).isEqualTo(source).hasSameHashCodeAs(source).hasToString(source.toString());
        assertThat(source).isEqualTo(copy);
        assertThat(source.keySet()).allMatch(copy::containsKey);
        assertThat(copy.get("value1")).isNull();
        assertThat(copy.containsKey("value1")).isFalse();
        assertThatThrownBy(copy::clear).isInstanceOf(UnsupportedOperationException.class);
        source.replaceAll((key, value) -> "changed");
        assertThat(copy).doesNotContainValue("changed");
    }
}
