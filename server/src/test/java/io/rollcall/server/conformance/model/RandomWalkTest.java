package io.rollcall.server.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.EurekaUnderTest;
import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.ServerUnderTest;
import org.junit.jupiter.api.Test;

/**
 * Compares random histories with {@link ReferenceModel}. {@code -Dseeds=2000} runs more histories, {@code -Dseed=17}
 * repeats one. With {@code -Drollcall.test.deviations=off} the model is that of the reference, and the reference must
 * pass.
 */
class RandomWalkTest {

    private static final int DEFAULT_SEEDS = 200;

    @Test
    void random_histories_match_the_model() {
        EurekaUnderTest server = ServerUnderTest.standard();
        Deviations deviations = ServerUnderTest.deviates() ? Deviations.all() : Deviations.none();
        int seeds = Integer.getInteger("seeds", DEFAULT_SEEDS);
        Long single = Long.getLong("seed");
        String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        try (RawHttp http = new RawHttp(server)) {
            if (single != null) {
                new Walk(single, run, http, deviations).run();
                return;
            }
            for (long seed = 1; seed <= seeds; seed++) {
                new Walk(seed, run, http, deviations).run();
            }
        }
        if (seeds >= DEFAULT_SEEDS) {
            assertThat(deviations.neverExercised()).isEmpty();
        }
    }
}
