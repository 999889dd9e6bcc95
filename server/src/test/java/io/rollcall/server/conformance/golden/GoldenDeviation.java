package io.rollcall.server.conformance.golden;

/**
 * The deliberate differences between Rollcall's answers and the recorded ones. A complete run fails if one does not
 * occur.
 */
enum GoldenDeviation {
    /** A client error. After a 500, clients try another server. */
    BAD_TIMESTAMP("heartbeat-bad-ts", "status", "400"),
    /** A client error. */
    BAD_STATUS_NAME("status-override-put-bad-value-500", "status", "400"),
    /** Unknown fields are skipped, including nested ones. */
    NESTED_FIELD_IN_REGISTRATION("register-unknown-object-field-400", "status", "204"),
    /** An unknown nested field must not break the rest of the batch. */
    NESTED_FIELD_IN_BATCH("batch-nested-unknown-desync", "body", "{\"responseList\":[{\"statusCode\":200}]}"),
    /** XML of one instance shows the true status, as JSON does. */
    TRUE_STATUS_OF_INSTANCE("instance-xml-200", "instance.status", "OUT_OF_SERVICE"),
    TRUE_STATUS_OF_OVERRIDDEN_INSTANCE("instance-xml-oos-shows-down", "instance.status", "OUT_OF_SERVICE"),
    /** An older status change does not undo a later report of the instance. */
    LATER_DOWN_STAYS("peer-live-batch-coalesced-409", "responseList[2].responseEntity.status", "DOWN"),
    /** The status page is offered in both formats. */
    STATUS_AS_JSON("status-json-500", "status", "200");

    private final String recording;
    private final String part;
    private final String instead;

    GoldenDeviation(String recording, String part, String instead) {
        this.recording = recording;
        this.part = part;
        this.instead = instead;
    }

    /** Whether this deviation applies to a part of a recording. */
    boolean concerns(String name, String candidate) {
        return recording.equals(name) && part.equals(candidate);
    }

    /** The expected value instead of the recorded one. */
    String instead() {
        return instead;
    }
}
