package io.rollcall.server.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.PemFile;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator is warned of, and when. */
class CertificateWarningsTest {
    private final TestAuthority authority;
    private Instant now = Instant.now();

    CertificateWarningsTest(@TempDir Path folder) {
        this.authority = TestAuthority.create(folder, "authority");
    }

    private CertificateWarnings warnings(TestIdentity identity, String... ownHosts) {
        Config config = Config.of(Map.of(
                "tls.key-file", identity.key().toString(),
                "tls.certificates-file", identity.certificate().toString(),
                "tls.trusted-file", authority.certificate().toString()));
        return new CertificateWarnings(config, () -> now, () -> List.of(ownHosts));
    }

    private static Instant endOf(TestIdentity identity) throws IOException {
        return PemFile.certificates(identity.certificate()).get(0).getNotAfter().toInstant();
    }

    @Test
    void an_end_is_announced_from_60_days_before_and_each_day_anew() throws IOException {
        TestIdentity identity = authority.issue("node", "ip:10.0.0.1", 300);
        CertificateWarnings warnings = warnings(identity);
        Instant end = endOf(identity).truncatedTo(ChronoUnit.DAYS);

        now = end.minus(Duration.ofDays(61));
        warnings.check();
        assertThat(warnings.current()).isEmpty();

        now = end.minus(Duration.ofDays(60));
        warnings.check();
        assertThat(warnings.current())
                .singleElement()
                .asString()
                .startsWith("tls.certificates-file: the certificate in " + identity.certificate() + " ends on ")
                .contains("in 60 days");

        now = end.minus(Duration.ofDays(59));
        warnings.check();
        assertThat(warnings.current()).singleElement().asString().contains("in 59 days");

        now = end.plus(Duration.ofDays(1));
        warnings.check();
        assertThat(warnings.current()).singleElement().asString().contains(" ended on ");
    }

    @Test
    void a_short_lived_certificate_warns_in_the_last_quarter_of_its_life() throws IOException {
        TestIdentity twelveDays = authority.issue("node", "ip:10.0.0.1", 2);
        Instant end = endOf(twelveDays);
        CertificateWarnings warnings = warnings(twelveDays);

        now = end.minus(Duration.ofDays(3)).minusSeconds(1);
        assertThat(warnings.find()).isEmpty();

        now = end.minus(Duration.ofDays(3));
        assertThat(warnings.find()).singleElement().asString().contains("in 3 days");

        now = end;
        assertThat(warnings.find()).singleElement().asString().containsPattern(", at \\d\\d:\\d\\d UTC");

        now = end.plusSeconds(1);
        assertThat(warnings.find()).singleElement().asString().contains(" ended on ");
    }

    @Test
    void warnings_concern_the_certificate_in_use_and_not_the_file() throws IOException {
        TestIdentity old = authority.issue("old", "ip:10.0.0.1", 100);
        IdentityFiles used = IdentityFiles.open(old.key(), old.certificate());
        byte[] before = Files.readAllBytes(old.certificate());
        LocalDate end = CertificateNames.of(used.chain().get(0)).end();
        String file = old.certificate().toString();
        CertificateWarnings warnings = new CertificateWarnings(
                Config.of(Map.of("tls.certificates-file", file, "raft.tls-certificates-file", file)),
                () -> now,
                () -> List.of("10.0.0.1"));
        warnings.follow(Keys.TLS_CERTIFICATES_FILE, used::inUse);
        warnings.follow(Keys.RAFT_CERTIFICATES_FILE, used::inUse);

        Files.write(
                old.certificate(),
                Files.readAllBytes(authority.issue("new", "ip:10.0.0.2", 300).certificate()));
        used.refresh();

        assertThat(warnings.find())
                .hasSize(2)
                .allSatisfy(warning -> assertThat(warning)
                        .contains("certificates-file: the certificate in use ends on " + end)
                        .contains("because " + file + " has no certificate of the private key"));
        assertThat(warnings.raftEnd()).contains(end);

        Files.write(old.certificate(), before);
        used.refresh();

        assertThat(warnings.find()).isEmpty();
    }

    @Test
    void an_address_of_the_node_that_its_certificate_lacks_is_named() {
        TestIdentity identity = authority.issue("node", "ip:10.0.0.1,ip:0:0:0:0:0:0:0:1,dns:*.example.org", 100);

        CertificateWarnings complete = warnings(identity, "10.0.0.1", "::1", "A.example.org");
        complete.check();
        assertThat(complete.current()).isEmpty();

        CertificateWarnings lacking = warnings(identity, "10.0.0.1", "10.0.0.2", "a.b.example.org");
        lacking.check();
        assertThat(lacking.current()).singleElement().asString().contains("It lacks 10.0.0.2, a.b.example.org");
    }

    @Test
    void the_last_day_of_the_raft_certificate_is_known_after_the_first_check() throws IOException {
        TestIdentity identity = authority.issue("member", "ip:10.0.0.1", 100);
        Config config = Config.of(
                Map.of("raft.tls-certificates-file", identity.certificate().toString()));
        CertificateWarnings warnings = new CertificateWarnings(config, () -> now, List::of);
        assertThat(warnings.raftEnd()).isEmpty();

        warnings.check();

        assertThat(warnings.raftEnd()).contains(LocalDate.ofInstant(endOf(identity), ZoneOffset.UTC));
    }
}
