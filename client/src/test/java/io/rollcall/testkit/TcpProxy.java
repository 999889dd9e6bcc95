package io.rollcall.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/**
 * A TCP proxy on loopback that a test can break and repair, and that counts what it passes on. Dropped data arrives after
 * the repair, as TCP would retransmit it, unless the connection ends before.
 */
public final class TcpProxy implements AutoCloseable {
    /** A direction, from the view of the connecting side. */
    public enum Way {
        THERE,
        BACK
    }

    /** Sees each piece of data, and may replace it. */
    @FunctionalInterface
    public interface Tap {
        /**
         * Returns what is passed on.
         *
         * @param connection the number of the connection, from 1
         */
        byte[] pass(long connection, Way way, byte[] piece);
    }

    private final ServerSocket listener;
    private final SocketFactory outgoing;
    private final Tap tap;
    private InetSocketAddress target;
    private final Set<Stream> open = new LinkedHashSet<>();
    private final Set<Way> dropped = EnumSet.noneOf(Way.class);
    private final Map<Way, Duration> delays = new EnumMap<>(Way.class);
    private final Map<Way, Long> bytes = new EnumMap<>(Map.of(Way.THERE, 0L, Way.BACK, 0L));
    private boolean cut;
    private long connections;

    /** One direction of a connection. */
    private static final class Stream {
        private final Socket from;
        private final Socket to;
        private final Way way;
        private final long connection;
        private long carried;
        private boolean forgotten;

        Stream(Socket from, Socket to, Way way, long connection) {
            this.from = from;
            this.to = to;
            this.way = way;
            this.connection = connection;
        }
    }

    /** @param target port on loopback to connect to; 0 to refuse connections until {@link #leadTo} names one */
    public TcpProxy(int target) {
        this(target, (connection, way, piece) -> piece);
    }

    public TcpProxy(int target, Tap tap) {
        this(Ports.loopback(0), Ports.loopback(target), tap);
    }

    /** Creates a proxy that decrypts and encrypts again, so that the tap sees what was sent. */
    public TcpProxy(int target, Tap tap, SSLContext tls) {
        this(Ports.loopback(0), Ports.loopback(target), tap, tls.getServerSocketFactory(), tls.getSocketFactory());
    }

    public TcpProxy(InetSocketAddress address, InetSocketAddress target) {
        this(address, target, (connection, way, piece) -> piece);
    }

    private TcpProxy(InetSocketAddress address, InetSocketAddress target, Tap tap) {
        this(address, target, tap, ServerSocketFactory.getDefault(), SocketFactory.getDefault());
    }

    private TcpProxy(
            InetSocketAddress address,
            InetSocketAddress target,
            Tap tap,
            ServerSocketFactory incoming,
            SocketFactory outgoing) {
        this.target = target;
        this.tap = tap;
        this.outgoing = outgoing;
        try {
            listener = incoming.createServerSocket(address.getPort(), 100, address.getAddress());
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
        run(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Ends all connections, and sends new ones to another port on loopback. */
    public synchronized void leadTo(int port) {
        target = Ports.loopback(port);
        reset();
    }

    /** Ends all connections, and refuses new ones until {@link #heal}. */
    public synchronized void cut() {
        cut = true;
        reset();
    }

    /** Drops all data in these directions, without an error to either side. */
    public synchronized void drop(Way... ways) {
        dropped.addAll(List.of(ways));
    }

    /** Delays all data in a direction. */
    public synchronized void delay(Way way, Duration by) {
        delays.put(way, by);
    }

    /** Resets all connections, as a crashed machine does. New connections succeed. */
    public synchronized void reset() {
        open.forEach(stream -> reset(stream.from));
        notifyAll();
    }

    /**
     * Silently stops the busiest direction of a connection, like a firewall that drops an entry of its full connection
     * table. All others continue.
     */
    public synchronized void forgetBusiest() {
        open.stream()
                .max(Comparator.comparingLong(stream -> stream.carried))
                .ifPresent(busiest -> busiest.forgotten = true);
    }

    /** Repairs the link and delivers the data that was held back. */
    public synchronized void heal() {
        cut = false;
        dropped.clear();
        delays.clear();
        notifyAll();
    }

    /** Returns the number of connections so far. */
    public synchronized long connections() {
        return connections;
    }

    /** Returns the number of bytes so far, both ways together. */
    public synchronized long bytes() {
        return bytes(Way.THERE) + bytes(Way.BACK);
    }

    /** Returns the number of bytes in one direction so far. */
    public synchronized long bytes(Way way) {
        return bytes.getOrDefault(way, 0L);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                Socket far = outgoing.createSocket();
                run(() -> join(near, far));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void join(Socket near, Socket far) {
        try {
            InetSocketAddress to = target();
            far.connect(to, (int) Eventually.PATIENCE.toMillis());
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            List<Stream> both = admit(to, near, far);
            Thread there = run(() -> pump(both.get(0)));
            pump(both.get(1));
            there.join();
            forget(both);
        } catch (IOException refused) {
            reset(near);
            reset(far);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized InetSocketAddress target() throws IOException {
        if (cut || target.getPort() == 0) {
            throw new IOException("the link is cut");
        }
        return target;
    }

    private synchronized List<Stream> admit(InetSocketAddress to, Socket near, Socket far) throws IOException {
        if (!to.equals(target())) {
            throw new IOException("the target has changed");
        }
        connections++;
        List<Stream> both =
                List.of(new Stream(near, far, Way.THERE, connections), new Stream(far, near, Way.BACK, connections));
        open.addAll(both);
        return both;
    }

    private synchronized void forget(List<Stream> both) throws IOException {
        for (Stream stream : both) {
            open.remove(stream);
            stream.from.close();
        }
    }

    private void pump(Stream stream) {
        byte[] buffer = new byte[65_536];
        try {
            InputStream in = stream.from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                awaitPassage(stream, length);
                byte[] piece = tap.pass(stream.connection, stream.way, Arrays.copyOf(buffer, length));
                stream.to.getOutputStream().write(piece);
            }
            awaitPassage(stream, 0);
            stream.to.shutdownOutput();
        } catch (IOException ended) {
            reset(stream.from);
            reset(stream.to);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Counts a piece, and waits for its delay or while data is dropped. */
    private synchronized void awaitPassage(Stream stream, int length) throws InterruptedException, IOException {
        stream.carried += length;
        bytes.merge(stream.way, (long) length, Long::sum);
        long due = System.nanoTime()
                + delays.getOrDefault(stream.way, Duration.ZERO).toNanos();
        while (!stream.from.isClosed() && (stream.forgotten || dropped.contains(stream.way))) {
            wait();
        }
        for (long left = due - System.nanoTime(); left > 0 && !stream.from.isClosed(); left = due - System.nanoTime()) {
            wait(1 + left / 1_000_000);
        }
        if (stream.from.isClosed()) {
            throw new IOException("ended on the way");
        }
    }

    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException closed) {
            // There is nothing left to reset.
        }
    }

    private static Thread run(Runnable task) {
        Thread thread = new Thread(task, "proxy");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @Override
    public void close() {
        cut();
        try {
            listener.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
