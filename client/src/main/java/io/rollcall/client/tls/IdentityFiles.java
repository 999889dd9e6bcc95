package io.rollcall.client.tls;

import io.rollcall.client.loop.Loop;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The private key and the certificates with which this process proves who it is, from PEM files. Each handshake uses
 * the newest pair. A new key and a new certificate are taken together, once both are there and fit. A certificate
 * that has ended, or has not begun, never replaces a valid one.
 */
public final class IdentityFiles {
    private final ReloadedFiles<Recent> files;

    /** The newest identity, and the one before for handshakes that began with it. */
    private record Recent(KeyAndChain newest, KeyAndChain before, int number) {}

    private IdentityFiles(Path key, Path certificates) throws UnusableFileException {
        this.files = new ReloadedFiles<>(List.of(key, certificates), (before, read) -> {
            // With a new alias, a running handshake still gets the key that it began with.
            int number = before == null ? 0 : before.number + 1;
            KeyAndChain identity = KeyAndChain.of(
                    "identity-" + number, read.get(0).privateKey(), read.get(1).certificates(), key, certificates);
            Optional<String> invalid = identity.invalidity();
            if (invalid.isPresent()
                    && before != null
                    && before.newest.invalidity().isEmpty()) {
                throw new UnusableFileException(certificates, "has a certificate that " + invalid.get());
            }
            return new Recent(identity, before == null ? identity : before.newest, number);
        });
    }

    /**
     * Reads the files, which must be usable now.
     *
     * @param key a private key without a password
     * @param certificates its certificate, and those that lead up to the authority
     */
    public static IdentityFiles open(Path key, Path certificates) throws UnusableFileException {
        return new IdentityFiles(key, certificates);
    }

    /** Looks at the files every 10 s, on an executor that may block, as long as the loop runs. */
    public void watch(Loop loop, Executor blocking) {
        files.watch(loop, blocking);
    }

    /** Looks at the files now. Blocks. */
    public void refresh() {
        files.refresh();
    }

    /** The certificates in use, this process's own first. */
    public List<X509Certificate> chain() {
        return files.value().newest.chain();
    }

    public CertificatesInUse inUse() {
        return new CertificatesInUse(chain(), files.refusal());
    }

    /**
     * A key manager that always uses the newest files. A client sends its certificate even if the server does not list
     * its issuer as trusted. The server can then report why it refuses the client.
     */
    public KeyManager keyManager() {
        return new Newest();
    }

    private final class Newest extends X509ExtendedKeyManager {
        private X509ExtendedKeyManager keys() {
            return files.value().newest.keys();
        }

        private <T> @Nullable T find(Function<X509ExtendedKeyManager, @Nullable T> look) {
            Recent now = files.value();
            T found = look.apply(now.newest.keys());
            return found == null ? look.apply(now.before.keys()) : found;
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return find(keys -> keys.getPrivateKey(alias));
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return find(keys -> keys.getCertificateChain(alias));
        }

        @Override
        public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            return keys().chooseEngineServerAlias(type, issuers, engine);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
            return keys().chooseEngineClientAlias(types, null, engine);
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return keys().chooseServerAlias(type, issuers, socket);
        }

        @Override
        public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return keys().chooseClientAlias(types, null, socket);
        }

        @Override
        public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
            return keys().getServerAliases(type, issuers);
        }

        @Override
        public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
            return keys().getClientAliases(type, issuers);
        }
    }
}
