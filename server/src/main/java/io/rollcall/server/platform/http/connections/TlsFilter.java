package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.http.connections.ConnectionMemory.Use;
import io.rollcall.server.platform.tls.ServerEngines;
import io.rollcall.server.platform.tls.TlsEngine;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.ssl.SSLUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decrypts connections that begin with a TLS handshake, and leaves the others as they are, so that one port takes HTTPS
 * and HTTP. The deadline of a handshake is that of the first request.
 *
 * <p>Grizzly's own filter keeps 33 KB for each connection, and waits for a renegotiation or key update on the thread
 * that reads all connections. This one never waits, and refuses renegotiation.
 */
final class TlsFilter extends BaseFilter {
    private static final Logger log = LoggerFactory.getLogger(TlsFilter.class);

    /** An engine with its session and ciphers, as measured. Native memory counts as if it were in the heap. */
    private static final int ENGINE_BYTES = 6_144;

    /** The further memory of an engine during its handshake, without the received messages. */
    private static final int HANDSHAKE_BYTES = 10_240;

    /** The length of an encrypted alert in TLS 1.3, with the JDK's padding. */
    private static final int ALERT_BYTES = 40;

    private static final Attribute<Boolean> PLAIN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.plain");
    private static final Attribute<Secured> SECURED = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.tls");

    enum Phase {
        PLAIN,
        /** The node has not answered the ClientHello yet. */
        HELLO,
        HANDSHAKE,
        /** The rest of the handshake costs less than a change of thread: BoringSSL, without client certificates. */
        FINISHING,
        ESTABLISHED
    }

    private static final class Secured {
        final TlsEngine engine;

        /** Guarded by the connection, because records must leave in the order in which the engine made them. */
        final TlsRecords records;

        volatile Phase phase = Phase.HELLO;
        volatile @Nullable SSLException failure;

        Secured(TlsEngine engine, MemoryManager<?> memory) {
            this.engine = engine;
            this.records = new TlsRecords(engine, memory);
        }
    }

    private final ServerEngines engines;
    private final HandshakeFailures failures;
    private final Optional<ClientCertificates> clients;

    TlsFilter(ServerEngines engines, HandshakeFailures failures, Optional<ClientCertificates> clients) {
        this.engines = engines;
        this.failures = failures;
        this.clients = clients;
    }

    static Phase phase(Connection<?> connection, Buffer received) {
        Secured tls = SECURED.get(connection);
        if (tls != null) {
            return tls.phase;
        }
        return PLAIN.isSet(connection) || received.get(received.position()) != TlsRecords.HANDSHAKE
                ? Phase.PLAIN
                : Phase.HELLO;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        Secured tls = SECURED.get(connection);
        if (tls == null) {
            if (phase(connection, context.getMessage()) == Phase.PLAIN) {
                PLAIN.set(connection, true);
                return context.getInvokeAction();
            }
            tls = secure(connection);
        }
        Buffer input = ReceivedBytes.compact(context.getMessage());
        Buffer output;
        try {
            output = decryptAll(context, tls, input);
        } catch (SSLException failed) {
            tls.failure = failed;
            throw failed;
        }
        if (tls.phase == Phase.ESTABLISHED) {
            ConnectionMemory.of(connection)
                    .hold(Use.TLS_INPUT, input.hasRemaining() ? ReceivedBytes.heapBytes(input) : 0);
        }
        Buffer rest = input.hasRemaining() ? input.split(input.position()) : null;
        input.tryDispose();
        if (output == null) {
            return context.getStopAction(rest);
        }
        context.setMessage(output);
        return context.getInvokeAction(rest);
    }

    private Secured secure(Connection<?> connection) {
        TlsEngine engine = engines.newEngine();
        Secured tls = new Secured(engine, connection.getMemoryManager());
        SECURED.set(connection, tls);
        // The HTTP codec calls a request secure if its connection has an engine.
        SSLUtils.setSSLEngine(connection, engine.ssl());
        CloseListener<Closeable, CloseType> free = (closed, type) -> engine.close();
        connection.addCloseListener(free);
        ConnectionMemory.of(connection).hold(Use.TLS, ENGINE_BYTES + HANDSHAKE_BYTES);
        return tls;
    }

