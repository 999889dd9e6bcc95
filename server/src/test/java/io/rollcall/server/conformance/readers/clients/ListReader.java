package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A caller that follows the service {@code orders} by one protocol. */
public interface ListReader {
    /**
     * Creates the readers of each kind; a new protocol adds its line here. A reader without state asks the nodes in turn.
     * One that builds on its last list begins at each node.
     */
    static List<ListReader> ofEachKind(VirtualCluster cluster) {
        List<ListReader> readers = new ArrayList<>();
        readers.add(new EurekaListReader(NodeChoice.inTurn(cluster)));
        readers.add(new NacosHttpReader(NodeChoice.inTurn(cluster)));
        readers.add(new DnsReader(NodeChoice.inTurn(cluster)));
        readers.add(new CatalogReader(NodeChoice.inTurn(cluster)));
        for (int node = 0; node < cluster.members().size(); node++) {
            readers.add(new EurekaDeltaReader(NodeChoice.preferring(cluster, node)));
            readers.add(new LongPollReader(NodeChoice.preferring(cluster, node)));
            readers.add(new NacosGrpcReader(NodeChoice.sticky(cluster, node)));
        }
        return readers;
    }

    /** The IP addresses that a caller would use after an answer or a push of this node. */
    record Listing(VirtualNode node, Set<String> addresses) {}

    /** Runs once a second. Returns the lists that have arrived since the last call; a refusal is no list. */
    List<Listing> read();

    /** Loses the connection, if the reader keeps one. */
    default void disconnect() {}

    /** Whether this protocol shows an instance as usable while self-preservation holds it. */
    default boolean usesHeldInstances() {
        return true;
    }
}
