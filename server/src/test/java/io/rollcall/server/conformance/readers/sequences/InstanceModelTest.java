package io.rollcall.server.conformance.readers.sequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.conformance.readers.clients.Claim;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class InstanceModelTest {
    @Test
    void at_the_end_of_its_lease_a_drained_instance_may_be_absent_but_not_up() {
        AtomicLong second = new AtomicLong();
        InstanceModel model = new InstanceModel(second::get);
        model.processStarts(InstanceWriter.Kind.EUREKA, 30, false);
        model.registered(new Claim("UP", true, 1, "1", 0));
        model.status.override("OUT_OF_SERVICE");

        second.set(30);

        assertThat(model.answers()).hasSize(2).contains(Answer.ABSENT).noneMatch(Answer::isUp);
    }

    @Test
    void a_run_fails_if_it_skips_half_of_its_comparisons() {
        Tally tally = new Tally();
        tally.count(Set.of(Answer.ABSENT));
        tally.count(Set.of());

        assertThatThrownBy(tally::requireFewSkipped).hasMessageContaining("1 skipped (50 %)");
    }
}
