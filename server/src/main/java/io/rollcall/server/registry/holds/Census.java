package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceStatus;

/**
 * The numbers of an application's listed instances by {@link Liveness} and status.
 *
 * @param skipped the part of {@code held} that gets no calls
 * @param down DOWN or UNKNOWN
 */
public record Census(int living, int held, int skipped, int down, int starting, int drained) {
    public static final Census NONE = new Census(0, 0, 0, 0, 0, 0);

    public static Census ofOne(Liveness liveness, InstanceStatus status) {
        if (liveness.isHeld()) {
            return new Census(0, 1, liveness == Liveness.SKIPPED ? 1 : 0, 0, 0, 0);
        }
        return switch (status) {
            case UP -> new Census(1, 0, 0, 0, 0, 0);
            case DOWN, UNKNOWN -> new Census(0, 0, 0, 1, 0, 0);
            case STARTING -> new Census(0, 0, 0, 0, 1, 0);
            case OUT_OF_SERVICE -> new Census(0, 0, 0, 0, 0, 1);
        };
    }

    public Census plus(Census other) {
        return new Census(
                living + other.living,
                held + other.held,
                skipped + other.skipped,
                down + other.down,
                starting + other.starting,
                drained + other.drained);
    }

    public int total() {
        return living + held + down + starting + drained;
    }
}
