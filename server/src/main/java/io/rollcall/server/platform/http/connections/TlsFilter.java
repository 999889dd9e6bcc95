package io.rollcall.server.platform.http.connections;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.platform.http.connections.ConnectionMemory.Use;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChain;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.ssl.SSLBaseFilter;
import org.glassfish.grizzly.ssl.SSLConnectionContext;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.ssl.SSLUtils;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts connections that begin with a TLS handshake, and leaves the others as they are, so that one port takes HTTPS
 * and HTTP. The deadline of a handshake is that of the first request.
 *
 * <p>Grizzly's filter waits for the rest of a renegotiation or key update on the thread that reads all connections, and
 * loses what follows it. This one never waits: it refuses renegotiation, and answers a key update at once.
 */
final class TlsFilter extends SSLBaseFilter {
    /** The first byte of a TLS handshake. No HTTP request begins with it. */
    private static final byte HANDSHAKE = 22;

    /** An engine with its session and ciphers, as measured. */
    private static final int ENGINE_BYTES = 6_144;

    /** What an engine needs in addition during its handshake, without the received messages. */
    private static final int HANDSHAKE_BYTES = 10_240;

    private static final Attribute<Boolean> PLAIN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.plain");

    private static final Attribute<SSLException> FAILURE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.tls-failure");

    final HandshakeFailures failures;

    /** Null if the node asks for no client certificates. */
    final @Nullable ClientCertificates clients;

    TlsFilter(IdentityFiles identity, @Nullable TrustedFile clientAuthorities) {
        super(new Engines(identity, clientAuthorities).setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"}));
        this.clients = clientAuthorities == null ? null : new ClientCertificates(clientAuthorities);
        this.failures = new HandshakeFailures(() -> identity.chain().get(0));
    }

    /** Removes weak ciphers. Grizzly's own setting for ciphers has no effect. */
    private static final class Engines extends SSLEngineConfigurator {
        /** The suites of TLS 1.3, and those of TLS 1.2 with forward secrecy and AEAD (RFC 9325, 4.2). */
        private static final Predicate<String> STRONG = Pattern.compile(
                        "TLS_(ECDHE_.*_WITH_)?(AES_[0-9]+_GCM|CHACHA20_POLY1305)_.*")
                .asMatchPredicate();

        private final IdentityFiles identity;
        private final @Nullable TrustedFile clientAuthorities;

        /** The client CAs that the current TLS context advertises in its handshakes. */
        private @Nullable X509TrustManager named;

        Engines(IdentityFiles identity, @Nullable TrustedFile clientAuthorities) {
            super(context(identity, clientAuthorities), false, false, clientAuthorities != null);
            this.identity = identity;
            this.clientAuthorities = clientAuthorities;
        }

        @Override
        public SSLEngine createSSLEngine(String peerHost, int peerPort) {
            if (clientAuthorities != null) {
                forgetSessionsBefore(clientAuthorities.current());
            }
            return super.createSSLEngine(peerHost, peerPort);
        }

        /**
         * Discards the TLS sessions when the CAs change. A client whose CA was missing has sent no certificate, and
         * would never send one in a resumed session.
         */
        private synchronized void forgetSessionsBefore(X509TrustManager authorities) {
            if (!authorities.equals(named)) {
                named = authorities;
                sslContext = context(identity, clientAuthorities);
            }
        }

        @Override
        public SSLEngine configure(SSLEngine engine) {
            SSLEngine configured = super.configure(engine);
            configured.setEnabledCipherSuites(Stream.of(configured.getEnabledCipherSuites())
                    .filter(STRONG)
                    .toArray(String[]::new));
            return configured;
        }
    }

    private static SSLContext context(IdentityFiles identity, @Nullable TrustedFile clientAuthorities) {
        TrustManager[] trust =
                clientAuthorities == null ? null : new TrustManager[] {new AnyClientChain(clientAuthorities)};
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {identity.keyManager()}, trust, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has TLS", impossible);
        }
    }

    /** Whether received bytes belong to a handshake, which takes long, and not to a request. */
    static boolean isHandshake(Connection<?> connection, Buffer received) {
        SSLEngine engine = SSLUtils.getSSLEngine(connection);
        return engine == null
                ? !PLAIN.isSet(connection) && received.get(received.position()) == HANDSHAKE
                : SSLUtils.isHandshaking(engine);
    }

    /** Grizzly's short cut, which this leaves out, would begin a handshake before the first byte is there. */
    @Override
    public void onAdded(FilterChain chain) {}

    @Override
    public void onRemoved(FilterChain chain) {}

    @Override
    public NextAction handleRead(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        if (SSLUtils.getSSLEngine(connection) == null && !isHandshake(connection, context.getMessage())) {
            PLAIN.set(connection, true);
            return context.getInvokeAction();
        }
        context.setMessage(ReceivedBytes.compact(context.getMessage()));
        SSLEngine engine = SSLUtils.getSSLEngine(connection);
        try {
            return engine == null || SSLUtils.isHandshaking(engine) ? shakeHands(context) : super.handleRead(context);
        } catch (SSLException failed) {
            FAILURE.set(connection, failed);
            sendAlert(context);
            throw failed;
        }
    }

