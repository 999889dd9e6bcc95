package io.rollcall.client.internal.net;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * An HTTP request. The constructor rejects a URL that is not http or https, and header values with line breaks or other
 * illegal characters.
 *
 * @param headers without {@code Host}, {@code User-Agent} and {@code Content-Length}
 * @param isRepeatable whether the request is sent again if an idle connection dies. The server may then get it twice
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record OutgoingRequest(String method, URI uri, Map<String, String> headers, byte[] body, boolean isRepeatable) {
    public OutgoingRequest {
        if (uri.getHost() == null
                || !("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))) {
            throw new IllegalArgumentException("the URL needs http or https, and a host");
        }
        headers = Map.copyOf(headers);
        headers.forEach((name, value) -> {
            for (int i = 0; i < value.length(); i++) {
                if (value.charAt(i) < ' ' || value.charAt(i) > 0xff) {
                    throw new IllegalArgumentException(
                            "the header " + name + " has a character that HTTP does not allow");
                }
            }
        });
    }

    /** Creates a request that is repeatable only if it is a read. */
    public OutgoingRequest(String method, URI uri, Map<String, String> headers, byte[] body) {
        this(method, uri, headers, body, method.equals("GET"));
    }

    public static OutgoingRequest of(String method, String url) {
        return new OutgoingRequest(method, URI.create(url), Map.of(), new byte[0]);
    }

    public OutgoingRequest with(String header, String value) {
        return with(Map.of(header, value));
    }

    public OutgoingRequest with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(more);
        return new OutgoingRequest(method, uri, all, body, isRepeatable);
    }

    public OutgoingRequest withBody(String type, byte[] bytes) {
        return new OutgoingRequest(method, uri, headers, bytes, isRepeatable).with("Content-Type", type);
    }

    public OutgoingRequest repeatable() {
        return new OutgoingRequest(method, uri, headers, body, true);
    }

    boolean isRead() {
        return method.equals("GET");
    }

    /** Returns the request line and the headers. */
    String head(ServerRoute route) {
        String text = uri.toASCIIString();
        URI ascii = text.equals(uri.toString()) ? uri : URI.create(text);
        StringBuilder head = new StringBuilder(512).append(method).append(' ');
        if (route.proxy() != null && !route.isSecure()) {
            head.append("http://").append(route.hostHeader());
        }
        head.append(ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath());
        if (ascii.getRawQuery() != null) {
            head.append('?').append(ascii.getRawQuery());
        }
        head.append(" HTTP/1.1\r\nHost: ").append(route.hostHeader()).append("\r\nUser-Agent: rollcall-java\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        if (!isRead() || body.length > 0) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        return head.append("\r\n").toString();
    }

    /** Leaves out the headers and the query, which may have credentials. */
    @Override
    public String toString() {
        return method + " " + uri.getRawPath();
    }
}
