package io.rollcall.server.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One remote as this node sees it. It is a document of the HTTP API.
 *
 * @param urls without credentials
 * @param state the name of a {@link State}; newer nodes may know more
 * @param instances the copies that this node lists
 * @param retained those of them that the remote has not listed since it seemed to restart. In JSON, the field
 *     keeps its released name
 * @param readMillisAgo null if the remote has never been read
 * @param failure why the remote cannot be read; null if it can
 * @param note a sentence about what the copy leaves out
 * @param usedBytes the heap that the copy takes
 * @param capacityBytes the heap that it may take now; 0 from earlier releases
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
        long capacityBytes) {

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
