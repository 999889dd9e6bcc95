package io.rollcall.server.cli.why;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the nodes remember that {@code --at} does not name. Only the node that got a registration knows its source, or that
 * it was refused.
 */
final class PeerHistories {
    private PeerHistories() {}

    /**
     * Asks through the first node that can. A node without a link is not asked, so that it delays nothing.
     *
     * @param answered the nodes that were asked directly, by name
     * @param id empty for the whole application
     * @param failures gets a line for each node that gave no history
     */
    static List<HistoryDocument> ask(Map<String, NodeClient> answered, String app, String id, List<String> failures) {
        String path = "applications/" + NodeClient.path(app) + "/peer-history"
                + (id.isEmpty() ? "" : "?id=" + NodeClient.path(id));
        for (NodeClient node : answered.values()) {
            boolean knowsOthers = node.findIfServed("cluster", ClusterDocument.class).stream()
                    .flatMap(cluster -> cluster.peers().stream())
                    .anyMatch(peer -> peer.link().equals("UP") && !answered.containsKey(peer.node()));
            Optional<HistoryDocument.OfPeers> found =
                    knowsOthers ? node.findIfServed(path, HistoryDocument.OfPeers.class) : Optional.empty();
            if (found.isPresent()) {
                found.get().notAsked().stream()
                        .filter(name -> !answered.containsKey(name))
                        .forEach(name -> failures.add(
                                "node " + Words.printable(name) + " did not respond to its peer; name it in --at"));
                return found.get().peers().stream()
                        .filter(history -> !answered.containsKey(history.node()))
                        .toList();
            }
        }
        return List.of();
    }
}
