package io.rollcall.server.cli.doctor;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.raft.model.Member;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.tls.CertificateWarnings;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks when certificates end, which names they have, and who has signed them.
 *
 * @param ownHosts by which the setting {@code peers} calls this node
 */
record CertificateCheck(Config config, InstantSource wall, List<String> ownHosts) implements Check {
    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        for (String warning : new CertificateWarnings(config, wall, () -> ownHosts).find()) {
            found.add(Finding.problem(warning, renewal()));
        }
        checkAuthority(Keys.TLS_CERTIFICATES_FILE, Keys.TLS_TRUSTED_FILE, found);
        checkAuthority(Keys.RAFT_CERTIFICATES_FILE, Keys.RAFT_TRUSTED_FILE, found);
        config.get(Keys.RAFT_MEMBERS).stream()
                .filter(member -> member.id().equals(config.get(Keys.NAME)))
                .forEach(self -> checkRaftName(self, found));
        return found.isEmpty() ? List.of(Finding.ok("Certificates are valid, or none are used.")) : found;
    }

    private String renewal() {
        return "rollcall init --renew " + config.get(Keys.NAME) + "="
                + (ownHosts.isEmpty() ? "HOST" : String.join(",", ownHosts))
                + "   (or a new certificate from your CA)";
    }

    /** Other nodes usually trust the same authority as this one, so they would refuse its certificate. */
    private void checkAuthority(Key<Optional<Path>> chain, Key<Optional<Path>> trusted, List<Finding> found) {
        List<X509Certificate> own = CertificateWarnings.inFile(config, chain);
        List<X509Certificate> authorities = CertificateWarnings.inFile(config, trusted);
        if (own.isEmpty() || authorities.isEmpty()) {
            return;
        }
        X509Certificate last = own.getLast();
        if (!authorities.contains(last) && authorities.stream().noneMatch(authority -> hasSigned(authority, last))) {
            found.add(Finding.problem(
                    chain.name() + ": the certificate is signed by "
                            + last.getIssuerX500Principal().getName() + ", which is not in " + trusted.name()
                            + ". Other nodes with that file reject this node.",
                    new ConfigLine(config).now(trusted)));
        }
    }

    private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    private void checkRaftName(Member self, List<Finding> found) {
        CertificateWarnings.inFile(config, Keys.RAFT_CERTIFICATES_FILE).stream()
                .limit(1)
                .map(CertificateNames::of)
                .filter(names -> !names.include(self.host()))
                .forEach(names -> found.add(Finding.problem(
                        "raft.tls-certificates-file: the certificate " + names + ". It lacks " + self.host()
                                + ", by which raft.members calls this member.",
                        renewal())));
    }
}
