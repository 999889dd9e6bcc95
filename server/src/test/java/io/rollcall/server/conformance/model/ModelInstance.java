package io.rollcall.server.conformance.model;

import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An instance in the model. Mutable like the reference's, because some of the reference's behaviour results from that.
 */
final class ModelInstance {

    static final String UNKNOWN = "UNKNOWN";

    final String app;
    final String id;
    final SortedMap<String, String> fields;
    final SortedMap<String, String> metadata;
    String status;
    String override;
    /** The instance's own status, which Rollcall stores separately from the override. */
    String stated;

    long dirty;
    String action = "";

    /** The server's lastUpdatedTimestamp; null after a change until the test has read it from the server. */
    @Nullable
    Long updated;

    /** @param anyCase whether to ignore the case of the status name */
    ModelInstance(Draft draft, long dirty, boolean anyCase) {
        this.app = draft.app();
        this.id = draft.key();
        this.fields = draft.fields();
        this.metadata = new TreeMap<>(draft.metadata());
        this.status = known(anyCase ? draft.status().toUpperCase(Locale.ROOT) : draft.status());
        this.stated = status;
        String said = draft.override();
        this.override = said == null ? UNKNOWN : known(said);
        this.dirty = dirty;
    }

    /** All visible fields by path, except the action and the time of the last change. */
    SortedMap<String, String> content() {
        SortedMap<String, String> content = new TreeMap<>(fields);
        metadata.forEach((name, value) -> content.put("metadata." + name, value));
        content.put("status", status);
        content.put("overriddenStatus", override);
        content.put("lastDirtyTimestamp", String.valueOf(dirty));
        return content;
    }

    /** All visible fields by path. The time of the last change is missing if the test does not know it. */
    SortedMap<String, String> seen() {
        SortedMap<String, String> seen = content();
        seen.put("actionType", action);
        if (updated != null) {
            seen.put("lastUpdatedTimestamp", updated.toString());
        }
        return seen;
    }

    static boolean isStatus(String name) {
        return name.matches("UP|DOWN|STARTING|OUT_OF_SERVICE|UNKNOWN");
    }

    private static String known(String status) {
        return isStatus(status) ? status : UNKNOWN;
    }
}
