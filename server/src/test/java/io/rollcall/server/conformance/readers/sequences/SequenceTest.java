package io.rollcall.server.conformance.readers.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SequenceTest {
    @Test
    void shrinking_keeps_only_the_steps_and_arguments_that_the_failure_needs() {
        Sequence sequence = Sequence.parse(
                "3 dev; register 2 persistent at=b; drain 2; wait seconds=5; set 2 weight=0 owner=anna; crash 2");

        Sequence shortest = sequence.shrink(each -> each.toString().matches(".*persistent.*weight=0.*"));

        assertThat(shortest).hasToString("1 public; register 2 persistent; set 2 weight=0");
    }
}
