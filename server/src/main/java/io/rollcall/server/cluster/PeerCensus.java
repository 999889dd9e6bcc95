package io.rollcall.server.cluster;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** How well this node reaches each other node, by name. If a node has several addresses, the best one counts. */
public record PeerCensus(Map<String, Contact> nodes) {

    public enum Contact {
        BOTH_WAYS,
        /** The node answers this node's requests, but sends no requests itself. */
        ONE_WAY,
        /** The node does not answer, but it may be alive and accept writes. */
        NONE,
        /** The node refuses connections, and will soon count as dead unless it shows a sign of life. */
        REFUSING,
        DEAD
    }

    public static PeerCensus of(ClusterView view) {
        Map<String, Contact> nodes = new TreeMap<>();
        for (ClusterView.Peer peer : view.peers()) {

            contact(peer)
                    .ifPresent(contact -> nodes.merge(
                            peer.name(), contact, BinaryOperator.<Contact>minBy(Comparator.naturalOrder())));
        }
        nodes.remove(view.self().name());
        return new PeerCensus(nodes);
    }

    private static Optional<Contact> contact(ClusterView.Peer peer) {
        return switch (peer.link()) {
            case UP -> Optional.of(Contact.BOTH_WAYS);
            case ONE_WAY -> Optional.of(Contact.ONE_WAY);
            case DOWN -> Optional.of(withoutAnswer(peer));
            case SELF, DUPLICATE, NEW -> Optional.empty();
        };
    }

    private static Contact withoutAnswer(ClusterView.Peer peer) {
        return switch (peer.life()) {
            case DEAD -> Contact.DEAD;
            case CALLING -> Contact.NONE;
            case UNKNOWN -> peer.cause() == PeerReply.Cause.REFUSED ? Contact.REFUSING : Contact.NONE;
        };
    }

    public List<String> with(Contact contact) {
        List<String> names = new ArrayList<>();
        nodes.forEach((name, best) -> {
            if (best == contact) {
                names.add(name);
            }
        });
        return names;
    }

    /**
     * Whether this node and the peers with contact {@code least} or better are outnumbered by the other peers that may
     * be alive.
     */
    boolean isMinority(Contact least) {
        long reached = withAtLeast(least);
        return 1 + reached < withAtLeast(Contact.NONE) - reached;
    }

    private long withAtLeast(Contact least) {
        long count = 0;
        for (Contact contact : nodes.values()) {
            if (contact.compareTo(least) <= 0) {
                count++;
            }
        }

        return count;
    }
}
