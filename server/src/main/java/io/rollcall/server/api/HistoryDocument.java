package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events that a node remembers of an instance or an application.
 *
 * @param since when the node started
 * @param sources of an instance that has registered at this node, the newer one first; empty unless {@code showsAuthors}
 */
public record HistoryDocument(
        String node,
        @JsonProperty(required = true) String since,
        boolean showsAuthors,
        List<Event> events,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AddressesDocument.Source> sources) {
    /** The answer to {@code GET applications/APP/peer-history}. */
    public record OfPeers(List<HistoryDocument> peers, List<String> notAsked) {}

    /**
     * One event.
     *
     * @param id the id of the instance
     * @param says what happened, as the end of a sentence about the instance
     * @param by who caused it; null if the registry did, or if the client may not see it
     * @param write identifies the write that caused the event; all nodes report the same value
     * @param limit the cause of the event {@code REFUSED}
     * @param address the IP address and port, unless the event is an ordinary registration or a conflict; {@code host} is set in the
     *     same cases
     */
    public record Event(
            String id,
            String at,
            String event,
            String says,
            @Nullable String by,
            String node,
            @Nullable String write,
            int times,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String limit,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String address,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String host) {}
}
