package io.rollcall.server.platform.tls;

import io.rollcall.client.tls.CertificateNames;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * How a node uses TLS, for operators.
 *
 * @param certificate what the node shows to clients; empty if it speaks plain HTTP only
 * @param raftEnd the last day of the certificate for the Raft port; empty without one
 * @param warnings about all certificates of the node
 */
public record TlsReport(Optional<CertificateNames> certificate, Optional<LocalDate> raftEnd, List<String> warnings) {
    public static final TlsReport NONE = new TlsReport(Optional.empty(), Optional.empty(), List.of());

    public TlsReport {
        warnings = List.copyOf(warnings);
    }
}
