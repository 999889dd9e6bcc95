package io.rollcall.client.tls;

import io.rollcall.client.loop.Loop;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The authorities whose certificates this process accepts, from a PEM file. Each handshake uses the newest file. The JDK
 * checks the certificates, and compares the name or address that was called with those in the certificate.
 */
public final class TrustedFile {
    private final ReloadedFiles<X509ExtendedTrustManager> files;

    private TrustedFile(Path file) throws UnusableFileException {
        this.files = new ReloadedFiles<>(List.of(file), (before, read) -> {
            List<X509Certificate> authorities = read.get(0).certificates();
            if (before != null && !hasValid(authorities) && hasValid(List.of(before.getAcceptedIssuers()))) {
                throw new UnusableFileException(file, "has only certificates that have expired or are not valid yet");
            }
            return checking(file, authorities);
        });
    }

    private static boolean hasValid(List<X509Certificate> authorities) {
        return authorities.stream().anyMatch(each -> Validity.problem(each).isEmpty());
    }

    /** Reads the file, which must be usable now. */
    public static TrustedFile open(Path file) throws UnusableFileException {
        return new TrustedFile(file);
    }

    private static X509ExtendedTrustManager checking(Path file, List<X509Certificate> authorities)
            throws UnusableFileException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("authority-" + i, authorities.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException unusable) {
            throw new UnusableFileException(file, "has unusable certificates: " + unusable.getMessage(), unusable);
        }
    }

    /** Looks at the file every 10 s, on an executor that may block, as long as the loop runs. */
    public void watch(Loop loop, Executor blocking) {
        files.watch(loop, blocking);
    }

    /** Looks at the file now. Blocks. */
    public void refresh() {
        files.refresh();
    }

    public CertificatesInUse inUse() {
        return new CertificatesInUse(List.of(files.value().getAcceptedIssuers()), files.refusal());
    }

    /** The trust manager of the newest file. It is the same object until the file changes. */
    public X509ExtendedTrustManager current() {
        return files.value();
    }

    /** A trust manager that always uses the newest file. */
    public TrustManager trustManager() {
        return new Newest(certificate -> false);
    }

    /** A context for clients, which stays valid when the file changes. */
    public SSLContext context() {
        return context(certificate -> false);
    }

    /**
     * A context for clients that also accept certificates without the name or address that was called.
     *
     * @param anywhere whether the owner of a certificate of these authorities may answer at any address
     */
    public SSLContext context(Predicate<X509Certificate> anywhere) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Newest(anywhere)}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has TLS", impossible);
        }
    }

    /** Hands everything on to the newest manager. Without the engine or socket, the JDK would compare no names. */
    private final class Newest extends X509ExtendedTrustManager {
        private final Predicate<X509Certificate> anywhere;

        Newest(Predicate<X509Certificate> anywhere) {
            this.anywhere = anywhere;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            files.value().checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            files.value().checkClientTrusted(chain, type, socket);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            files.value().checkClientTrusted(chain, type, engine);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            files.value().checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            if (anywhere.test(chain[0])) {
                files.value().checkServerTrusted(chain, type);
            } else {
                files.value().checkServerTrusted(chain, type, socket);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            if (anywhere.test(chain[0])) {
                files.value().checkServerTrusted(chain, type);
            } else {
                files.value().checkServerTrusted(chain, type, engine);
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return files.value().getAcceptedIssuers();
        }
    }
}
