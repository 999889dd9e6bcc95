package io.rollcall.server.diagnosis.findings;

import io.rollcall.server.cluster.ConfigClient;
import io.rollcall.server.feature.Finding;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the Nacos clients that ask a node for configuration. These are notes, because the node itself is healthy. */
final class ConfigClientRules {
    private static final int MOST_NAMED = 10;

    private ConfigClientRules() {}

    /** Returns one note for Dubbo and one for other clients, because they need different settings. */
    static List<Finding> of(String node, List<ConfigClient> clients) {
        return Stream.of(false, true)
                .map(isDubbo -> clients.stream()
                        .filter(client -> client.dubbo() == isDubbo)
                        .toList())
                .filter(alike -> !alike.isEmpty())
                .map(alike -> note(node, alike))
                .toList();
    }

    private static Finding note(String node, List<ConfigClient> clients) {
        String named = clients.stream()
                .map(ConfigClient::label)
                .sorted()
                .limit(MOST_NAMED)
                .collect(Collectors.joining(", "));
        int unnamed = clients.size() - MOST_NAMED;
        return Finding.note(
                "In the last hour, Nacos clients asked node " + node
                        + " for configuration, which Rollcall does not store: " + named
                        + (unnamed > 0 ? ", and " + unnamed + " more in GET /api/v1/cluster." : "."),
                clients.get(0).advice());
    }
}
