package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program that listens on a port of loopback. */
record RunningProxy(int port, TestProcess process) {

    private static final byte[] CALL =
            "GET / HTTP/1.1\r\nHost: orders\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Caddy chooses at random, and misses one of two backends in that many calls once in 500 million times. */
    private static final int CALLS = 30;

    RunningProxy awaitListening() {
        Eventually.until("port " + port, () -> {
            if (!process.isAlive()) {
                throw new AssertionError("the program has ended:\n" + process.output());
            }
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
        return this;
    }

    /** Calls ORDERS once, without a retry. Returns the id of the backend, or a text that begins with "failed". */
    String call() {
        try {
            HttpAnswer answer = HttpConnection.exchange(port, CALL);
            return answer.isGood() ? answer.text() : "failed with " + answer.status();
        } catch (IOException failed) {
            return "failed with " + failed;
        }
    }

    Set<String> answerers() {
        return Stream.generate(this::call).limit(CALLS).collect(Collectors.toSet());
    }

    /** Waits until exactly these backends answer. */
    void awaitRoutesTo(String... ids) {
        Eventually.asserted(() -> assertThat(answerers()).as(process::output).containsExactlyInAnyOrder(ids));
    }

    void awaitNoRoute() {
        Eventually.asserted(() -> assertThat(answerers()).as(process::output).allMatch(id -> id.startsWith("failed")));
    }
}
