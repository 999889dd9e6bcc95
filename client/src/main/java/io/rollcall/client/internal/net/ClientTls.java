package io.rollcall.client.internal.net;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The TLS context of a client that sends a certificate. Each renewed certificate gets a new context, because a resumed
 * session keeps the certificate of its first handshake. Thread-safe.
 */
public final class ClientTls {
    private final Optional<TrustedFile> trusted;
    private final IdentityFiles identity;
    private List<X509Certificate> chain = List.of();
    private Optional<SSLContext> context = Optional.empty();

    private ClientTls(Optional<TrustedFile> trusted, IdentityFiles identity) {
        this.trusted = trusted;
        this.identity = identity;
    }

    /** Returns the source of {@link BlockingHttp.Options#tls}. Each call of it reads the identity's files again. */
    public static Supplier<Optional<SSLContext>> of(Optional<TrustedFile> trusted, Optional<IdentityFiles> identity) {
        if (identity.isPresent()) {
            return new ClientTls(trusted, identity.get())::newest;
        }
        Optional<SSLContext> fixed = trusted.map(TrustedFile::context);
        return () -> fixed;
    }

    private Optional<SSLContext> newest() {
        identity.refresh();
        synchronized (this) {
            List<X509Certificate> now = identity.chain();
            if (!now.equals(chain)) {
                context = Optional.of(create());
                chain = now;
            }
            return context;
        }
    }

    private SSLContext create() {
        try {
            SSLContext created = SSLContext.getInstance("TLS");
            created.init(
                    new KeyManager[] {identity.keyManager()},
                    trusted.map(file -> new TrustManager[] {file.trustManager()})
                            .orElse(null),
                    null);
            return created;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has TLS", impossible);
        }
    }
}
