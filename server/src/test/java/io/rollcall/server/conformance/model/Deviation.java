package io.rollcall.server.conformance.model;

/**
 * The deliberate differences between Rollcall and the reference, Netflix's Eureka server. The model follows the
 * reference for each deviation that is off. A default run against Rollcall must exercise all of them. One difference is
 * missing, because no test of a few seconds can show it: Rollcall's overrides do not expire when unused.
 */
enum Deviation {
    OVERRIDE_PER_INSTANCE(
            "an override belongs to (app, id); the reference uses the id alone, so that two applications share an override"),
    CANCEL_OF_UNKNOWN_CLEARS_NOTHING(
            "a cancel answered 404 changes nothing; the reference removes the override of that id"),
    BAD_QUERY_REFUSED(
            "a bad number or status name is answered 400 and changes nothing; the reference applies half of it and answers 500"),
    UNKNOWN_OVERRIDE_IGNORED("a renewal ignores an unknown overriddenstatus; the reference may answer 500"),
    LEARNED_OVERRIDE_SHOWS_AT_ONCE(
            "an override from a replicated heartbeat is visible at once, not only after another renewal"),
    UNCHANGED_REGISTRATION_RENEWS("a registration that changes nothing only renews the lease and is not in the delta"),
    NEGATIVE_DIRTY_REFUSED("a negative lastDirtyTimestamp is rejected"),
    PORT_RANGE_CHECKED("an enabled port outside 0..65535 is rejected"),
    STATUS_IN_ANY_CASE("the case of a status name does not matter; in the reference this is true only for XML"),
    NESTED_FIELDS_SKIPPED("unknown fields are skipped, including nested ones"),
    READS_NEVER_STALE("every read shows the latest state; the reference's cache misses some changes"),
    ENTITY_OF_THE_END(
            "a 409 item contains the instance as it is after the batch, if it still exists; the reference may return one that was replaced or cancelled"),
    LATER_DOWN_STAYS(
            "a peer's status change older than the registration sets the override but does not undo a later DOWN of the instance"),
    TRUE_STATUS_IN_XML("XML of a single instance shows OUT_OF_SERVICE and UNKNOWN; the reference shows DOWN");

    @SuppressWarnings("UnusedVariable") // documentation only
    private final String reason;

    Deviation(String reason) {
        this.reason = reason;
    }
}
