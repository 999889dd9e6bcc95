package io.rollcall.server.registry.holds;

/**
 * The numbers of an application's listed instances by {@link Liveness} and status.
 *
 * @param skipped the part of {@code held} that gets no calls
 * @param down DOWN or UNKNOWN
 */
public record Census(int living, int held, int skipped, int down, int starting, int drained) {
    public static final Census NONE = new Census(0, 0, 0, 0, 0, 0);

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