    /** Consumes the records that have arrived completely, and returns their application data, if any. */
    private @Nullable Buffer decryptAll(FilterChainContext context, Secured tls, Buffer input) throws SSLException {
        ConnectionMemory memory = ConnectionMemory.of(context.getConnection());
        Buffer output = null;
        for (int length = TlsRecords.nextLength(input); length > 0; length = TlsRecords.nextLength(input)) {
            if (output != null && length <= ALERT_BYTES) {
                // The request goes first, because the native engine encrypts no answer after the client's close_notify.
                break;
            }
            if (tls.phase == Phase.ESTABLISHED && input.get(input.position()) == TlsRecords.HANDSHAKE) {
                throw new SSLException("it began a second handshake within a connection, which this server rejects");
            }
            boolean wasEstablished = tls.phase == Phase.ESTABLISHED;
            Buffer plain = decrypt(context, tls, input, length);
            output = Buffers.appendBuffers(context.getMemoryManager(), output, plain);
            if (!wasEstablished && tls.phase == Phase.ESTABLISHED) {
                memory.hold(Use.TLS, ENGINE_BYTES);
                clients.ifPresent(
                        it -> it.keep(context.getConnection(), tls.engine.ssl().getSession()));
            } else if (wasEstablished && plain == null) {
                // The engine may keep the record as a part of a message, such as a key update.
                memory.holdMore(Use.TLS, length);
            }
        }
        return output;
    }

    private @Nullable Buffer decrypt(FilterChainContext context, Secured tls, Buffer input, int length)
            throws SSLException {
        synchronized (context.getConnection()) {
            try {
                Buffer plain = tls.records.decrypt(input, length);
                // The write of the session tickets closes the connection if the client has reset it.
                if ((tls.phase == Phase.HANDSHAKE || tls.phase == Phase.FINISHING) && tls.engine.isEstablished()) {
                    tls.phase = Phase.ESTABLISHED;
                }
                return plain;
            } finally {
                Buffer answer = tls.records.takeUnsent();
                if (answer.hasRemaining()) {
                    if (tls.phase == Phase.HELLO) {
                        tls.phase = tls.engine.isNative() && clients.isEmpty() ? Phase.FINISHING : Phase.HANDSHAKE;
                    }
                    context.write(answer);
                }
            }
        }
    }

    /**
     * Sends close_notify, or reports a failed handshake. Some clients only close the connection when they refuse a
     * certificate. Grizzly calls this for every kind of close, while the socket is still open.
     */
    @Override
    public NextAction handleClose(FilterChainContext context) {
        Connection<?> connection = context.getConnection();
        Secured tls = SECURED.get(connection);
        SSLException failure = tls == null ? null : tls.failure;
        if (failure != null) {
            failures.report(connection, failure.getMessage());
        } else if (tls != null && tls.phase != Phase.ESTABLISHED) {
            failures.report(
                    connection,
                    connection.getCloseReason().getType() == CloseType.LOCALLY
                            ? "it was incomplete after 10 s, or when this node stopped or needed the memory"
                            : null);
        } else if (tls != null) {
            sendCloseNotify((NIOConnection) connection, tls);
        }
        return context.getInvokeAction();
    }

    /** Writes to the socket without blocking, because Grizzly's queue takes nothing from a closing connection. */
    private static void sendCloseNotify(NIOConnection connection, Secured tls) {
        SocketChannel socket = (SocketChannel) connection.getChannel();
        synchronized (connection) {
            if (ConnectionMemory.of(connection).hasUnsentOutput()) {
                // Without the alert, the client knows that its answer is incomplete.
                return;
            }
            try {
                ByteBuffer alert = tls.records.closeNotify().toByteBuffer();
                socket.write(alert);
                if (alert.hasRemaining()) {
                    // The last answer has filled the kernel's buffer.
                    socket.setOption(
                            StandardSocketOptions.SO_SNDBUF, 2 * socket.getOption(StandardSocketOptions.SO_SNDBUF));
                    socket.write(alert);
                }
            } catch (IOException gone) {
                log.debug("a client left before close_notify: {}", gone.getMessage());
            }
        }
    }

    @Override
    @SuppressWarnings("unchecked") // Grizzly declares a raw type
    public NextAction handleWrite(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        Secured tls = SECURED.get(connection);
        if (tls == null) {
            return context.getInvokeAction();
        }
        synchronized (connection) {
            tls.records.encrypt(context.getMessage());
            FilterChainContext.TransportContext write = context.getTransportContext();
            context.write(null, tls.records.takeUnsent(), write.getCompletionHandler(), write.isBlocking());
        }
        return context.getStopAction();
    }
}
