package io.rollcall.server.process;

import java.time.Duration;
import java.util.List;

/** Connects the nodes a, b and c, and breaks the links between them. */
public interface ClusterNetwork extends AutoCloseable {
    List<String> NODES = List.of("a", "b", "c");

    String host(String node);

    int port(String node);

    /** The URL by which one node knows another. */
    String peer(String from, String to);

    /** The command in front of {@code java} that runs a node in its place on the network. */
    default List<String> launcher(String node) {
        return List.of();
    }

    /** Drops all packets from one node to the other: requests and answers. */
    void lose(String from, String to);

    /** Ends the connections between two nodes, and refuses new ones. */
    void cut(String one, String other);

    /**
     * Makes connections to a permanently stopped node fail as refused. Otherwise the proxy in front of it would keep
     * accepting them.
     */
    default void passRefusalsOf(String node) {}

    /** Ends all connections between nodes once, with a reset. */
    void reset();

    /** Delays all packets between nodes. */
    void delay(Duration by);

    /** Repairs all links. */
    void heal();

    @Override
    void close();

    /** Drops all packets between a node and the others, without a reset. */
    default void isolate(String node) {
        for (String other : NODES) {
            if (!other.equals(node)) {
                lose(node, other);
                lose(other, node);
            }
        }
    }
}
