package io.rollcall.server.conformance;

import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests byte for byte, because HTTP libraries add, reorder or correct headers. Keeps its connection until the
 * server closes it. For one thread at a time.
 */
public final class RawHttp implements AutoCloseable {
    private final URI base;
    private @Nullable HttpConnection connection;

    /** Creates a client for a service URL, which ends with a slash. */
    public RawHttp(URI base) {
        this.base = base;
    }

    public URI base() {
        return base;
    }

    public HttpAnswer send(Request request) {
        StringBuilder head = new StringBuilder(256);
        head.append(request.method()).append(' ');
        head.append(base.getRawPath()).append(request.path()).append(" HTTP/1.1\r\n");
        head.append("Host: ").append(base.getRawAuthority()).append("\r\n");
        request.headers().forEach(line -> head.append(line).append("\r\n"));
        byte[] body = request.body().getBytes(StandardCharsets.UTF_8);
        if (body.length > 0 || !request.method().equals("GET")) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        return send(head.append("\r\n").toString(), body, request.method().equals("HEAD"));
    }

    /** Sends a head, including its final empty line, and a body with the framing that the head announces. */
    public HttpAnswer send(String head, byte[] body, boolean toHead) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
        bytes.writeBytes(body);
        // The server may have closed the idle connection, so one retry uses a new one.
        for (boolean reused = connection != null; ; reused = false) {
            try {
                return exchange(bytes.toByteArray(), toHead);
            } catch (IOException failed) {
                close();
                if (!reused) {
                    throw new UncheckedIOException(failed);
                }
            }
        }
    }

    private HttpAnswer exchange(byte[] request, boolean toHead) throws IOException {
        HttpConnection open = connection;
        if (open == null) {
            open = new HttpConnection(new InetSocketAddress(base.getHost(), base.getPort()), 0);
            connection = open;
        }
        open.send(request);
        HttpAnswer answer = open.read(toHead);
        if (answer.header("Connection").equalsIgnoreCase("close")) {
            close();
        }
        return answer;
    }

    @Override
    public void close() {
        HttpConnection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
