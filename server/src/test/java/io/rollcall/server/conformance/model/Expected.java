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
record Expected(
        Set<Integer> statuses,
        @Nullable Map<String, String> entity,
        @Nullable ModelInstance live,
        List<Expected> items) {

    static Expected status(Integer... statuses) {
        return new Expected(Set.of(statuses), null, null, List.of());
    }

    static Expected conflict(ModelInstance newer) {
        return new Expected(Set.of(409), newer.seen(), newer, List.of());
    }

    static Expected batch(List<Expected> items) {
        return new Expected(Set.of(200), null, null, items);
    }

    /** Returns a copy with the current state of the entity. */
    Expected withEntityOfNow() {
        return new Expected(statuses, live == null ? entity : live.seen(), live, items);
    }

    /** Returns a copy with another instance as the entity, or without one if null. */
    Expected withEntityOf(@Nullable ModelInstance other) {
        return new Expected(statuses, other == null ? null : other.seen(), other, items);
    }
}
