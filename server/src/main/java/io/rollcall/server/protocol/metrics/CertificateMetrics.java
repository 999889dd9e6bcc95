package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.tls.TlsReport;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** The certificates of the node. */
record CertificateMetrics(TlsReport tls, InstantSource wall) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric expiry = page.gauge(
                "registry_tls_certificate_expiry_seconds",
                "Time until the last day of the certificate for clients (server) or for the Raft port (raft) begins;"
                        + " negative afterwards",
                "use");
        tls.certificate().ifPresent(certificate -> expiry.add(secondsUntil(certificate.end()), "server"));
        tls.raftEnd().ifPresent(end -> expiry.add(secondsUntil(end), "raft"));
        page.gauge(
                        "registry_tls_warnings",
                        "Certificates in use that end soon, lack a name of this node, or whose new files were refused")
                .add(tls.warnings().size());
    }

    private long secondsUntil(LocalDate day) {
        return Duration.between(wall.instant(), day.atStartOfDay(ZoneOffset.UTC).toInstant())
                .toSeconds();
    }
}
