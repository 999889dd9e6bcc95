package io.rollcall.server.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one remote at this node, as the HTTP API returns it.
 *
 * @param urls the remote's URLs, without credentials
 * @param state the name of a {@link State}; newer nodes may send other names
 * @param instances how many of the remote's instances this node lists
 * @param retained how many instances this node keeps although the remote has not listed them since it seemed to
 *     restart. The JSON field is named {@code held}, for compatibility
 * @param readMillisAgo null if the remote has never been read
 * @param failure why the remote cannot be read; null if it can
 * @param note a sentence about what the copy leaves out
 * @param usedBytes the heap that the copy takes
 * @param capacityBytes the heap that the copy may take now
 * @param serviceNotes sentences about single Kubernetes Services
 */
public record RemoteReport(
        String name,
        List<String> urls,
        String state,
        int instances,
        @JsonProperty("held") int retained,
        @Nullable Long readMillisAgo,
        @Nullable String failure,
        @Nullable String note,
        long usedBytes,
        long capacityBytes,
        List<String> serviceNotes) {
    public static final int MOST_SERVICE_NOTES = 20;

    /** How the copy of a remote stays current. */
    public enum State {
        /** The first reading has not ended. */
        NEW,
        WATCHED,
        POLLED,
        /** The remote cannot be read, or does not fit into the heap. Its last copy is listed, or a part of it. */
        STALE,
        /** The remote cannot be read, or does not fit into the heap, and nothing is listed. */
        MISSING
    }
}
