package io.rollcall.server.conformance.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The answer that the model expects for a write.
 *
 * @param statuses accepted status codes; several only if the request has two faults
 * @param entity the instance in the body of a 409
 * @param live the model's object for {@code entity}, to read its state at the end of a batch
 * @param items expected answers to the items of a batch
 */
record Prediction(
        Set<Integer> statuses,
        @Nullable Map<String, String> entity,
        @Nullable ModelInstance live,
        List<Prediction> items) {

    static Prediction status(Integer... statuses) {
        return new Prediction(Set.of(statuses), null, null, List.of());
    }

    static Prediction conflict(ModelInstance newer) {
        return new Prediction(Set.of(409), newer.seen(), newer, List.of());
    }

    static Prediction batch(List<Prediction> items) {
        return new Prediction(Set.of(200), null, null, items);
    }

    /** Returns a copy with the current state of the entity. */
    Prediction withEntityOfNow() {
        return new Prediction(statuses, live == null ? entity : live.seen(), live, items);
    }

    /** Returns a copy with another instance as the entity, or without one if null. */
    Prediction withEntityOf(@Nullable ModelInstance other) {
        return new Prediction(statuses, other == null ? null : other.seen(), other, items);
    }
}
