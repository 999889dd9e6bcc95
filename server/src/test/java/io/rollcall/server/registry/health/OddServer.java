package io.rollcall.server.registry.health;

import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on loopback with scripted behaviour that records how each connection ended. */
public final class OddServer implements AutoCloseable {
    private final ServerSocket listener;
    private final Behaviour behaviour;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();

    /** The bytes received on each closed connection, in order. */
    final List<String> ended = new CopyOnWriteArrayList<>();

    /** The behaviour for one connection, after the first byte of its request. */
    @FunctionalInterface
    public interface Behaviour {
        void serve(InputStream in, OutputStream out) throws IOException;
    }

    public OddServer(Behaviour behaviour) {
        this(plain(), behaviour);
    }

    OddServer(ServerSocket listener, Behaviour behaviour) {
        this.listener = listener;
        this.behaviour = behaviour;
        run(this::accept);
    }

    private static ServerSocket plain() {
        try {
            return new ServerSocket(0, 100, DialerRig.loopback());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends {@code words}, then waits until the client closes. */
    static OddServer sending(String words) {
        return new OddServer((in, out) -> out.write(words.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Answers the first request of each connection with this body. */
    public static OddServer answering(String headers, byte[] body) {
        String head =
                "HTTP/1.1 200 OK\r\n" + headers + "Connection: close\r\nContent-Length: " + body.length + "\r\n\r\n";
        return new OddServer((in, out) -> {
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(body);
        });
    }

    /** Sends {@code first}, then repeats {@code words} until the client closes. */
    static Behaviour repeats(String first, String words) {
        return (in, out) -> {
            out.write(first.getBytes(StandardCharsets.ISO_8859_1));
            while (true) {
                out.write(words.getBytes(StandardCharsets.ISO_8859_1));
            }
        };
    }

    void awaitRequests(int count) {
        Eventually.until(count + " requests have begun", () -> requests.get() == count);
    }

    /** Waits until this many connections have ended. */
    void awaitEnded(int count) {
        Eventually.until(count + " connections have ended", () -> ended.size() == count);
    }

    public int port() {
        return listener.getLocalPort();
    }

    private static void run(Runnable task) {
        Thread thread = new Thread(task, "odd server");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                open.add(socket);
                run(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        StringBuilder arrived = new StringBuilder();
        try (socket) {
            socket.getInputStream().read();
            requests.incrementAndGet();
            behaviour.serve(socket.getInputStream(), socket.getOutputStream());
            int b = socket.getInputStream().read();
            while (b >= 0) {
                arrived.append((char) b);
                b = socket.getInputStream().read();
            }
        } catch (IOException reset) {
            arrived.append('!');
        }
        ended.add(arrived.toString());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
