package io.rollcall.server.platform.tls;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContextOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;

/** A TLS context of the BoringSSL in gRPC's Netty. Its native memory is freed once it and all its engines are closed. */
final class BoringSsl implements ServerEngines.Context {
    /** The JDK's limit for a handshake message. BoringSSL would keep 100 KB. */
    private static final int MAX_CHAIN_BYTES = 32_768;

    /** More than the records of a handshake. */
    private static final int TRIAL_STEPS = 32;

    private final SslContext context;

    /** @throws UnsatisfiedLinkError if the library cannot be loaded */
    static void load() {
        OpenSsl.ensureAvailability();
    }

    /** @throws SSLException if BoringSSL cannot use the node's key or certificates */
    BoringSsl(KeyManager identity, AnyClientChain clients, List<String> applicationProtocols) throws SSLException {
        SslContextBuilder builder = SslContextBuilder.forServer(new OpenSslCachingX509KeyManagerFactory(
                        new KeyManagerFactoryWrapper(new Sha2Keys((X509ExtendedKeyManager) identity))))
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .protocols(ServerEngines.PROTOCOLS)
                .ciphers(ServerEngines.CIPHERS)
                .trustManager(clients)
                .clientAuth(clients.isWanted() ? ClientAuth.OPTIONAL : ClientAuth.NONE)
                .option(OpenSslContextOption.USE_TASKS, false)
                .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MAX_CHAIN_BYTES);
        if (!applicationProtocols.isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    applicationProtocols));
        }
        context = builder.build();
        // Clients resume with tickets, so the node keeps no sessions. BoringSSL creates and rotates the ticket keys.
        OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
        sessions.setSessionCacheEnabled(false);
        sessions.setTicketKeys();
        try {
            tryHandshake();
        } catch (SSLException unusable) {
            close();
            throw unusable;
        }
    }

    /** Runs a handshake in memory, because BoringSSL reads the key only then. It takes fewer kinds than the JDK. */
    private void tryHandshake() throws SSLException {
        SslContext trusting = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .option(OpenSslContextOption.USE_TASKS, false)
                .build();
        SSLEngine client = trusting.newEngine(ByteBufAllocator.DEFAULT);
        try (TlsEngine server = newEngine()) {
            ByteBuffer toServer = ByteBuffer.allocate(2 * MAX_CHAIN_BYTES);
            ByteBuffer toClient = ByteBuffer.allocate(2 * MAX_CHAIN_BYTES);
            for (int i = 0; i < TRIAL_STEPS; i++) {
                step(client, toClient, toServer);
                step(server.ssl(), toServer, toClient);
                if (server.isEstablished()) {
                    return;
                }
            }
            throw new SSLException("a trial handshake does not end");
        } finally {
            ReferenceCountUtil.release(client);
            ReferenceCountUtil.release(trusting);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer received, ByteBuffer sent) throws SSLException {
        engine.unwrap(received.flip(), ByteBuffer.allocate(received.limit()));
        received.compact();
        engine.wrap(ByteBuffer.allocate(0), sent);
    }

    @Override
    public TlsEngine newEngine() {
        return new TlsEngine(context.newEngine(ByteBufAllocator.DEFAULT));
    }

    @Override
    public void close() {
        ReferenceCountUtil.release(context);
    }
}