    private NextAction shakeHands(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        ConnectionMemory memory = ConnectionMemory.of(connection);
        memory.hold(Use.TLS, ENGINE_BYTES + HANDSHAKE_BYTES);
        Buffer received = context.getMessage();
        int end = received.limit();
        NextAction next = super.handleRead(context);
        forgetOutputBuffer(connection);
        if (!SSLUtils.isHandshaking(SSLUtils.getSSLEngine(connection))) {
            memory.hold(Use.TLS, ENGINE_BYTES);
            if (clients != null) {
                clients.keep(connection, SSLUtils.getSSLEngine(connection).getSession());
            }
            // The start of a request may follow the handshake.
            memory.hold(Use.TLS_INPUT, end);
        }
        return next;
    }

    /** Grizzly keeps the 33 KB into which it wrote handshake messages. Only its cloner drops the reference. */
    private static void forgetOutputBuffer(Connection<?> connection) {
        COPY_CLONER.clone(connection, Buffers.EMPTY_BUFFER);
    }

    /** Reports a failed handshake. Some clients only close the connection when they refuse a certificate. */
    @Override
    public NextAction handleClose(FilterChainContext context) {
        Connection<?> connection = context.getConnection();
        SSLEngine engine = SSLUtils.getSSLEngine(connection);
        SSLException failure = FAILURE.get(connection);
        if (engine != null && (failure != null || SSLUtils.isHandshaking(engine))) {
            boolean cutOff = failure == null && connection.getCloseReason().getType() == CloseType.LOCALLY;
            failures.report(
                    connection,
                    cutOff
                            ? "it was incomplete after 10 s, or when this node stopped or needed the memory"
                            : failure == null ? null : failure.getMessage());
        }
        return context.getInvokeAction();
    }

    @Override
    @SuppressWarnings("unchecked") // Grizzly declares a raw type
    public NextAction handleWrite(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        SSLEngine engine = SSLUtils.getSSLEngine(connection);
        if (engine == null) {
            return context.getInvokeAction();
        }
        // Records must leave in the order in which the engine made them.
        synchronized (connection) {
            Buffer records = TlsRecords.encrypt(engine, context.getMessage(), context.getMemoryManager());
            FilterChainContext.TransportContext write = context.getTransportContext();
            context.write(null, records, write.getCompletionHandler(), write.isBlocking());
        }
        return context.getStopAction();
    }

    /** Tells the client why this node ends the connection, such as an unknown version of TLS. */
    private static void sendAlert(FilterChainContext context) throws SSLException {
        SSLEngine engine = SSLUtils.getSSLEngine(context.getConnection());
        if (engine != null && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            ByteBuffer alert = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), alert);
            context.write(Buffers.wrap(context.getMemoryManager(), alert.flip()));
        }
    }

    /** Decrypts all records that have arrived completely, and passes their content on as one buffer. */
    @Override
    protected NextAction unwrapAll(FilterChainContext context, SSLConnectionContext tls) throws SSLException {
        Buffer input = context.getMessage();
        SSLEngine engine = tls.getSslEngine();
        MemoryManager<?> memory = context.getMemoryManager();
        ConnectionMemory ofConnection = ConnectionMemory.of(context.getConnection());
        Buffer output = null;
        for (int length = SSLUtils.getSSLPacketSize(input);
                length > 0 && input.remaining() >= length;
                length = SSLUtils.getSSLPacketSize(input)) {
            int end = input.position() + length;
            Buffer plain = memory.allocate(length);
            SSLEngineResult result = engine.unwrap(input.toByteBuffer(input.position(), end), plain.toByteBuffer());
            input.position(end);
            if (result.bytesProduced() > 0) {
                plain.position(result.bytesProduced());
                plain.trim();
                output = Buffers.appendBuffers(memory, output, plain);
            } else {
                // The engine may keep the record as a part of a message, such as a key update.
                ofConnection.holdMore(Use.TLS, length);
            }
            if (SSLUtils.isHandshaking(engine)) {
                answerKeyUpdate(context, tls);
            }
            if (result.getStatus() != SSLEngineResult.Status.OK) {
                // The client has closed its side. It sends nothing more.
                break;
            }
        }
        ofConnection.hold(Use.TLS_INPUT, input.hasRemaining() ? ReceivedBytes.heapBytes(input) : 0);
        Buffer rest = input.hasRemaining() ? input.split(input.position()) : null;
        input.tryDispose();
        if (output == null || !output.hasRemaining()) {
            return context.getStopAction(rest);
        }
        context.setMessage(output);
        return context.getInvokeAction(rest);
    }

    private void answerKeyUpdate(FilterChainContext context, SSLConnectionContext tls) throws SSLException {
        SSLEngine engine = tls.getSslEngine();
        if (engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP
                && !engine.getSession().getProtocol().equals("TLSv1.3")) {
            throw new SSLException("it began a second handshake within a connection, which this server refuses");
        }
        // Records must leave in the order in which the engine made them, also those that other threads write.
        synchronized (context.getConnection()) {
            try {
                doHandshakeStep(tls, context, null);
                forgetOutputBuffer(context.getConnection());
            } catch (SSLException failed) {
                throw failed;
            } catch (IOException failed) {
                throw new SSLException(failed);
            }
        }
    }
}
