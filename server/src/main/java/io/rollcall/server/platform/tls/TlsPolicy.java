package io.rollcall.server.platform.tls;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the security property {@code jdk.tls.disabledAlgorithms} with {@link BoringSsl}, which does not read it. An
 * entry is harmless only if this class knows that BoringSSL never uses what the entry forbids.
 */
final class TlsPolicy {
    static final String PROPERTY = "jdk.tls.disabledAlgorithms";

    private static final Pattern HARMLESS = Pattern.compile(
            String.join(
                    "|",
                    // Versions that ServerEngines.PROTOCOLS lacks.
                    "SSLv2(Hello)?|SSLv3|TLSv1|TLSv1\\.1|DTLSv1\\.[02]",
                    // Key exchanges, ciphers and suites that ServerEngines.CIPHERS lacks. ECDH is the static one.
                    "anon|ECDH|DiffieHellman|DHE?|(EC)?DH_\\w+|DHE_\\w+|RSA_EXPORT|DH keySize .*",
                    "NULL|RC2|RC4(_\\d+)?|DES|DESede|\\w+_CBC(_\\w+)?|(TLS|SSL)_(RSA|DHE?|ECDH)_[\\w*]+",
                    // BoringSSL has no DSA, no MD5 in these versions, and no curve below 224 bits.
                    "DSA( keySize .*)?|(Hmac)?MD5|MD5withRSA|EC keySize < 224",
                    // Sha2Keys prevents these signatures of the node. Only the setting native lets BoringSSL check a
                    // client's.
                    "(SHA1with(RSA|ECDSA|DSA)|(rsa_pkcs1|ecdsa|dsa)_sha1)( usage HandshakeSignature)?"),
            Pattern.CASE_INSENSITIVE);

    private TlsPolicy() {}

    /** Returns the first entry of the property's value that only Java's TLS would follow. */
    static Optional<String> entryThatNeedsJdk(String disabledAlgorithms) {
        return Stream.of(disabledAlgorithms.split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty() && !HARMLESS.matcher(entry).matches())
                .findFirst();
    }
}
