package io.rollcall.server.cli.login;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.logging.Words;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.jersey.uri.UriComponent;

/**
 * A loopback HTTP server that receives the OpenID provider's redirect of the browser. Any web page can send requests to
 * it, so only a request with the right {@code state} ends the wait.
 */
final class RedirectListener implements AutoCloseable {
    private static final int LONGEST_CAUSE = 300;

    private final HttpServer server;
    private final String state;
    private final BlockingQueue<Map<String, String>> answers = new ArrayBlockingQueue<>(1);

    private RedirectListener(HttpServer server, String state) {
        this.server = server;
        this.state = state;
    }

    static RedirectListener open(int port, String state) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            RedirectListener listener = new RedirectListener(server, state);
            server.createContext("/", listener::receive);
            server.start();
            return listener;
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandFailedException("cannot listen on port " + port + " (" + unusable.getMessage()
                    + "); end any other rollcall login, or name a --listen-port that the provider allows");
        }
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort() + "/";
    }

    private void receive(HttpExchange exchange) throws IOException {
        Map<String, String> answer = parameters(exchange.getRequestURI());
        if (!state.equals(answer.get("state"))) {
            reply(exchange, 400, "rollcall login did not start that sign-in. Open the URL that it has printed.");
            return;
        }
        try {
            reply(exchange, 200, "You can close this tab. The terminal shows the result of rollcall login.");
        } finally {
            // Reply first, because the command closes this server as soon as it gets the answer.
            answers.offer(answer);
        }
    }

    private static Map<String, String> parameters(URI target) {
        return UriComponent.decodeQuery(target, true).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, values -> values.getValue().get(0)));
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    String awaitCode(Duration patience) {
        Map<String, String> answer;
        try {
            answer = answers.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        }
        if (answer == null) {
            throw new CommandFailedException("no browser came back within " + patience.toMinutes()
                    + " minutes; does the provider allow the redirect URI " + url() + "?");
        }
        String code = answer.get("code");
        if (code == null) {
            String cause = Stream.of(answer.getOrDefault("error", "it sent no code"), answer.get("error_description"))
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(": "));
            throw CommandFailedException.refused(
                    "the provider rejects the sign-in: " + Excerpt.of(Words.printable(cause), LONGEST_CAUSE));
        }
        return code;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
