package io.rollcall.server.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.ServerUnderTest;
import io.rollcall.testkit.LongRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares random histories with {@link ReferenceModel}. {@code -Dseeds=2000} runs more histories, {@code -Dseed=17}
 * names the first. With {@code -Drollcall.test.deviations=off} the model is that of the reference, and the reference must
 * pass.
 */
class RandomWalkTest {

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // for many seeds
    void random_histories_match_the_model() {
        long first = Long.getLong("seed", 1);
        walk(first, first + Integer.getInteger("seeds", 5) - 1);
    }

    @Test
    @Tag("system")
    void more_histories_match_the_model() {
        walk(6, 30);
    }

    @Test
    @Tag("system")
    @LongRun
    void many_histories_match_the_model_and_use_every_deviation() {
        assertThat(walk(1, 200).neverExercised()).isEmpty();
    }

    /** Fails at the first difference between the server and the model. */
    private static Deviations walk(long firstSeed, long lastSeed) {
        Deviations deviations = ServerUnderTest.deviates() ? Deviations.all() : Deviations.none();
        String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        try (RawHttp http = new RawHttp(ServerUnderTest.standard())) {
            for (long seed = firstSeed; seed <= lastSeed; seed++) {
                new Walk(seed, run, http, deviations).run();
            }
        }
        return deviations;
    }
}
