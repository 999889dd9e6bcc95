package io.rollcall.client.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A private key with the certificates that belong to it.
 *
 * @param chain the certificate of the key, then those that lead up to the authority
 */
record KeyAndChain(List<X509Certificate> chain, X509ExtendedKeyManager keys) {
    private static final char[] NO_PASSWORD = {};

    /** Throws unless one of the certificates belongs to the key. */
    static KeyAndChain of(String alias, PrivateKey key, List<X509Certificate> certificates, Path keyFile, Path file)
            throws UnusableFileException {
        try {
            List<X509Certificate> chain = new ArrayList<>();
            for (X509Certificate each : certificates) {
                if (chain.isEmpty() && belongTogether(key, each)) {
                    chain.add(each);
                }
            }
            if (chain.isEmpty()) {
                throw new UnusableFileException(
                        file,
                        "has no certificate of the private key in " + keyFile + ": is one of the two files older?");
            }
            addIssuers(chain, certificates);
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setKeyEntry(alias, key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, NO_PASSWORD);
            return new KeyAndChain(List.copyOf(chain), (X509ExtendedKeyManager) factory.getKeyManagers()[0]);
        } catch (UnusableFileException apart) {
            throw apart;
        } catch (GeneralSecurityException | IOException unusable) {
            throw new UnusableFileException(file, "cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /** Explains why the other side of a handshake would refuse the chain now; empty if its dates are valid. */
    Optional<String> invalidity() {
        return chain.stream().flatMap(each -> Validity.problem(each).stream()).findFirst();
    }

    /** Appends the issuer of the last certificate, its issuer, and so on. The file may have them in any order. */
    private static void addIssuers(List<X509Certificate> chain, List<X509Certificate> known) {
        for (@Nullable X509Certificate last = chain.get(0); last != null; ) {
            X500Principal issuer = last.getIssuerX500Principal();
            last = known.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(issuer) && !chain.contains(each))
                    .findFirst()
                    .orElse(null);
            if (last != null) {
                chain.add(last);
            }
        }
    }

    private static boolean belongTogether(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = key.getAlgorithm();
        if (!algorithm.equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (algorithm) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> algorithm;
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        return signature.verify(signed);
    }
}
