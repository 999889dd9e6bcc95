package io.rollcall.server.cli.doctor;

import io.rollcall.server.platform.discovery.PeerSource;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** A host and port that a setting names, the host in lower case and without brackets. */
record NamedHost(String host, int port) {
    private static final int HTTPS = 443;
    private static final int HTTP = 80;

    NamedHost {
        host = host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    }

    static NamedHost of(URI url) {
        int ofScheme = "https".equals(url.getScheme()) ? HTTPS : HTTP;
        return new NamedHost(String.valueOf(url.getHost()), url.getPort() < 0 ? ofScheme : url.getPort());
    }

    /** Returns what an entry names; empty if only a name server or a file knows it. */
    static Optional<NamedHost> of(PeerSource source) {
        if (source instanceof PeerSource.Fixed fixed) {
            return Optional.of(of(URI.create(fixed.address().address())));
        }
        if (source instanceof PeerSource.Underscored underscored) {
            URI anyAddress = URI.create(underscored.url().at("127.0.0.1"));
            return Optional.of(
                    new NamedHost(underscored.url().host(), of(anyAddress).port()));
        }
        return source instanceof PeerSource.Name name
                ? Optional.of(new NamedHost(name.host(), name.port()))
                : Optional.empty();
    }

    boolean isName() {
        return !host.equals("localhost") && !host.contains(":") && !host.matches("[0-9.]+");
    }
}
