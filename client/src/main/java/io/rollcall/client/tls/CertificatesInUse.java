package io.rollcall.client.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The certificates that a process has taken from its files.
 *
 * @param refusal why the present content of the files is not in use; empty if it is
 */
public record CertificatesInUse(List<X509Certificate> certificates, Optional<String> refusal) {
    public static final CertificatesInUse NONE = new CertificatesInUse(List.of(), Optional.empty());

    public CertificatesInUse {
        certificates = List.copyOf(certificates);
    }
}
