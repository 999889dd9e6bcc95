package io.rollcall.server.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class NativeCryptoTest {
    private final Path folder;
    private final TestAuthority authority;

    NativeCryptoTest(@TempDir Path folder) {
        this.folder = folder;
        authority = TestAuthority.create(folder, "authority");
    }

    /** Skips the test on a machine for which the jar has no libraries. */
    static void assumeLibraries() {
        assumeTrue(NativeCrypto.platformProblem(System.getProperties(), NativeCrypto.mappedFiles())
                .isEmpty());
    }

    private static boolean isNative(LocalNode node) {
        try (TlsEngine engine = node.node.http().connections().newTlsEngine()) {
            return engine.isNative();
        }
    }

    @Test
    void a_node_serves_each_kind_of_key_and_changes_its_engine_with_the_key() throws Exception {
        assumeLibraries();
        TestIdentity own = authority.issue("node");
        try (LocalNode node =
                new LocalNode("tls.key-file=" + own.key(), "tls.certificates-file=" + own.certificate())) {
            List<String> withBoringSsl = new ArrayList<>();
            for (String kind : List.of("EC 256", "EdDSA 255", "RSA 2048", "EC 521", "EC 384")) {
                String[] parts = kind.split(" ", -1);
                authority.issueWithKey("node", parts[0], Integer.parseInt(parts[1]));
                node.tls.identity().orElseThrow().refresh();

                authority.at(node.port()).get("/eureka/apps").expect(200);
                if (isNative(node)) {
                    withBoringSsl.add(kind);
                }
            }
            assertThat(withBoringSsl).containsExactly("EC 256", "RSA 2048", "EC 384");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "auto, EdDSA, 255, false, 200",
        "auto, EC, 521, false, 200",
        "jdk, EC, 256, false, 200",
        "native, EC, 384, true, 200",
        "native, RSA, 2048, true, 200",
        "native, EdDSA, 255, true, 401"
    })
    void only_the_setting_native_limits_the_keys_of_clients(
            String provider, String algorithm, int bits, boolean isNative, int status) throws Exception {
        assumeLibraries();
        try (TestProofs proofs = new TestProofs(folder).permit("alice", "read");
                LocalNode node = proofs.node("tls.provider=" + provider).start();
                HttpConnection connection = new HttpConnection(
                        node.port(), proofs.tls(proofs.workloads.issueWithKey("alice", algorithm, bits)))) {
            connection.ask(HttpConnection.get("/eureka/apps")).expect(status);
            assertThat(isNative(node)).isEqualTo(isNative);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, /lib/libc.so.6, true",
        "Linux, aarch64, /lib/libc.so.6, true",
        "Linux, amd64, /lib/ld-musl-x86_64.so.1, false",
        "Linux, s390x, /lib/libc.so.6, false",
        "Mac OS X, aarch64, '', false"
    })
    void the_libraries_load_only_with_glibc_on_two_architectures(String os, String cpu, String mapped, boolean loads) {
        Properties system = new Properties();
        system.putAll(Map.of("os.name", os, "os.arch", cpu));

        assertThat(NativeCrypto.platformProblem(system, mapped).isEmpty()).isEqualTo(loads);
    }

    @ParameterizedTest
    @CsvSource({"EC, 256, SHA256withECDSA", "EC, 521, SHA512withECDSA", "RSA, 2048, SHA384withRSA"})
    void native_signatures_accept_those_of_the_jdk_for_the_same_content_only(String key, int bits, String algorithm)
            throws Exception {
        assumeLibraries();
        KeyPairGenerator generator = KeyPairGenerator.getInstance(key);
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        Signature jdk = Signature.getInstance(algorithm);
        jdk.initSign(keys.getPrivate());
        jdk.update((byte) 1);
        byte[] signed = jdk.sign();

        Signature own = Signature.getInstance(algorithm, new NativeSignatures());
        for (byte content = 0; content < 2; content++) {
            own.initVerify(keys.getPublic());
            own.update(content);
            assertThat(own.verify(signed)).isEqualTo(content == 1);
        }
    }
}
