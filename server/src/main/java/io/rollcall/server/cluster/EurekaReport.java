package io.rollcall.server.cluster;

import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.server.platform.discovery.SourceState;
import io.rollcall.server.registry.EurekaPeerRequests;
import java.util.List;
import java.util.Optional;

/**
 * The state of replication with Eureka servers, for the cluster report.
 *
 * @param configuredBy source of that key's value
 * @param lost client changes that were dropped because they arrived too fast to be passed on
 * @param lastRefusal the sender and the cause of a batch that this node has refused in the last minute
 * @param onlyThroughThem instances that this node knows only through Eureka servers
 */
public record EurekaReport(
        List<EurekaPeerView> peers,
        List<SourceState> sources,
        String configuredBy,
        long lost,
        EurekaPeerRequests.Totals received,
        Optional<String> lastRefusal,
        long onlyThroughThem) {
    public static final EurekaReport NONE = new EurekaReport(
            List.of(), List.of(), "default", 0, EurekaPeerRequests.Totals.NOTHING, Optional.empty(), 0);
}
