package io.rollcall.server.conformance.model;

import java.util.EnumSet;
import java.util.Set;

/** The deviations that are on, and those that have changed an expected result so far. */
final class Deviations {

    private final Set<Deviation> on;
    private final Set<Deviation> exercised = EnumSet.noneOf(Deviation.class);

    private Deviations(Set<Deviation> on) {
        this.on = on;
    }

    static Deviations all() {
        return new Deviations(EnumSet.allOf(Deviation.class));
    }

    static Deviations none() {
        return new Deviations(EnumSet.noneOf(Deviation.class));
    }

    static Deviations only(Deviation deviation) {
        return new Deviations(EnumSet.of(deviation));
    }

    /** Whether the deviation is on. Does not count as exercising it. */
    boolean on(Deviation deviation) {
        return on.contains(deviation);
    }

    /** Whether the deviation is on, for places where that changes the result. Records it as exercised. */
    boolean apply(Deviation deviation) {
        if (!on.contains(deviation)) {
            return false;
        }
        exercised.add(deviation);
        return true;
    }

    Set<Deviation> neverExercised() {
        Set<Deviation> rest = EnumSet.noneOf(Deviation.class);
        rest.addAll(on);
        rest.removeAll(exercised);
        return rest;
    }
}
