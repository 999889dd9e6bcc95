package io.rollcall.server.protocol.dns;

import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.io.IOException;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries over TCP, on one thread that never waits for a client. At the limit of connections, a new one replaces
 * the one that has been idle longest, so open connections cannot block new clients.
 */
final class TcpListener implements Runnable {

    /** A connection that completes no query for this long is closed. */
    static final Duration IDLE = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(TcpListener.class);
    private static final long SWEEP_MILLIS = 250;
    private static final long NO_TIMEOUT = 0;

    /** The kernel's default costs megabytes for each client that does not read. */
    private static final int SEND_BUFFER = 65_536;

    /** The part of the share of unread answers that DNS may take. HTTP refuses large answers from three quarters on. */
    private static final int UNREAD_PERCENT = 25;

    private final ServerSocketChannel server;
    private final Selector selector;
    private final SelectionKey accepting;
    private final Responder responder;
    private final WaitingQueries waiting;
    private final HeapBudget budget;
    private final DnsMetrics metrics;
    private final LongSupplier nanos;
    private final int maxConnections;

    /** The least recently active one first. */
    private final Set<TcpConnection> connections = new LinkedHashSet<>();

    /** What other threads have handed over: one task for each waiting query. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The heap of all responses that their clients have not read yet. */
    private long unreadBytes;

    private volatile boolean stopped;

    TcpListener(
            NodeContext node,
            ServerSocketChannel server,
            Responder responder,
            WaitingQueries waiting,
            DnsMetrics metrics)
            throws IOException {
        this.server = server;
        this.selector = Selector.open();
        this.accepting = server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        this.responder = responder;
        this.waiting = waiting;
        this.budget = node.budget();
        this.metrics = metrics;
        this.nanos = node.environment()::nanos;
        this.maxConnections = node.config().get(DnsFeature.CONNECTIONS);
    }

    @Override
    public void run() {
        try (selector;
                server) {
            while (!stopped) {
                boolean isPaused = accepting.interestOps() == 0;
                selector.select(this::handle, isPaused || !connections.isEmpty() ? SWEEP_MILLIS : NO_TIMEOUT);
                if (isPaused) {
                    accepting.interestOps(SelectionKey.OP_ACCEPT);
                }
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                closeIdle();
            }
        } catch (IOException failed) {
            log.error("DNS over TCP has stopped; restart this node", failed);
        } finally {
            List.copyOf(connections).forEach(this::close);
        }
    }

    /** Makes {@link #run} close all sockets and return. Any thread may call this. */
    void stop() {
        stopped = true;
        selector.wakeup();
    }

    private void execute(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    private void handle(SelectionKey key) {
        if (!(key.attachment() instanceof TcpConnection connection)) {
            accept();
            return;
        }
        try {
            if (key.isValid() && proceed(connection)) {
                if (connection.isAllowed) {
                    markActive(connection);
                } else {
                    close(connection);
                }
            }
        } catch (IOException ended) {
            log.debug("a DNS connection has ended", ended);
            close(connection);
        }
        while (unreadBytes > budget.capacity(Share.UNREAD_ANSWERS) / 100 * UNREAD_PERCENT) {
            metrics.droppedConnections.increment();
            close(connections.stream()
                    .filter(slow -> slow.unreadBytes() > 0)
                    .findFirst()
                    .orElseThrow());
        }
    }

    private boolean proceed(TcpConnection connection) throws IOException {
        unreadBytes -= connection.unreadBytes();
        try {
            return connection.proceed();
        } finally {
            unreadBytes += connection.unreadBytes();
        }
    }

    private void accept() {
        try {
            SocketChannel channel = server.accept();
            if (channel != null && !admit(channel)) {
                channel.close();
            }
        } catch (IOException failed) {
            // Without a pause, a process that has no file descriptors left would try again at full speed.
            accepting.interestOps(0);
            log.warn("DNS cannot accept a connection: {}", failed.getMessage());
        }
    }

    private boolean admit(SocketChannel channel) {
        InetAddress client = channel.socket().getInetAddress();
        if (!reserve(client)) {
            return false;
        }
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER);
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            TcpConnection connection = new TcpConnection(key, client, responder, budget, waiting, this::execute);
            key.attach(connection);
            markActive(connection);
            metrics.connections = connections.size();
            return true;
        } catch (IOException gone) {
            budget.giveBack(Share.CONNECTIONS, TcpConnection.BYTES);
            return false;
        }
    }

    /** Takes room for a connection. Clients outside {@code dns.allow} get only free room, and lose it first. */
    private boolean reserve(InetAddress client) {
        if (connections.size() < maxConnections && budget.tryTake(Share.CONNECTIONS, TcpConnection.BYTES)) {
            return true;
        }
        metrics.droppedConnections.increment();
        if (connections.isEmpty() || !responder.isAllowed(client)) {
            return false;
        }
        close(connections.stream()
                .filter(connection -> !connection.isAllowed)
                .findFirst()
                .orElse(connections.iterator().next()));
        budget.take(Share.CONNECTIONS, TcpConnection.BYTES);
        return true;
    }

    private void markActive(TcpConnection connection) {
        connection.activeNanos = nanos.getAsLong();
        connections.remove(connection);
        connections.add(connection);
    }

    private void closeIdle() {
        long now = nanos.getAsLong();
        while (!connections.isEmpty() && now - connections.iterator().next().activeNanos >= IDLE.toNanos()) {
            close(connections.iterator().next());
        }
    }

    private void close(TcpConnection connection) {
        if (connections.remove(connection)) {
            unreadBytes -= connection.unreadBytes();
            budget.giveBack(Share.CONNECTIONS, TcpConnection.BYTES);
            metrics.connections = connections.size();
        }
        try {
            connection.close();
        } catch (IOException failed) {
            log.debug("a DNS connection did not close well", failed);
        }
    }
}
