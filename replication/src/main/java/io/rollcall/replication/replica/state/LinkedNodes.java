package io.rollcall.replication.replica.state;

import io.rollcall.replication.record.NodeId;
import java.util.Set;

/**
 * The nodes that this node has found at the configured addresses of its peers.
 *
 * @param known the node that answered last at each address
 * @param answering those of them that answered the last request
 * @param complete whether a node has answered at every address
 */
public record LinkedNodes(Set<NodeId> known, Set<NodeId> answering, boolean complete) {
    static final LinkedNodes NONE = new LinkedNodes(Set.of(), Set.of(), true);

    public LinkedNodes {
        known = Set.copyOf(known);
        answering = Set.copyOf(answering);
    }

    boolean hasSuccessorOf(NodeId former) {
        return known.stream()
                .anyMatch(node -> node.name().equals(former.name()) && node.incarnation() > former.incarnation());
    }

    boolean mayInclude(String name) {
        return !complete || known.stream().anyMatch(node -> node.name().equals(name));
    }
}
