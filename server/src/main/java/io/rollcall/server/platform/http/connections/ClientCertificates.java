package io.rollcall.server.platform.http.connections;

import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.access.ProofLogins;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/**
 * Turns the certificate of a TLS session into a proof. No other class may read a client's chain, because the handshake
 * accepts any chain. Each connection is checked, also one that resumes a session. Thread-safe.
 */
public record ClientCertificates(TrustedFile authorities) {
    /** These headers mark a request from a proxy. The proxy's certificate must not authenticate its clients. */
    public static final List<String> PROXY_HEADERS = List.of("forwarded", "x-forwarded-for");

    private static final Attribute<ProofLogins.Held> PROOF =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.client-certificate");

    /** Types of names in a certificate (RFC 5280). */
    private static final int DNS = 2;

    private static final int URI = 6;

    private static final int USUAL_ENCODED_BYTES = 2_048;
    private static final int LONGEST_NAME = 60;

    /** The certificate that a client has presented, which may be invalid, and the heap size of its chain. */
    public record Shown(ProofLogins.Held proof, int chainBytes) {}

    /** Returns the client certificate of a request; null if there is none, or if the request came through a proxy. */
    public static ProofLogins.@Nullable Held of(HttpRequestPacket request) {
        ProofLogins.Held proof = PROOF.get(request.getConnection());
        for (int i = 0; proof != null && i < PROXY_HEADERS.size(); i++) {
            if (request.containsHeader(PROXY_HEADERS.get(i))) {
                return null;
            }
        }
        return proof;
    }

    /** Keeps the certificate of a completed handshake for the requests of its connection. */
    void keep(Connection<?> connection, SSLSession session) {
        read(session).ifPresent(shown -> {
            PROOF.set(connection, shown.proof);
            ConnectionMemory.of(connection).holdMore(ConnectionMemory.Use.TLS, shown.chainBytes);
        });
    }

    /**
     * Reads and verifies the client's certificate; empty if it sent none. Verifying signatures is slow, so call this on
     * the thread of the handshake.
     */
    Optional<Shown> read(SSLSession session) {
        try {
            X509Certificate[] chain = parsed(session.getPeerCertificates());
            return Optional.of(new Shown(proof(chain), heapBytes(chain)));
        } catch (SSLPeerUnverifiedException | CertificateException none) {
            return Optional.empty();
        }
    }

    /** BoringSSL's engine parses a certificate only at its first use, and would throw an unchecked exception then. */
    private static X509Certificate[] parsed(Certificate[] sent) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        X509Certificate[] chain = new X509Certificate[sent.length];
        for (int i = 0; i < sent.length; i++) {
            chain[i] = (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(sent[i].getEncoded()));
        }
        return chain;
    }

    /** Estimates the heap of a parsed chain. It is many times the encoded size, especially with many short names. */
    private static int heapBytes(X509Certificate[] chain) throws CertificateEncodingException {
        int bytes = 0;
        for (X509Certificate certificate : chain) {
            int encoded = certificate.getEncoded().length;
            bytes += 8 * encoded + 32 * Math.max(0, encoded - USUAL_ENCODED_BYTES);
        }
        return bytes;
    }

    private ProofLogins.Held proof(X509Certificate[] chain) {
        ChainCheck check = new ChainCheck(chain);
        ProofStanding first = check.trust.standing;
        if (first instanceof ProofStanding.Invalid invalid) {
            return refused(invalid);
        }
        try {
            return new ProofLogins.Held(new Proof(Proof.CERTIFICATE, "", claims(chain[0]), check.end), check);
        } catch (CertificateParsingException | InvalidNameException broken) {
            return refused(invalid(chain, "has names that cannot be read"));
        }
    }

    private static ProofLogins.Held refused(ProofStanding.Invalid why) {
        return new ProofLogins.Held(new Proof(Proof.CERTIFICATE, "", Map.of(), Instant.EPOCH), now -> why);
    }

    private static Map<String, List<String>> claims(X509Certificate certificate)
            throws CertificateParsingException, InvalidNameException {
        Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        List<String> common = new ArrayList<>();
        for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
            if (part.getType().equalsIgnoreCase("cn") && part.getValue() instanceof String name) {
                common.add(name);
            }
        }
        return Map.of("uri", ofType(URI, names), "dns", ofType(DNS, names), "cn", common);
    }

    private static List<String> ofType(int type, Collection<List<?>> names) {
        return names.stream()
                .filter(name -> name.get(0).equals(type))
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private static ProofStanding.Invalid invalid(X509Certificate[] chain, String problem) {
        return new ProofStanding.Invalid("the client certificate '"
                + Excerpt.of(owner(chain[0]), LONGEST_NAME) + "' from '"
                + Excerpt.of(chain[0].getIssuerX500Principal().getName(), LONGEST_NAME) + "' " + problem);
    }

    /** The subject, or else the first alternative name. A SPIFFE certificate needs no subject. */
    private static String owner(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        try {
            Collection<List<?>> names = subject.isEmpty() ? certificate.getSubjectAlternativeNames() : null;
            return Stream.ofNullable(names)
                    .flatMap(Collection::stream)
                    .map(name -> name.get(1))
                    .filter(String.class::isInstance)
                    .findFirst()
                    .map(Object::toString)
                    .orElse(subject);
        } catch (CertificateParsingException broken) {
            return subject;
        }
    }

    /** The result of checking a chain against one version of the CAs. */
    private record Trust(X509TrustManager version, ProofStanding standing) {}

    /** Checks the signatures again only after the CAs have changed. */
    private final class ChainCheck implements ProofStanding.Check {
        private final X509Certificate[] chain;
        private final Instant end;
        private volatile Trust trust;

        ChainCheck(X509Certificate[] chain) {
            this.chain = chain;
            end = Stream.of(chain)
                    .map(each -> each.getNotAfter().toInstant())
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            trust = verify();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // each request checks this, and a reload creates a new object
        public ProofStanding at(Instant now) {
            if (now.isAfter(end)) {
                return expired();
            }
            Trust known = trust;
            if (known.version != authorities.current()) {
                known = verify();
                trust = known;
            }
            return known.standing;
        }

        private ProofStanding expired() {
            return invalid(chain, "expired at " + end);
        }

        private Trust verify() {
            X509TrustManager version = authorities.current();
            try {
                chain[0].checkValidity();
                version.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
                return new Trust(version, ProofStanding.Valid.FULLY);
            } catch (CertificateExpiredException ended) {
                return new Trust(version, expired());
            } catch (CertificateNotYetValidException early) {
                return new Trust(
                        version,
                        invalid(
                                chain,
                                "is not valid before " + chain[0].getNotBefore().toInstant()));
            } catch (CertificateException refused) {
                Throwable cause = Objects.requireNonNullElse(refused.getCause(), refused);
                return new Trust(
                        version,
                        invalid(
                                chain,
                                "fails the check against tls.client-trusted-file: "
                                        + Excerpt.of(String.valueOf(cause.getMessage()), 100)));
            }
        }
    }
}
