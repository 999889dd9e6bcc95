package io.rollcall.server.platform.tls;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.tls.CertificatesInUse;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The certificates with which a node serves clients, and those that it accepts from other nodes and from clients.
 *
 * @param identity the certificate of this node; empty if it serves plain HTTP
 * @param clientAuthorities the CAs of client certificates; empty if this node asks for none
 */
public record TlsFiles(
        Optional<IdentityFiles> identity,
        Optional<TrustedFile> trusted,
        Optional<TrustedFile> clientAuthorities,
        Config config,
        NativeCrypto crypto) {

    /**
     * Reads the files, which must be usable now.
     *
     * @throws InvalidConfigException if a file cannot be used, or one of two that go together is missing
     */
    public static TlsFiles open(Config config) {
        Optional<Path> key = config.get(Keys.TLS_KEY_FILE);
        Optional<Path> certificates = config.get(Keys.TLS_CERTIFICATES_FILE);
        if (key.isPresent() != certificates.isPresent()) {
            throw new InvalidConfigException(
                    "tls.key-file and tls.certificates-file go together; give both for TLS, or none");
        }
        if (config.get(Keys.TLS_CLIENT_TRUSTED_FILE).isPresent()
                && (key.isEmpty() || config.get(Keys.ACCESS_FILE).isEmpty())) {
            throw new InvalidConfigException(
                    "tls.client-trusted-file needs tls.key-file, and an access.file that gives roles to certificates");
        }
        try {
            return new TlsFiles(
                    key.isPresent() && certificates.isPresent()
                            ? Optional.of(IdentityFiles.open(key.get(), certificates.get()))
                            : Optional.empty(),
                    trusted(config, Keys.TLS_TRUSTED_FILE),
                    trusted(config, Keys.TLS_CLIENT_TRUSTED_FILE),
                    config,
                    new NativeCrypto(config));
        } catch (UnusableFileException unusable) {
            boolean isKey = key.filter(unusable.file()::equals).isPresent();
            Key<?> named = isKey ? Keys.TLS_KEY_FILE : Keys.TLS_CERTIFICATES_FILE;
            throw new InvalidConfigException(config.named(named) + ": " + unusable.getMessage());
        }
    }

    /** Reads the authorities that a setting names; empty if it is not set. */
    public static Optional<TrustedFile> trusted(Config config, Key<Optional<Path>> key) {
        try {
            Optional<Path> file = config.get(key);
            return file.isPresent() ? Optional.of(TrustedFile.open(file.get())) : Optional.empty();
        } catch (UnusableFileException unusable) {
            throw new InvalidConfigException(config.named(key) + ": " + unusable.getMessage());
        }
    }

    /** Looks at the files every 10 s. The loop may block for the time of a slow disk. */
    public void watch(Loop loop) {
        identity.ifPresent(files -> files.watch(loop, loop::execute));
        clientAuthorities.ifPresent(file -> file.watch(loop, loop::execute));
        trusted.ifPresent(file -> file.watch(loop, loop::execute));
    }

    /** Creates the source of engines for a port that offers these protocols by ALPN. Needs an {@link #identity}. */
    public ServerEngines serverEngines(String... applicationProtocols) {
        return new ServerEngines(identity.orElseThrow(), clientAuthorities, crypto, List.of(applicationProtocols));
    }

    /** Loads the native libraries before clients need them. Only a node that owns its process may call it. */
    public void loadNativeLibraries() {
        if (identity.isPresent()) {
            crypto.loadEngine();
        }
        crypto.installSignatures();
    }

    /** The certificates that this node shows now; empty if it serves plain HTTP. */
    public CertificatesInUse chain() {
        return identity.map(IdentityFiles::inUse).orElse(CertificatesInUse.NONE);
    }

    /** The CAs that this node accepts from other nodes now; empty if it trusts those of Java. */
    public CertificatesInUse authorities() {
        return trusted.map(TrustedFile::inUse).orElse(CertificatesInUse.NONE);
    }

    /** The context for connections to other nodes; empty to trust the authorities of Java. */
    public Optional<SSLContext> outgoing() {
        return trusted.map(file -> file.context(certificate -> isForLookedUpName(config, certificate)));
    }

    /**
     * Whether a certificate is for a DNS name in the setting {@code peers}. Nodes call the addresses behind such a name,
     * which change when pods restart, so a certificate for the name is as good as one for the address.
     */
    static boolean isForLookedUpName(Config config, X509Certificate certificate) {
        CertificateNames names = CertificateNames.of(certificate);
        return config.get(Keys.PEERS).stream()
                .anyMatch(source -> source instanceof PeerSource.Name name
                        && names.include(name.host().replaceFirst("\\.$", "")));
    }
}
