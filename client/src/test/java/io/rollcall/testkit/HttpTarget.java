package io.rollcall.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/**
 * A server that a test sends requests to. Paths are appended to its URL; headers are pairs of name and value. A name and
 * a password in the URL are sent as Basic.
 */
@FunctionalInterface
public interface HttpTarget {
    String url();

    /** The client that sends the requests and keeps the connections. */
    default HttpClient client() {
        return Client.HTTP;
    }

    static HttpTarget at(int port) {
        return of("http://127.0.0.1:" + port);
    }

    static HttpTarget of(String url) {
        return () -> url;
    }

    default HttpAnswer get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    /** Sends a GET that accepts JSON. */
    default HttpAnswer getJson(String path) {
        return get(path, "Accept", "application/json");
    }

    /** Returns the JSON of the answer to a read. */
    default JsonNode json(String path) {
        return getJson(path).json();
    }

    default HttpAnswer put(String path, String... headers) {
        return send("PUT", path, "", headers);
    }

    /** Sends a PUT with JSON: an {@link InstanceBody}, a tree or a text. */
    default HttpAnswer putJson(String path, Object json, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 2);
        all[headers.length] = "Content-Type";
        all[headers.length + 1] = "application/json";
        return send("PUT", path, json.toString(), all);
    }

    default HttpAnswer delete(String path, String... headers) {
        return send("DELETE", path, "", headers);
    }

    /** Sends a POST with JSON: an {@link InstanceBody}, a tree or a text. */
    default HttpAnswer post(String path, Object json) {
        return send("POST", path, json.toString(), "Content-Type", "application/json");
    }

    default HttpAnswer send(String method, String path, String body, String... headers) {
        return send(method, path, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    /** Sends a request with exactly these headers. Fails if there is no answer. */
    default HttpAnswer send(String method, String path, byte[] body, String... headers) {
        try {
            return Client.send(client(), Eventually.PATIENCE, method, url() + path, body, headers);
        } catch (IOException lost) {
            throw new UncheckedIOException(method + " " + url() + path, lost);
        }
    }

    /** Sends a request on a thread of its own. */
    default CompletableFuture<HttpAnswer> sendInBackground(String method, String path, String body) {
        return CompletableFuture.supplyAsync(() -> send(method, path, body), task -> {
            Thread thread = new Thread(task, method + " " + path);
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Sends and accepts JSON. The answer has status 0 if there is none in time. */
    default HttpAnswer trySend(String method, String path, String json, Duration patience) {
        long start = System.nanoTime();
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        try {
            return Client.send(
                    client(),
                    patience,
                    method,
                    url() + path,
                    body,
                    "Accept",
                    "application/json",
                    "Content-Type",
                    "application/json");
        } catch (IOException lost) {
            return new HttpAnswer("", new byte[0], Duration.ofNanos(System.nanoTime() - start));
        }
    }

    /** Keeps the connections to all targets without a client of their own. */
    final class Client {
        private static final HttpClient HTTP =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        private Client() {}

        private static HttpAnswer send(
                HttpClient client, Duration patience, String method, String url, byte[] body, String... headers)
                throws IOException {
            HttpRequest.BodyPublisher publisher = body.length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body);
            URI target = URI.create(url);
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(target).timeout(patience).method(method, publisher);
            if (target.getUserInfo() != null) {
                byte[] user = target.getUserInfo().getBytes(StandardCharsets.UTF_8);
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
            }
            if (headers.length > 0) {
                request.headers(headers);
            }
            long start = System.nanoTime();
            try {
                HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
                StringBuilder head = new StringBuilder("HTTP/1.1 " + response.statusCode() + "\r\n");
                response.headers()
                        .map()
                        .forEach((name, values) -> values.forEach(value ->
                                head.append(name).append(": ").append(value).append("\r\n")));
                return new HttpAnswer(head.toString(), response.body(), Duration.ofNanos(System.nanoTime() - start));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException(interrupted);
            }
        }
    }
}
