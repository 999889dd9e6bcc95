package io.rollcall.server.platform.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The node's key for {@link BoringSsl}. It withholds the key from a handshake that BoringSSL would sign with SHA-1 (RFC 9155), because
 * Netty cannot set BoringSSL's signature algorithms. BoringSSL chooses SHA-1 only in TLS 1.2, and only as a last resort.
 */
final class Sha2Keys extends X509ExtendedKeyManager {
    private final X509ExtendedKeyManager keys;

    Sha2Keys(X509ExtendedKeyManager keys) {
        this.keys = keys;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return needsSha1((ExtendedSSLSession) engine.getHandshakeSession(), type)
                ? null
                : keys.chooseEngineServerAlias(type, issuers, engine);
    }

    /** An empty list means SHA-1 (RFC 5246, 7.4.1.4.1). SHA-512 may not help: with PSS, it is too long for a small key. */
    private static boolean needsSha1(ExtendedSSLSession handshake, String keyType) {
        List<String> accepted = List.of(handshake.getPeerSupportedSignatureAlgorithms());
        String key = keyType.equals("RSA") ? "withRSA" : "withECDSA";
        // In TLS 1.3, the name of the curve follows.
        return (accepted.isEmpty() || accepted.contains("SHA1" + key))
                && accepted.stream()
                        .noneMatch(name -> name.startsWith("SHA256" + key) || name.startsWith("SHA384" + key));
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return keys.getPrivateKey(alias);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return keys.getCertificateChain(alias);
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
        return keys.getServerAliases(type, issuers);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return null;
    }
}
