package io.rollcall.server.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the model without a server: each deviation changes an answer or a view in the default walks. The walks
 * therefore detect a server that lacks a deviation or has one that should be off.
 */
@Tag("system")
class DeviationsMatterTest {

    private static final int DEFAULT_SEEDS = 200;
    private static final int OPERATIONS = 60;

    @ParameterizedTest
    @EnumSource
    void the_default_walks_detect_each_deviation(Deviation deviation) {
        for (long seed = 1; seed <= DEFAULT_SEEDS; seed++) {
            if (!trace(seed, Deviations.none()).equals(trace(seed, Deviations.only(deviation)))) {
                return;
            }
        }
        throw new AssertionError("no walk detects that " + deviation + " is missing");
    }

    @ParameterizedTest
    @EnumSource
    void the_default_walks_exercise_each_deviation_when_all_are_on(Deviation deviation) {
        Deviations all = Deviations.all();
        for (long seed = 1; seed <= DEFAULT_SEEDS; seed++) {
            trace(seed, all);
            if (!all.neverExercised().contains(deviation)) {
                return;
            }
        }
        assertThat(all.neverExercised()).doesNotContain(deviation);
    }

    /** Returns everything that a walk compares. */
    private static List<Object> trace(long seed, Deviations deviations) {
        ReferenceModel model = new ReferenceModel(deviations);
        OperationGenerator generator = new OperationGenerator(new SplittableRandom(seed), "");
        List<Object> trace = new ArrayList<>();
        for (int i = 1; i <= OPERATIONS; i++) {
            long now = 1_800_000_000_000L + i;
            Prediction expected = model.apply(generator.next(), now);
            trace.add(expected.statuses());
            expected.items().forEach(item -> trace.add(item.statuses() + " " + item.entity()));
            for (ModelInstance instance : model.views().all()) {
                if (instance.updated == null) {
                    instance.updated = now;
                }
                trace.add(model.views().single(instance, "application/xml").toString());
            }
            if (i % 15 == 0) {
                trace.add(String.valueOf(model.views().apps("")));
                trace.add(String.valueOf(model.views().delta("")));
                OperationGenerator.APPS.forEach(
                        app -> trace.add(String.valueOf(model.views().app(app, ""))));
                generator
                        .vips()
                        .forEach(vip -> trace.add(String.valueOf(model.views().vip("vip", vip, ""))));
            }
        }
        return trace;
    }
}
