package io.rollcall.server.platform.tls;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The DNS names in the setting {@code peers}. Nodes call the addresses behind such a name, which change when pods
 * restart, so a certificate for the name is as good as one for the address.
 */
record LookedUpNames(List<String> names) {
    static LookedUpNames of(Config config) {
        return new LookedUpNames(config.get(Keys.PEERS).stream()
                .filter(PeerSource.Name.class::isInstance)
                .map(source -> ((PeerSource.Name) source).host().replaceFirst("\\.$", ""))
                .toList());
    }

    /** Whether a certificate is for one of the names. */
    boolean areIn(X509Certificate certificate) {
        CertificateNames known = CertificateNames.of(certificate);
        return names.stream().anyMatch(known::include);
    }
}
