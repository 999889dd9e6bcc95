package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateCheckTest {
    @TempDir
    static Path folder = Path.of(".");

    private static TestAuthority authority;

    @BeforeAll
    static void createAuthority() {
        authority = TestAuthority.create(folder, "authority");
    }

    private static CertificateCheck check(TestIdentity identity, Path trusted, String... ownHosts) {
        return new CertificateCheck(
                config(
                        "name=a",
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate(),
                        "tls.trusted-file=" + trusted),
                InstantSource.system(),
                List.of(ownHosts));
    }

    @Test
    void a_certificate_that_ends_soon_is_found() {
        TestIdentity node = authority.issue("soon", "dns:a.example", 2);
        assertProblem(
                check(node, authority.certificate(), "a.example"),
                ", in 2 days. Replace the file",
                "rollcall init --renew a=a.example   (or a new certificate from your CA)");
    }

    @Test
    void a_certificate_without_the_name_in_peers_is_found() {
        TestIdentity node = authority.issue("node", "dns:a.example", 300);
        assertProblem(
                check(node, authority.certificate(), "b.example"),
                "It lacks b.example, by which peers",
                "rollcall init --renew a=b.example   (or a new certificate from your CA)");
        assertNoProblem(check(node, authority.certificate(), "a.example"));
    }

    @Test
    void a_certificate_of_another_authority_is_found() {
        TestIdentity stranger = TestAuthority.create(folder, "stranger").issue("strange", "dns:a.example", 300);
        assertProblem(
                check(stranger, authority.certificate(), "a.example"),
                "CN=stranger, which is not in tls.trusted-file. Other nodes with that file reject this node.",
                "--tls.trusted-file " + authority.certificate());
    }
}
