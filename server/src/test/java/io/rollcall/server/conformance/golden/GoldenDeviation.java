package io.rollcall.server.conformance.golden;

/**
 * The deliberate differences between Rollcall's answers and the recorded ones. A complete run fails if one does not
 * occur.
 */
enum GoldenDeviation {
    BAD_TIMESTAMP("heartbeat-bad-ts", "status", "400", "a client error; after a 500, clients try another server"),
    BAD_STATUS_NAME("status-override-put-bad-value-500", "status", "400", "a client error"),
    NESTED_FIELD_IN_REGISTRATION(
            "register-unknown-object-field-400", "status", "204", "unknown fields are skipped, including nested ones"),
    NESTED_FIELD_IN_BATCH(
            "batch-nested-unknown-desync",
            "body",
            "{\"responseList\":[{\"statusCode\":200}]}",
            "an unknown nested field must not break the rest of the batch"),
    TRUE_STATUS_OF_INSTANCE(
            "instance-xml-200",
            "instance.status",
            "OUT_OF_SERVICE",
            "XML of one instance shows the true status, as JSON does"),
    TRUE_STATUS_OF_OVERRIDDEN_INSTANCE(
            "instance-xml-oos-shows-down",
            "instance.status",
            "OUT_OF_SERVICE",
            "XML of one instance shows the true status, as JSON does"),
    LATER_DOWN_STAYS(
            "peer-live-batch-coalesced-409",
            "responseList[2].responseEntity.status",
            "DOWN",
            "an older status change does not undo a later report of the instance"),
    STATUS_AS_JSON("status-json-500", "status", "200", "the status page is offered in both formats");

    private final String recording;
    private final String part;
    private final String instead;

    @SuppressWarnings("UnusedVariable") // documentation only
    private final String reason;

    GoldenDeviation(String recording, String part, String instead, String reason) {
        this.recording = recording;
        this.part = part;
        this.instead = instead;
        this.reason = reason;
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
