package io.rollcall.server.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsPolicyTest {
    private static final String JDK_17 = "SSLv3, TLSv1, TLSv1.1, DTLSv1.0, RC4, DES, MD5withRSA, DSA,DiffieHellman,"
            + " EC keySize < 224, 3DES_EDE_CBC, anon, NULL, ECDH";

    private static final String JDK_25 = JDK_17 + ", TLS_RSA_*, rsa_pkcs1_sha1 usage HandshakeSignature,"
            + " ecdsa_sha1 usage HandshakeSignature, dsa_sha1 usage HandshakeSignature";

    @ParameterizedTest
    @ValueSource(strings = {"", JDK_17, JDK_25, "DH keySize < 1024, sha1withrsa, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,"})
    void a_policy_that_forbids_only_old_algorithms_keeps_boring_ssl(String policy) {
        assertThat(TlsPolicy.entryThatNeedsJdk(policy)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "XDH",
                "x25519",
                "X25519MLKEM768",
                "secp256r1",
                "ECDHE",
                "ECDHE_RSA",
                "TLS_ECDHE_*",
                "RSASSA-PSS",
                "SHA256withRSA",
                "rsa_pkcs1_sha256 usage HandshakeSignature",
                "RSA keySize < 3072",
                "EC keySize < 384",
                "include jdk.disabled.namedCurves",
                "an algorithm of a later JDK"
            })
    void any_other_entry_selects_the_jdk(String entry) {
        assertThat(TlsPolicy.entryThatNeedsJdk(JDK_25 + ", " + entry + " , RC2"))
                .contains(entry);
    }

    @Test
    void no_version_or_suite_of_the_node_counts_as_harmless() {
        assertThat(Stream.concat(ServerEngines.PROTOCOLS.stream(), ServerEngines.CIPHERS.stream()))
                .allMatch(used -> TlsPolicy.entryThatNeedsJdk(used).isPresent());
    }
}
