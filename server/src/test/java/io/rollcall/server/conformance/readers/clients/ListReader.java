package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A caller that follows the service {@code orders} by one protocol. */
public interface ListReader extends Dialect {
    /**
     * Creates the readers of each kind; a new protocol adds its line here. A reader without state asks the nodes in turn.
     * One that builds on its last list begins at each node.
     */
    static List<ListReader> ofEachKind(VirtualCluster cluster) {
        return ofEachKind(cluster, "public", cluster.members().size());
    }

    /** Creates readers of a namespace. Those that build on their last list begin only at the first {@code nodes}. */
    static List<ListReader> ofEachKind(VirtualCluster cluster, String namespace, int nodes) {
        List<ListReader> readers = new ArrayList<>();
        readers.add(new EurekaListReader(NodeChoice.inTurn(cluster), namespace));
        readers.add(new NacosHttpReader(NodeChoice.inTurn(cluster), namespace));
        readers.add(new DnsReader(NodeChoice.inTurn(cluster), namespace));
        readers.add(new CatalogReader(NodeChoice.inTurn(cluster), namespace));
        readers.add(new OnDemandReader(NodeChoice.preferring(cluster, 0), namespace));
        for (int node = 0; node < nodes; node++) {
            readers.add(new EurekaDeltaReader(NodeChoice.preferring(cluster, node), namespace));
            readers.add(new LongPollReader(NodeChoice.preferring(cluster, node), namespace));
            readers.add(NacosSdk.JAVA.reader(NodeChoice.sticky(cluster, node), namespace));
        }
        return readers;
    }

    /** Creates readers that build on their last list, and go to another node for each request. */
    static List<ListReader> changingNodes(VirtualCluster cluster, String namespace) {
        return List.of(
                new EurekaDeltaReader(NodeChoice.inTurn(cluster), namespace),
                new LongPollReader(NodeChoice.inTurn(cluster), namespace),
                new OnDemandReader(NodeChoice.inTurn(cluster), namespace));
    }

    /** The instances by their IP addresses, after an answer or a push of this node. */
    record Listing(VirtualNode node, Map<String, Shown> instances) {
        /** The addresses that a caller would use. */
        public Set<String> addresses() {
            return instances.entrySet().stream()
                    .filter(entry -> entry.getValue().isUp())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        /** The addresses that are listed as skipped, provided that no instance reports DOWN or UNKNOWN itself. */
        public Set<String> skipped() {
            return instances.entrySet().stream()
                    .filter(entry ->
                            Set.of("UNKNOWN", "DOWN").contains(entry.getValue().status()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }
    }

    /** Runs once a second. Returns the lists that have arrived since the last call; a refusal is no list. */
    List<Listing> read();

    /** Whether the reader is in the documented time without updates that belongs to a move. */
    default boolean isSentAway() {
        return false;
    }

    /** Loses the connection, if the reader keeps one. */
    default void disconnect() {}
}
