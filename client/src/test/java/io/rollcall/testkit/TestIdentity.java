package io.rollcall.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A key with a certificate. It is self-signed, unless a {@link TestAuthority} issued it.
 *
 * @param store both in a PKCS #12 key store
 * @param key the key in PEM format
 * @param certificate the certificate in PEM format
 */
public record TestIdentity(Path store, Path key, Path certificate) {
    public static final String PASSWORD = "for-a-test-only";
    static final String ALIAS = "test";

    static {
        // The password is no secret, and 10,000 rounds for each key store would take most of the time of a TLS test.
        for (String use : List.of("keyPbe", "certPbe", "mac")) {
            System.setProperty("keystore.pkcs12." + use + "IterationCount", "1");
        }
    }

    /** Creates an identity for 127.0.0.1 and localhost. */
    public static TestIdentity create(Path folder, String name) {
        return create(folder, name, "ip:127.0.0.1,dns:localhost");
    }

    /** Creates a certificate for {@code hosts}, such as {@code dns:db.example}. */
    public static TestIdentity create(Path folder, String name, String hosts) {
        Certificates.Party self = party(name);
        return issue(folder, self, self, hosts, Duration.ZERO, Duration.ofDays(30));
    }

    static Certificates.Party party(String name) {
        return party(name, "EC", 256);
    }

    static Certificates.Party party(String name, String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return new Certificates.Party(name, generator.generateKeyPair());
        } catch (GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /**
     * Signs a certificate, and writes the files.
     *
     * @param age how long ago it began
     * @param left how long from now it lasts
     * @param above the certificates that follow it in its chain
     */
    static TestIdentity issue(
            Path folder,
            Certificates.Party subject,
            Certificates.Party issuer,
            String hosts,
            Duration age,
            Duration left,
            Certificate... above) {
        String name = subject.name();
        TestIdentity made = new TestIdentity(
                folder.resolve(name + ".p12"), folder.resolve(name + ".key"), folder.resolve(name + ".crt"));
        try {
            Instant now = Instant.now();
            List<Certificate> chain = new ArrayList<>(List.of(above));
            chain.add(0, Certificates.sign(subject, issuer, hosts, now.minus(age), now.plus(left)));
            made.write(subject.keys().getPrivate(), chain);
            return made;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void write(Key secret, List<Certificate> chain) throws IOException, GeneralSecurityException {
        Files.writeString(key, pem("PRIVATE KEY", secret.getEncoded()));
        StringBuilder text = new StringBuilder();
        for (Certificate each : chain) {
            text.append(pem("CERTIFICATE", each.getEncoded()));
        }
        Files.writeString(certificate, text);
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(ALIAS, secret, PASSWORD.toCharArray(), chain.toArray(Certificate[]::new));
        try (OutputStream out = Files.newOutputStream(store)) {
            keys.store(out, PASSWORD.toCharArray());
        }
    }

    /** Reads the identity's own certificate. */
    public Certificate first() {
        try (InputStream in = Files.newInputStream(certificate)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static String pem(String what, byte[] bytes) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + what + "-----\n" + lines + "\n-----END " + what + "-----\n";
    }

    KeyStore keys() throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        return keys;
    }

    /** Returns the context of a server with this identity. */
    public SSLContext serving() throws IOException, GeneralSecurityException {
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys(), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), null, null);
        return context;
    }

    /** Returns the context of a client that trusts only these identities. */
    public static SSLContext trusting(String protocol, TestIdentity... identities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (TestIdentity identity : identities) {
            trusted.setCertificateEntry(identity.store.toString(), identity.first());
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
