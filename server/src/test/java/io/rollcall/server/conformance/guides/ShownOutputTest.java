package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ShownOutputTest {
    @Test
    void a_number_and_the_plural_after_it_may_differ_but_no_other_word() {
        ShownOutput shown = new ShownOutput("b  3 instances  now\nc  1 instance.");

        shown.assertIsIn("b 1 instance now\nc 2 instances.");
        assertThatThrownBy(() -> shown.assertIsIn("b 1 instance nows\nc 2 instances."))
                .hasMessageContaining("has the line: b");
        assertThatThrownBy(() -> shown.assertIsIn("b 1 instance now\nc 2 nodes."))
                .hasMessageContaining("has the line: c");
    }
}
