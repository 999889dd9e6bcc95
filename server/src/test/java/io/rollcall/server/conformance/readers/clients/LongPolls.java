package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Long polls of one second, whose answer is certain once that second has passed. A stream has no sign that all events have arrived. */
final class LongPolls {
    private final NodeChoice nodes;
    private final String namespace;
    private @Nullable Poll open;

    /** The last poll, if its connection can take another request. */
    private @Nullable Poll answered;

    /** @param answer null unless the node has answered at once */
    private record Poll(
            VirtualNode node,
            int starts,
            HttpConnection connection,
            @Nullable HttpAnswer answer) {}

    record Polled(VirtualNode node, JsonNode document) {
        boolean hasNews() {
            return document.path("snapshot").asBoolean()
                    || !document.path("changes").isEmpty();
        }
    }

    LongPolls(NodeChoice nodes, String namespace) {
        this.nodes = nodes;
        this.namespace = namespace;
    }

    void start(String route) {
        close(open);
        open = nodes.ask(node -> begin(node, route)).orElse(null);
    }

    /** Returns when the node has answered, or has started the timer of the poll. Empty if the node refuses. */
    private Optional<Poll> begin(VirtualNode node, String route) {
        try {
            HttpConnection connection = connect(node);
            int others = node.local().watches.polls();
            connection.send(VirtualNode.request("GET " + PollingReader.prefix(namespace) + route + "&wait=1s", ""));
            SocketBarrier.until(
                    () -> connection.hasInput() || node.local().watches.polls() > others);
            nodes.cluster.settle();
            HttpAnswer answer = connection.hasInput() ? connection.read() : null;
            if (answer != null && answer.status() == 503) {
                connection.close();
                return Optional.empty();
            }
            return Optional.of(new Poll(node, node.starts(), connection, answer));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private HttpConnection connect(VirtualNode node) throws IOException {
        Poll last = answered;
        answered = null;
        if (last != null && last.node.equals(node) && last.starts == node.starts()) {
            return last.connection;
        }
        close(last);
        HttpConnection connection = new HttpConnection(node.port);
        // Thousands of polls would otherwise leave as many ports in TIME_WAIT.
        connection.socket().setSoLinger(true, 0);
        return connection;
    }

    /** The answer to the last poll; empty if its node has stopped. */
    Optional<Polled> answer() {
        Poll poll = open;
        if (poll == null || !poll.node.isRunning() || poll.node.starts() != poll.starts) {
            return Optional.empty();
        }
        try {
            HttpAnswer answer = poll.answer == null ? poll.connection.read() : poll.answer;
            if (!answer.header("Connection").equals("close")) {
                answered = poll;
                open = null;
            }
            return Optional.of(new Polled(poll.node, answer.expect(200).json()));
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    void disconnect() {
        close(open);
        close(answered);
        open = null;
        answered = null;
    }

    private static void close(@Nullable Poll poll) {
        try {
            if (poll != null) {
                poll.connection.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
