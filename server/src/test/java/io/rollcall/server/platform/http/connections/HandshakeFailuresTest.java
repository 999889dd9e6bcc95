package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.TestAuthority;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandshakeFailuresTest {
    @Test
    void only_an_alert_about_the_certificate_counts_as_a_refusal(@TempDir Path folder) throws Exception {
        try (InputStream file =
                Files.newInputStream(TestAuthority.create(folder, "ca").certificate())) {
            X509Certificate own =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
            HandshakeFailures failures = new HandshakeFailures(() -> own);

            assertThat(failures.explain("Received fatal alert: certificate_unknown"))
                    .startsWith("it rejects the certificate");
            assertThat(failures.explain("error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA"))
                    .startsWith("it rejects the certificate");
            assertThat(failures.explain("error:10000070:SSL routines:OPENSSL_internal:BAD_PACKET_LENGTH"))
                    .contains("does the client trust that CA");
            assertThat(failures.explain(null)).contains("took too long");
            assertThat(failures.explain("Insufficient buffer remaining for AEAD cipher fragment (2)"))
                    .contains("took too long");
        }
    }
}
