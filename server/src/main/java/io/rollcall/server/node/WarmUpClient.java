package io.rollcall.server.node;

import io.rollcall.client.internal.net.AnswerHead;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EurekaJson;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Sends the most common client requests to a node, as raw HTTP, one after the other on one connection. */
final class WarmUpClient implements AutoCloseable {
    private static final int INSTANCES = 64;

    private static final String HEADERS = String.join(
            "\r\n",
            " HTTP/1.1",
            "Host: localhost",
            "Accept: application/json",
            "Accept-Encoding: gzip",
            "User-Agent: Java-EurekaClient/v2.0.4",
            "");
    private static final String LENGTH = "Content-Length:";

    private final Socket socket;
    private final InputStream in;
    private int next;

    WarmUpClient(int port, Duration patience) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) patience.toMillis());
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends registrations, one renewal and one read of each kind, and returns the number of requests. */
    int sendRound(int registrations) throws IOException {
        for (int i = 0; i < registrations; i++) {
            Instance changed = instance(next % INSTANCES, next);
            next++;
            byte[] body = EurekaJson.registration(changed);
            send(
                    "POST",
                    changed.app(),
                    "Content-Type: application/json\r\n" + LENGTH + " " + body.length + "\r\n\r\n"
                            + new String(body, StandardCharsets.UTF_8));
            if (i == 0) {
                String renewal = "?status=UP&lastDirtyTimestamp=" + changed.lastDirtyTimestamp();
                send("PUT", changed.app() + "/" + changed.id() + renewal, LENGTH + " 0\r\n\r\n");
            }
        }
        send("GET", "delta", "\r\n");
        send("GET", "", "\r\n");
        return registrations + 3;
    }

    private static Instance instance(int number, int change) {
        String host = "warm-up-" + number;
        return Instance.of("WARM-UP", host + ":8080", host, "127.0.0.1", new Port(8080, true))
                .withMoreMetadata(Map.of(
                        "management.port",
                        "8080",
                        "zone",
                        "zone-" + number % 3,
                        "version",
                        "1." + change,
                        "checksum",
                        String.format(Locale.ROOT, "%064x", change)))
                .withStatus(InstanceStatus.UP)
                .withLastDirtyTimestamp(1 + change);
    }

    /** @param rest further headers, an empty line, and the body */
    private void send(String method, String path, String rest) throws IOException {
        String request = method + " /eureka/apps/" + path + HEADERS + rest;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        AnswerHead head = AnswerHead.read(in);
        if (head.status() / 100 != 2) {
            throw new IOException("the node responded with " + head.status());
        }
        in.skipNBytes(Long.parseLong(head.headers().getOrDefault("Content-Length", "0")));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
