package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/** How one client chooses among the nodes. It tries the next one after a refusal, a time-out or an answer 5xx. */
public final class NodeChoice {
    public final VirtualCluster cluster;

    /** Gives the node that a request tries first, from the node that answered last. */
    private final IntUnaryOperator first;

    /** The requests that wait in the sockets of paused nodes. */
    private final List<Runnable> unread = new ArrayList<>();

    private int last;
    private boolean hasLeft;

    private NodeChoice(VirtualCluster cluster, int start, IntUnaryOperator first) {
        this.cluster = cluster;
        this.last = start;
        this.first = first;
    }

    /** Stays with a node until it fails. */
    public static NodeChoice sticky(VirtualCluster cluster, int start) {
        return new NodeChoice(cluster, start, last -> last);
    }

    /** Returns to its node as soon as that answers again. */
    public static NodeChoice preferring(VirtualCluster cluster, int node) {
        return new NodeChoice(cluster, node, last -> node);
    }

    public static NodeChoice inTurn(VirtualCluster cluster) {
        return new NodeChoice(cluster, 0, last -> last + 1);
    }

    /** Chooses a random node for each request. */
    public static NodeChoice spread(VirtualCluster cluster, RandomGenerator random) {
        return new NodeChoice(
                cluster, 0, last -> random.nextInt(cluster.members().size()));
    }

    /** The node that answered last. */
    public VirtualNode node() {
        return cluster.members().get(last);
    }

    /** Lets a sticky client go on with the next node. */
    public void leave() {
        last = (last + 1) % cluster.members().size();
        hasLeft = true;
    }

    /** Whether the client has left a node, and no node has answered it since. */
    boolean hasLeft() {
        return hasLeft;
    }

    /** Asks the running nodes in turn, until one gives a result. */
    public <T> Optional<T> ask(Function<VirtualNode, Optional<T>> question) {
        return tryEach(node -> node.isRunning() ? question.apply(node) : Optional.empty());
    }

    /** Sends a write to the nodes in turn. A paused node reads it when it wakes up. */
    public Optional<HttpAnswer> write(ToIntFunction<VirtualNode> port, String line, String json) {
        byte[] request = VirtualNode.request(line, json);
        return write(
                node -> Optional.of(node.send(port.applyAsInt(node), request)).filter(answer -> answer.status() < 500),
                node -> node.send(port.applyAsInt(node), request));
    }

    /** @param late delivers the request after a node's pause, when the client has given it up */
    <T> Optional<T> write(Function<VirtualNode, Optional<T>> request, Consumer<VirtualNode> late) {
        return tryEach(node -> {
            if (node.isRunning()) {
                return request.apply(node);
            }
            if (!node.isDown()) {
                later(node, () -> late.accept(node));
            }
            return Optional.empty();
        });
    }

    /** Leaves a request in the socket of a paused node. The connection stays open, as a proxy may keep it. */
    public void later(VirtualNode node, Runnable request) {
        unread.add(request);
        node.whenAwake(() -> {
            if (unread.remove(request)) {
                request.run();
            }
        });
    }

    /** Whether a paused node will still read a request of this client. */
    public boolean hasUnreadRequests() {
        return !unread.isEmpty();
    }

    /** Discards the unread requests, as a node does if their client has hung up. {@code AbandonedWritesTest} checks that. */
    void hangUp() {
        unread.clear();
    }

    private <T> Optional<T> tryEach(Function<VirtualNode, Optional<T>> attempt) {
        int start = first.applyAsInt(last);
        for (int i = 0; i < cluster.members().size(); i++) {
            int index = (start + i) % cluster.members().size();
            Optional<T> result = attempt.apply(cluster.members().get(index));
            if (result.isPresent()) {
                last = index;
                hasLeft = false;
                return result;
            }
        }
        return Optional.empty();
    }
}
