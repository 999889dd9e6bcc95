package io.rollcall.raft.transport.link;

import io.rollcall.client.tls.TlsFailure;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port for the other members. Each connection has a thread, which reads it and begins to answer its requests. */
public final class LinkPort implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(LinkPort.class);

    /** From a failed connection to the next one. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ServerSocket port;
    private final Wire wire;
    private final Requests requests;
    private final Callers callers = new Callers();

    /** Reads the connections, and writes what may block. */
    private final ExecutorService serving = LinkThreads.pool("raft-port");

    /** Answers the requests of the other members. */
    @FunctionalInterface
    public interface Requests extends Reception {
        /**
         * Begins to answer a request, or handles a notice. Blocks as little as possible: the next request of this member
         * waits.
         *
         * @param from id of the member, as it says
         * @param kind negative for a notice
         */
        void handle(String from, int kind, byte[] body, Answer answer);

        /** Called at intervals while a request arrives slowly, on the thread that reads it. */
        default void arriving(String from, int kind) {}

        /** Called after a connection from this member has ended, on a thread that may be blocked. */
        default void disconnected(String from) {}
    }

    /** Takes the answer to one request. Any thread may call. */
    public interface Answer {
        /**
         * Never blocks.
         *
         * @param notices sent before the answer
         */
        void send(byte[] body, byte[]... notices);

        void fail(String reason);
    }

    private LinkPort(ServerSocket port, Wire wire, Requests requests) {
        this.port = port;
        this.wire = wire;
        this.requests = requests;
    }

    public static LinkPort open(InetSocketAddress address, Wire wire, Requests requests) throws IOException {
        // Its connections block in one system call, as in MemberLink.
        ServerSocket port = ServerSocketChannel.open().socket();
        try {
            port.setReuseAddress(true);
            port.bind(address);
        } catch (IOException | RuntimeException failed) {
            port.close();
            throw failed;
        }
        LinkPort opened = new LinkPort(port, wire, requests);
        LinkThreads.start("raft-port-accept", opened::accept);
        return opened;
    }

    public int number() {
        return port.getLocalPort();
    }

    /** Whether another member has a connection to this port. */
    public boolean isCalledBy(String member) {
        return callers.has(member);
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                Socket socket = port.accept();
                callers.add(socket);
                serving.execute(() -> serve(socket));
            } catch (IOException | RejectedExecutionException | OutOfMemoryError failed) {
                // There may be too many open files or threads. This thread has to go on, or no member could connect
                // again.
                if (!port.isClosed()) {
                    log.warn("a connection to the Raft port failed: {}", failed.getMessage());
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout(wire.timing().greetingMillis());
            Socket from = wire.accept(socket);
            String caller = Greeting.answer(from.getInputStream(), from.getOutputStream(), requests);
            callers.greeted(socket, caller);
            socket.setSoTimeout(0);
            try {
                answer(caller, new LinkConnection(from, socket, serving));
            } finally {
                callers.ended(socket);
                disconnected(caller);
            }
        } catch (SSLHandshakeException refused) {
            refused(socket, refused);
        } catch (IOException | RuntimeException ended) {
            log.debug("a connection to the Raft port ended", ended);
        } finally {
            callers.remove(socket);
        }
    }

    private void disconnected(String caller) {
        if (!port.isClosed()) {
            requests.disconnected(caller);
        }
    }

    /** {@link TlsWire} reports a failed handshake only for callers that offer the protocol of members. */
    private static void refused(Socket socket, SSLHandshakeException why) {
        if (why.getCause() instanceof EOFException) {
            log.debug("a member ended its connection during the TLS handshake", why);
            return;
        }
        // Java writes the name of the TLS alert before the message.
        String message = String.valueOf(why.getMessage()).replaceFirst("^\\([a-z_]+\\) ", "");
        String reason = TlsFailure.explain(why);
        if (message.startsWith("Received fatal alert")) {
            reason = "it rejects the certificate of this member (" + message + ")";
        } else if (message.startsWith("Empty client certificate chain")) {
            reason = "it has no certificate of a CA that is trusted here";
        }

        log.warn(
                "a Raft member at {} cannot connect to this one: {}",
                socket.getInetAddress().getHostAddress(),
                reason);
    }

    private void answer(String caller, LinkConnection connection) throws IOException {
        // Heartbeats wait behind a long request, so both sides learn from its progress that the other one is alive.
        IntConsumer arriving = kind -> {
            connection.add(Message.PROGRESS);
            connection.flush();
            requests.arriving(caller, kind);
        };
        while (true) {
            Message request = connection.read(arriving);
            requests.handle(
                    caller, request.kind(), request.body(), new Reply(connection, request.id(), request.kind() >= 0));
        }
    }

    /** Does not keep the body of its request, because an answer may wait long for the disk. */
    private record Reply(LinkConnection connection, int id, boolean isAwaited) implements Answer {
        @Override
        public void send(byte[] body, byte[]... notices) {
            for (byte[] notice : notices) {
                connection.add(Message.notice(notice));
            }
            reply(Message.ANSWER, body);
        }

        @Override
        public void fail(String reason) {
            reply(Message.FAILURE, reason.getBytes(StandardCharsets.UTF_8));
        }

        private void reply(int kind, byte[] body) {
            if (isAwaited) {
                connection.add(new Message(kind, id, body));
                connection.flush();
            }
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
        callers.close();
        serving.shutdown();
    }
}
