package io.rollcall.server.conformance;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A request written for these tests. The path is relative to the server's base URL. */
public record Request(String method, String path, List<String> headers, String body) {

    static final String REPLICATED = "x-netflix-discovery-replication: true";

    public Request {
        headers = List.copyOf(headers);
    }

    public static Request of(String method, String path) {
        return new Request(method, path, List.of(), "");
    }

    public static Request json(String method, String path, String body) {
        return new Request(method, path, List.of("Content-Type: application/json", "Accept: application/json"), body);
    }

    public static Request get(String path, String accept) {
        return new Request("GET", path, List.of("Accept: " + accept), "");
    }

    public static Request batch(String... items) {
        return json("POST", "peerreplication/batch/", "{\"replicationList\":[" + String.join(",", items) + "]}");
    }

    public Request with(String header) {
        List<String> more = new ArrayList<>(headers);
        more.add(header);
        return new Request(method, path, more, body);
    }

    /** Adds the header that marks a request from a peer. */
    public Request replicated() {
        return with(REPLICATED);
    }

    /** Encodes a name for a path or a query. */
    public static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return method + " " + path + (headers.isEmpty() ? "" : " " + headers) + (body.isEmpty() ? "" : " " + body);
    }
}
