package io.rollcall.server.maintenance.documents;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.server.api.SelectionDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code POST maintenance/on} and {@code POST maintenance/off}.
 *
 * @param state the name of a {@link State}
 * @param changed whether this request has begun or ended a rule, or has changed its terms or a weight
 * @param message the result, or what the node waits for. It contains no countdown
 * @param waitsFor the name of a {@link Wait}
 * @param secondsLeft the rest of {@code delaySeconds}; null unless the node waits for it
 * @param delaySeconds the delay of {@code on}, or the stable time of {@code off}
 * @param nodes those that have not confirmed the change
 * @param lastOf the applications that lose their last living instance, or the last one of a virtual address
 * @param matches the number of matching instances, including those that do not fit into {@code instances}
 */
public record MaintenanceDocument(
        @JsonProperty(required = true) String state,
        boolean changed,
        String message,
        @Nullable String waitsFor,
        @Nullable Long secondsLeft,
        long delaySeconds,
        List<String> nodes,
        List<String> lastOf,
        int matches,
        List<Row> instances,
        List<String> warnings) {

    public enum State {
        /** It is safe to go on. */
        DONE,
        PREVIEW,
        /** The client must repeat the request. */
        WAITING,
        /** The rule has begun or ended, but some instances do not have the wanted state. */
        INCOMPLETE
    }

    public enum Wait {
        NODES,
        WATCHERS,
        DELAY,
        INSTANCES
    }

    /**
     * One instance.
     *
     * @param problem why it is left out, is not ready, or still gets no calls
     */
    public record Row(
            SelectionDocument.Located instance, @Nullable String problem) {}

    public boolean has(State wanted) {
        return state.equals(wanted.name());
    }
}
