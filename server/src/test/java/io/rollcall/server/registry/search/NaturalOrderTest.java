package io.rollcall.server.registry.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NaturalOrderTest {
    private static final List<String> IN_ORDER = List.of(
            "",
            "9",
            "10",
            "10.0.0.9:80",
            "10.0.0.10:80",
            "APP",
            "APP02",
            "APP2",
            "app2",
            "APP2-1",
            "APP10",
            "APP99999999999999999999",
            "APP100000000000000000000",
            "orders-2.example",
            "orders-10.example",
            "é1");

    @Test
    void numbers_count_by_value_and_letter_case_counts_last() {
        List<String> shuffled = new ArrayList<>(IN_ORDER);
        Collections.shuffle(shuffled, new Random(7));

        shuffled.sort(NaturalOrder.OF_NAMES);

        assertThat(shuffled).containsExactlyElementsOf(IN_ORDER);
    }

    @Test
    void only_equal_names_are_in_the_same_place() {
        for (String left : IN_ORDER) {
            for (String right : IN_ORDER) {
                assertThat(NaturalOrder.OF_NAMES.compare(left, right) == 0)
                        .as("%s and %s", left, right)
                        .isEqualTo(left.equals(right));
            }
        }
    }
}
