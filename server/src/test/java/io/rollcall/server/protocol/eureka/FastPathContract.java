package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Sends the same requests to two nodes in the same state, one with and one without the fast lane. All answers must be
 * equal byte by byte.
 */
abstract class FastPathContract {
    /** As the last request, it also compares the registries. */
    static final String ALL_INSTANCES = request("GET", "/eureka/apps", "Accept: application/json", "Connection: close");

    @AutoClose
    final LocalNode lane = new LocalNode().trustingEurekaServers();

    @AutoClose
    final LocalNode resource = LocalNode.withoutLane().trustingEurekaServers();

    final List<LocalNode> nodes = List.of(lane, resource);

    private final String plain;
    private final String plainAnswer;
    private final String last;

    /**
     * @param plain a request that the fast lane answers
     * @param plainAnswer a pattern for the start of its answer
     * @param last a request for another route, which closes the connection
     */
    FastPathContract(String plain, String plainAnswer, String last) {
        this.plain = plain;
        this.plainAnswer = plainAnswer;
        this.last = last;
    }

    /** Returns how many requests of the tested route the fast lane of a node has answered. */
    abstract long fastAnswers(LocalNode node);

    /** Returns requests that the fast lane must answer. */
    abstract List<String> plainRequests();

    /** Returns requests that the fast lane must leave to the resource. */
    abstract List<String> otherRequests();

    /** Gives both nodes the instances that the requests refer to, also if an earlier request has changed them. */
    abstract void fill() throws IOException;

    /** Returns a request without a body. */
    static String request(String method, String target, String... headers) {
        return head(method + " " + target + " HTTP/1.1\r\nHost: h", headers);
    }

    /** Returns the head of a request with any first line. */
    static String head(String line, String... headers) {
        return line + "\r\n" + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()) + "\r\n";
    }

    /**
     * Sends requests on one connection, and returns all answers and the answer to a last request, which shows whether
     * the connection still works.
     */
    String exchange(LocalNode node, int answers, String... pieces) throws IOException {
        StringBuilder all = new StringBuilder();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            for (String piece : pieces) {
                connection.send(piece);
            }
            for (int i = 0; i < answers; i++) {
                HttpAnswer answer = connection.read(pieces[0].startsWith("HEAD"));
                all.append(answer.timeless());
                if (answer.status() == 100) {
                    all.append(connection.read().timeless());
                }
            }
            connection.send(last);
            all.append(connection.read().timeless()).append(connection.rest());
        } catch (EOFException | SocketException closed) {
            // The node closes the connection after some errors. Both nodes must do so after the same answer.
            if (answers > 0) {
                all.append("closed, then ").append(exchange(node, 0));
            }
        }
        return all.toString();
    }

    /** Sends the requests to both nodes, whether the fast lane answers them or not. */
    String sameBothWays(int answers, String... pieces) throws IOException {
        String answer = exchange(lane, answers, pieces);
        assertThat(answer).as(String.join("", pieces)).isEqualTo(exchange(resource, answers, pieces));
        assertThat(lane.renewals()).isEqualTo(resource.renewals());
        return answer;
    }

    /** Sends the requests to both nodes, and checks how many of them the fast lane answered. */
    String bothWays(int fast, int answers, String... pieces) throws IOException {
        long before = fastAnswers(lane);
        String answer = sameBothWays(answers, pieces);
        assertThat(fastAnswers(lane) - before).as("answered by the fast lane").isEqualTo(fast);
        return answer;
    }

    /** The requests of a factory share one pair of nodes, whose start takes longer than a request. */
    @TestFactory
    Stream<DynamicTest> the_fast_lane_answers_a_plain_request_like_the_resource() {
        return DynamicTest.stream(plainRequests().stream(), String::strip, request -> {
            fill();
            assertThat(bothWays(1, 1, request)).containsPattern("\\A" + plainAnswer);
        });
    }

    @TestFactory
    Stream<DynamicTest> other_requests_are_answered_by_the_resource() {
        return DynamicTest.stream(otherRequests().stream(), String::strip, request -> {
            fill();
            assertThat(bothWays(0, 1, request)).startsWith("HTTP/1.");
        });
    }

    @Test
    void a_node_that_is_not_synchronized_or_has_stepped_back_refuses_the_request() throws IOException {
        for (LocalNode node : nodes) {
            node.fence();
            node.state.mayBeRead(false);
        }
        assertThat(refusedBothWays(plain)).startsWith("HTTP/1.1 503 ").contains("Retry-After: ");
    }

    /** Sends a plain request that the registry refuses. By default, the fast lane leaves the answer to the resource. */
    String refusedBothWays(String request) throws IOException {
        return bothWays(0, 1, request);
    }

    /** Sends a plain request that needs the store, once with each of its faults and once without a fault. */
    void compareWithEachFault(String request, int successStatus) throws IOException {
        for (Fault fault : Fault.values()) {
            nodes.forEach(node -> node.store.simulate(Fault.NONE));
            fill();
            nodes.forEach(node -> node.store.simulate(fault));
            assertThat(bothWays(1, 1, request))
                    .as(fault.name())
                    .startsWith("HTTP/1.1 " + (fault == Fault.NONE ? successStatus + " " : "50"));
        }
    }

    /** Sends random requests to both nodes. The fast lane must answer some of them, and some must be left. */
    void compareRandomRequests(int count, Function<SplittableRandom, String> madeUp) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < count; i++) {
            sameBothWays(1, madeUp.apply(random));
        }
        assertThat(fastAnswers(lane)).isBetween(count / 10L, count * 9L / 10);
        assertThat(fastAnswers(resource)).isZero();
    }

    /** Returns the usual value in most cases, and sometimes one of the others. */
    static String mostly(SplittableRandom random, String usual, String... others) {
        return random.nextInt(10) < 8 ? usual : others[random.nextInt(others.length)];
    }
}
