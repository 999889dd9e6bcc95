package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.ConfigClient;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SharedValue;
import io.rollcall.server.platform.logging.LogState;
import io.rollcall.server.registry.compose.FailedOver;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET cluster}: the cluster as one node sees it. {@code openapi.json} describes each field.
 *
 * @param access null on a node without access file
 * @param sharedSettings empty for a caller who may not read all namespaces
 * @param tls null on a node without certificate
 */
public record ClusterDocument(
        @JsonProperty(required = true) String node,
        long incarnation,
        @Nullable Integer release,
        boolean ready,
        @Nullable String notReadyBecause,
        boolean fenced,
        boolean alone,
        @Nullable String standing,
        @JsonProperty(required = true) Mesh mesh,
        List<Node> nodes,
        List<Peer> peers,
        @JsonProperty(required = true) Configuration configuration,
        @Nullable Eureka eureka,
        @Nullable Access access,
        @Nullable Tls tls,
        @Nullable Heap heap,
        @Nullable LogState log,
        @Nullable Integer roomForInstances,
        List<String> warnings,
        List<String> unsavedFiles,
        Map<String, Integer> crashDetection,
        Map<String, List<String>> crashDetectionExamples,
        @Nullable Long stretchedProbeSeconds,
        Map<String, List<String>> unresolvedHosts,
        List<ConfigClient> configClients,
        List<RemoteReport> remotes,
        List<FailedOver> failovers,
        List<String> unknownFallbacks,
        List<NotInEffect> notInEffect,
        Map<String, SharedValue> sharedSettings,
        Map<String, Long> counters) {
    /** See {@link IneffectiveSetting}. */
    public record NotInEffect(String cause, @Nullable String setting, String what, String remedy) {
        public boolean has(IneffectiveSetting.Cause other) {
            return other.label().equals(cause);
        }
    }

    public record Mesh(boolean whole, String summary, List<ClusterReport.Missing> missing) {}

    public record Node(
            String name,
            long incarnation,
            boolean self,
            @Nullable Long vouchedMillisAgo,
            long seq,
            long behind,
            int homes,
            int hidden,
            boolean preserved) {}

    public record Peer(
            String address,
            @Nullable String node,
            @Nullable Integer release,
            String link,
            @Nullable String detail,
            @Nullable String cause,
            boolean calling,
            List<String> entries,
            int queued,
            Digest digest,
            Map<String, ClusterView.Traffic> traffic) {}

    public record Digest(@Nullable Long millisAgo, @Nullable String result) {}

    /** The setting {@code peers} or {@code eureka-peers}. */
    public record Configuration(String setBy, List<Source> entries) {}

    public record Source(
            String entry, List<String> peers, @Nullable String failure) {}

    public record Eureka(
            List<EurekaPeer> peers,
            Configuration configuration,
            Received received,
            long lost,
            long onlyThroughEureka) {}

    public record EurekaPeer(
            String address,
            String link,
            @Nullable String detail,
            @Nullable Long acknowledgedMillisAgo,
            int queued,
            @JsonProperty("met") Comparison comparison,
            Sent sent) {}

    /** The last comparison with a Eureka server. */
    public record Comparison(
            @Nullable Long millisAgo,
            int read,
            int learned,
            int copied,
            int offered,
            @Nullable String failure) {}

    public record Sent(
            long batches,
            long bytesSent,
            long bytesReceived,
            Map<String, Long> items,
            Map<String, Long> refusedItems,
            Map<Integer, Long> refusedBatches,
            Map<String, Long> counters) {}

    public record Received(
            long batches,
            long items,
            long bytes,
            long refusedCallers,
            @Nullable String lastRefusal) {}

    /**
     * The state of the access control.
     *
     * @param refused the number of refused requests by status
     * @param fileDigests HMACs of the access file, by an id of their key; empty without a cluster secret
     */
    public record Access(
            boolean admitsAnonymous,
            List<Unsecured> unsecured,
            Map<Integer, Long> refused,
            Map<String, String> fileDigests) {}

    /** A caller without a name or without TLS. */
    public record Unsecured(
            String address,
            @Nullable String name,
            @Nullable String application,
            @Nullable String userAgent,
            boolean plain,
            long millisAgo) {}

    public record Tls(List<String> names, String ends, String issuer) {}

    public record Heap(long liveBytes, long maxBytes, long budgetBytes, Map<String, HeapShare> shares) {}

    public record HeapShare(long usedBytes, long capacityBytes) {}
}
