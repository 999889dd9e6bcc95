package io.rollcall.raft.transport.link;

import io.rollcall.client.internal.net.KnownHosts;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests to another member, over one connection that the first request opens. Methods never block on the network. A
 * lost connection fails its requests; the next request opens another one.
 */
public final class MemberLink implements Closeable {
    private static final Duration PROBE = Duration.ofMillis(200);

    private final String self;
    private final String name;
    private final KnownHosts hosts;
    private final Wire wire;
    private final Executor writers;
    private final Consumer<byte[]> notices;
    private final Supplier<byte[]> payload;

    /**
     * This address is unresolved. Each connection attempt resolves it through {@link #hosts}, because the member's IP
     * address may have changed.
     */
    private volatile InetSocketAddress address;

    private final AtomicLong progress = new AtomicLong();

    private @Nullable CompletableFuture<Open> opening;
    private volatile @Nullable Open open;
    private boolean closed;
    /** Why the last attempt to connect failed, or why its connection ended. */
    private @Nullable Exception failure;

    private long attemptedAt;

    /**
     * @param self id of this member
     * @param name id of the other member
     * @param writers runs writes that may block
     * @param notices receives what the other member sends unasked, on the thread that reads
     * @param payload returns what the greeting says about this member, for the {@link Reception} of the other one
     */
    public MemberLink(
            String self,
            String name,
            String host,
            int port,
            KnownHosts hosts,
            Wire wire,
            Executor writers,
            Consumer<byte[]> notices,
            Supplier<byte[]> payload) {
        this.self = self;
        this.name = name;
        this.address = InetSocketAddress.createUnresolved(host, port);
        this.hosts = hosts;
        this.wire = wire;
        this.writers = writers;
        this.notices = notices;
        this.payload = payload;
    }

    /** A connection after its greeting, and the requests that wait for an answer. */
    private final class Open {
        private final LinkConnection connection;
        private final Map<Integer, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
        private final AtomicInteger ids = new AtomicInteger();
        private volatile @Nullable IOException end;

        Open(LinkConnection connection) {
            this.connection = connection;
        }

        CompletableFuture<byte[]> request(int kind, byte[] body) {
            int id = ids.updateAndGet(last -> last == -1 ? 1 : last + 1);
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            waiting.put(id, answer);
            connection.add(new Message(kind, id, body));
            IOException ended = end;
            if (ended == null) {
                connection.flush();
            } else {
                fail(ended); // The connection ended before the request was among those that wait.
            }
            return answer;
        }

        private void receive(Message message) {
            if (message.kind() == Message.NOTICE) {
                notices.accept(message.body());
                return;
            }
            if (message.id() == Message.PROGRESS.id()) {
                progress.incrementAndGet();
                return;
            }
            CompletableFuture<byte[]> request = waiting.remove(message.id());
            if (request == null) {
                return;
            }
            if (message.kind() == Message.ANSWER) {
                request.complete(message.body());
            } else {
                request.completeExceptionally(
                        new FailedRequestException(new String(message.body(), StandardCharsets.UTF_8)));
            }
        }

        private void fail(IOException why) {
            end = why;
            waiting.keySet().forEach(id -> {
                CompletableFuture<byte[]> request = waiting.remove(id);
                if (request != null) {
                    request.completeExceptionally(why);
                }
            });
        }
    }

    /**
     * Sends a request, and connects before if necessary.
     *
     * @param kind not negative
     */
    public CompletableFuture<byte[]> request(int kind, byte[] body) {
        Open now = open;
        return now != null ? now.request(kind, body) : connect().thenCompose(opened -> opened.request(kind, body));
    }

    /** Sends a message without an answer, if there is a connection. */
    public void notice(byte[] body) {
        Open now = open;
        if (now != null) {
            now.connection.add(Message.notice(body));
            now.connection.flush();
        }
    }

    /** A count that rises while the member receives a request that takes long to arrive. */
    public long progress() {
        return progress.get();
    }

    public synchronized String host() {
        return address.getHostString();
    }

    /** Ends the connection if the address is a new one. The next request goes there. */
    public synchronized void moveTo(String host, int port) {
        InetSocketAddress moved = InetSocketAddress.createUnresolved(host, port);
        if (!moved.equals(address)) {
            address = moved;
            failure = null;
            reconnect();
        }
    }

    public boolean isOpen() {
        return open != null;
    }

    /** Opens the connection if there is none. */
    public CompletableFuture<Void> open() {
        return connect().thenApply(opened -> null);
    }

    /** Ends the connection, which may be dead. The next request opens another one. */
    public void reconnect() {
        Open now = open;
        if (now != null) {
            now.connection.close();
        }
    }

    /** Whether the member's port refuses connections, because its process has ended. Blocks for a moment. */
    public boolean isGone() {
        InetSocketAddress to = address;
        try {
            hosts.connect(to.getHostString(), to.getPort(), PROBE).close();
            return false;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    private synchronized CompletableFuture<Open> connect() {
        CompletableFuture<Open> running = opening;
        if (running != null) {
            return running;
        }
        if (closed) {
            return CompletableFuture.failedFuture(new IOException("this member stops"));
        }
        Exception last = failure;
        if (last != null
                && (LinkThreads.nanos() - attemptedAt) / 1_000_000
                        < wire.timing().pauseMillis()) {
            return CompletableFuture.failedFuture(last);
        }
        CompletableFuture<Open> opened = new CompletableFuture<>();
        LinkThreads.start("raft-to-" + name, () -> run(opened));
        opening = opened; // The new thread changes it only after this method.
        attemptedAt = LinkThreads.nanos();
        return opened;
    }

    /** Connects, and then reads until the connection ends. */
    private void run(CompletableFuture<Open> opened) {
        InetSocketAddress to = address;
        Open now;
        try {
            now = new Open(greet(to));
        } catch (IOException | RuntimeException failed) {
            ended(failed);
            opened.completeExceptionally(failed);
            return;
        }
        synchronized (this) {
            open = now;
            if (closed || !to.equals(address)) {
                now.connection.close();
            }
        }
        opened.complete(now);
        IOException why = new IOException("the connection to " + name + " was lost");
        try (LinkConnection connection = now.connection) {
            while (true) {
                now.receive(connection.read());
            }
        } catch (IOException | RuntimeException lost) {
            why.initCause(lost);
        } finally {
            // First, so that whoever learns of the failure can send the request again.
            ended(why);
            now.fail(why);
        }
    }

    private synchronized void ended(Exception why) {
        open = null;
        opening = null;
        failure = why;
    }

    private LinkConnection greet(InetSocketAddress to) throws IOException {
        // The socket of a channel blocks in one system call again after the time limits of the greeting. Another one
        // would need three for each read.
        Socket socket = hosts.connect(
                        to.getHostString(),
                        to.getPort(),
                        Duration.ofMillis(wire.timing().connectMillis()))
                .socket();
        try {
            socket.setKeepAlive(true);
            socket.setSoTimeout(wire.timing().greetingMillis());
            Socket called = wire.call(socket, to.getHostString(), to.getPort());
            Greeting.call(called.getInputStream(), called.getOutputStream(), self, name, payload.get());
            socket.setSoTimeout(0);
            return new LinkConnection(called, socket, writers);
        } catch (IOException | RuntimeException failed) {
            socket.close();
            throw failed;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        reconnect();
    }
}
