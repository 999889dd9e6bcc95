package io.rollcall.client.model;

/**
 * The renewal interval and the duration of a lease.
 *
 * @param renewalSeconds seconds between two renewals, at least 1
 * @param durationSeconds seconds from the last renewal to the end of the lease, at least 1
 */
public record LeaseTerms(int renewalSeconds, int durationSeconds) {
    /** Eureka's defaults: a renewal every 30 s, and expiry 90 s after the last one. */
    public static final LeaseTerms DEFAULT = new LeaseTerms(30, 90);

    /** @throws InvalidInstanceException if a time is less than 1 s */
    public LeaseTerms {
        if (renewalSeconds < 1 || durationSeconds < 1) {
            throw new InvalidInstanceException(
                    "a lease needs a heartbeat interval and a duration of at least 1 s, but has " + renewalSeconds
                            + " s and " + durationSeconds + " s");
        }
    }
}
