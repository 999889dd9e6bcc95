package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instances that an application has lost, as one node knows them.
 *
 * @param since the time of the first loss; null if nothing is lost, or if the node knows no time
 * @param up the living instances
 * @param lost the first 50 of {@code lostCount} instances, oldest loss first
 * @param sharedHost the host of all lost instances; null if there is none, or if it does not explain the outage. The
 *     same applies to {@code sharedZone}
 * @param alsoOnHost other applications of the namespace that have lost instances on {@code sharedHost}
 * @param story the summary in sentences, without single instances; empty if nothing is lost
 * @param next what to do; null if nothing is lost
 * @param rememberedIn other namespaces and Nacos groups with events under this name; empty while the application has
 *     instances in this namespace
 * @param serviceNotes sentences about its Kubernetes Services, such as why one is left out
 */
public record OutageDocument(
        @JsonProperty(required = true) String app,
        String node,
        @Nullable String since,
        int up,
        int lostCount,
        List<Lost> lost,
        @Nullable String sharedHost,
        @Nullable String sharedZone,
        List<String> alsoOnHost,
        List<String> story,
        @Nullable String next,
        List<Place> rememberedIn,
        List<String> serviceNotes) {

    /**
     * One lost instance.
     *
     * @param address the IP address and port
     * @param cause {@code HELD} or the status of a listed instance, or else the event that removed it
     * @param says the cause, as the end of a sentence about the instance
     */
    public record Lost(
            String id,
            @Nullable String address,
            @Nullable String host,
            @Nullable String zone,
            @Nullable String since,
            String cause,
            String says) {}

    public record Place(String namespace, String app) {}
}
