package io.rollcall.server.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * Loads of which each would fill the heap of a node without limits. A load ends when it has sent that much, or when the
 * node keeps refusing it. Several may run at once.
 */
final class HeapLoads implements AutoCloseable {
    private static final int REFUSALS = 20;
    private static final int MAX_REQUESTS = 40_000;
    private static final int BYTES_PER_CONNECTION = 50_000;

    enum Kind {
        SMALL_INSTANCES,
        LARGE_INSTANCES,
        SMALL_CHURN,
        LARGE_CHURN,
        SMALL_ENTRIES,
        LARGE_ENTRIES,
        REWRITTEN_ENTRY,
        IDLE_CONNECTIONS,
        STALLED_WATCHERS
    }

    private final int port;
    private final SSLContext tls;
    private final long heapBytes;
    private final Set<String> acknowledged;
    private final List<HttpConnection> connections = Collections.synchronizedList(new ArrayList<>());

    /** @param acknowledged receives the path of each persistent entry that the node confirms; thread-safe */
    HeapLoads(int port, SSLContext tls, long heapBytes, Set<String> acknowledged) {
        this.port = port;
        this.tls = tls;
        this.heapBytes = heapBytes;
        this.acknowledged = acknowledged;
    }

    /** Returns an instance whose metadata hardly compress. Half of them have no virtual address. */
    static InstanceBody instance(String app, String id, int bytes, Random random) {
        byte[] noise = new byte[bytes * 3 / 4];
        random.nextBytes(noise);
        InstanceBody body = InstanceBody.smallest(app, id)
                .withJson("leaseInfo", "{\"durationInSecs\":600}")
                .with("metadata", Map.of("a", Base64.getEncoder().encodeToString(noise)));
        return random.nextBoolean() ? body.with("vipAddress", app) : body;
    }

    void run(Kind kind, Random random) throws IOException {
        switch (kind) {
            case SMALL_INSTANCES, SMALL_CHURN -> write(kind, 800, random);
            case LARGE_INSTANCES, LARGE_CHURN -> write(kind, 300_000 + random.nextInt(600_000), random);
            case SMALL_ENTRIES -> write(kind, 10_000, random);
            case LARGE_ENTRIES, REWRITTEN_ENTRY -> write(kind, 250_000, random);
            case IDLE_CONNECTIONS -> hold(HttpConnection.get("/health/live"));
            case STALLED_WATCHERS -> hold(HttpConnection.get("/api/v1/watch"));
        }
    }

    private void write(Kind kind, int bytes, Random random) throws IOException {
        boolean isEntry = Set.of(Kind.SMALL_ENTRIES, Kind.LARGE_ENTRIES, Kind.REWRITTEN_ENTRY)
                .contains(kind);
        String run = Integer.toHexString(random.nextInt());
        long count = Math.min(MAX_REQUESTS, heapBytes / bytes);
        int refused = 0;
        for (int i = 0; i < count && refused < REFUSALS; ) {
            try (HttpConnection connection = new HttpConnection(port)) {
                // The node may close the connection after a refusal.
                for (boolean open = true; open && i < count; i++) {
                    String id = kind == Kind.REWRITTEN_ENTRY ? run : run + "-" + i;
                    String path = "/eureka/apps/" + kind;
                    String json = instance(kind.name(), id, bytes, random).json();
                    HttpAnswer answer =
                            connection.ask(HttpConnection.post(path + (isEntry ? "?ephemeral=false" : ""), "", json));
                    if (answer.status() != 204) {
                        answer.expect(503);
                        refused++;
                        open = false;
                    } else if (isEntry) {
                        acknowledged.add(path + "/" + id);
                    } else if (kind == Kind.SMALL_CHURN || kind == Kind.LARGE_CHURN) {
                        connection
                                .ask(RawRequest.of("DELETE", path + "/" + id).bytes())
                                .expect(200);
                    }
                }
            } catch (SocketException | EOFException closed) {
                // Connections without a login give way to others.
                refused++;
            }
        }
    }

    /** Opens TLS connections, sends one request on each, and reads nothing. */
    private void hold(byte[] request) {
        int refused = 0;
        for (int i = 0; i < heapBytes / BYTES_PER_CONNECTION && refused < REFUSALS; i++) {
            try {
                HttpConnection connection = new HttpConnection(port, tls);
                connections.add(connection);
                connection.socket().setReceiveBufferSize(4_096);
                connection.send(request);
            } catch (IOException closed) {
                refused++;
            }
        }
    }

    /** Reads everything, in {@code count} of the formats. A node may refuse a large answer while other clients do not read theirs. */
    void readAll(int count, Random random) throws IOException {
        List<RawRequest> reads = new ArrayList<>();
        for (String type : List.of("application/json", "application/xml")) {
            reads.add(RawRequest.of("GET", "/eureka/apps").header("Accept", type));
            reads.add(RawRequest.of("GET", "/eureka/apps/delta")
                    .header("Accept", type)
                    .header("Accept-Encoding", "gzip"));
        }
        for (String path : List.of("/api/v1/raft/entries", "/page.json", "/api/v1/applications/LARGE_INSTANCES")) {
            reads.add(RawRequest.of("GET", path));
        }
        Collections.shuffle(reads, random);
        for (RawRequest read : reads.subList(0, count)) {
            try (HttpConnection connection = new HttpConnection(port)) {
                connection.send(read.header("Connection", "close").bytes());
                assertThat(connection.line()).as("%s", read).matches("HTTP/1.1 (200|404|503).*");
                connection.socket().getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (HttpConnection connection : connections) {
            connection.close();
        }
    }
}
