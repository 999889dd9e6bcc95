package io.rollcall.client.tls;

import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Checks the dates of a certificate with the system clock, as a handshake does. */
final class Validity {
    private Validity() {}

    /** Returns a clause such as "expired at ..."; empty if the certificate is valid now. */
    static Optional<String> problem(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return Optional.empty();
        } catch (CertificateExpiredException ended) {
            return Optional.of("expired at " + certificate.getNotAfter().toInstant());
        } catch (CertificateNotYetValidException early) {
            return Optional.of("begins at " + certificate.getNotBefore().toInstant());
        }
    }
}
