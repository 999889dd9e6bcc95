package io.rollcall.server.platform.tls;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the TLS engines for the clients of one protocol, with the node's current certificate. Thread-safe. */
public final class ServerEngines implements AutoCloseable {
    static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** The suites of TLS 1.3, and those of TLS 1.2 with forward secrecy and AEAD (RFC 9325, 4.2). */
    static final List<String> CIPHERS = List.of(
            "TLS_AES_256_GCM_SHA384",
            "TLS_AES_128_GCM_SHA256",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");

    private static final Logger log = LoggerFactory.getLogger(ServerEngines.class);

    /** Engines that can resume each other's sessions. */
    interface Context {
        TlsEngine newEngine();

        /** The existing engines go on working. */
        default void close() {}
    }

    /**
     * Each version of the files gets a new context. BoringSSL may not take a new key. And a client whose CA was missing
     * has sent no certificate, and would never send one in a resumed session.
     */
    private record Version(List<X509Certificate> chain, Optional<X509TrustManager> clientAuthorities) {}

    private final IdentityFiles identity;
    private final Optional<TrustedFile> clientAuthorities;
    private final NativeCrypto crypto;
    private final List<String> applicationProtocols;

    /** These three are guarded by this. */
    private @Nullable Version version;

    private @Nullable Context context;
    private boolean isClosed;

    ServerEngines(
            IdentityFiles identity,
            Optional<TrustedFile> clientAuthorities,
            NativeCrypto crypto,
            List<String> applicationProtocols) {
        this.identity = identity;
        this.clientAuthorities = clientAuthorities;
        this.crypto = crypto;
        this.applicationProtocols = applicationProtocols;
    }

    /** Creates an engine. The first call can take a second. */
    public synchronized TlsEngine newEngine() {
        Version now = new Version(identity.chain(), clientAuthorities.map(TrustedFile::current));
        if (context == null || !now.equals(version)) {
            closeContext();
            context = newContext(new AnyClientChain(now.clientAuthorities
                    .map(X509TrustManager::getAcceptedIssuers)
                    .orElseGet(() -> new X509Certificate[0])));
            version = now;
        }
        return context.newEngine();
    }

    private Context newContext(AnyClientChain clients) {
        if (!isClosed && crypto.hasEngine()) {
            try {
                return new BoringSsl(identity.keyManager(), clients, applicationProtocols);
            } catch (SSLException unusable) {
                log.info(
                        "this node uses the slower TLS of Java, because BoringSSL cannot use its certificate ({}); it takes keys of RSA, P-256 and P-384",
                        unusable.getMessage());
            }
        }
        try {
            SSLContext jdk = SSLContext.getInstance("TLS");
            jdk.init(new KeyManager[] {identity.keyManager()}, new TrustManager[] {clients}, null);
            return () -> configured(jdk.createSSLEngine(), clients);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has TLS", impossible);
        }
    }

    private TlsEngine configured(SSLEngine engine, AnyClientChain clients) {
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS.toArray(String[]::new));
        parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                .filter(CIPHERS::contains)
                .toArray(String[]::new));
        parameters.setWantClientAuth(clients.isWanted());
        parameters.setApplicationProtocols(applicationProtocols.toArray(String[]::new));
        engine.setSSLParameters(parameters);
        return new TlsEngine(engine);
    }

    private void closeContext() {
        if (context != null) {
            context.close();
            context = null;
        }
    }

    /** A handshake that still begins uses the JDK, whose context needs no closing. */
    @Override
    public synchronized void close() {
        isClosed = true;
        closeContext();
    }
}
