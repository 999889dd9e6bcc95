package io.rollcall.server.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jar loads its native libraries, or says in one line why it does not. Either way, a token works over TLS. */
@Tag("system")
class NativeCryptoIT {
    private final Path folder;

    NativeCryptoIT(@TempDir Path folder) {
        NativeCryptoTest.assumeLibraries();
        this.folder = folder;
    }

    private void assertLogs(List<String> javaOptions, String... lines) throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity own = authority.issue("node");
        try (TestIssuer issuer = new TestIssuer(new VirtualTime(Instant.now()));
                RollcallProcess node = new RollcallProcess(
                                "tls.key-file=" + own.key(),
                                "tls.certificates-file=" + own.certificate(),
                                "issuers=" + issuer.entry("sso"),
                                "access.file="
                                        + new AccessList(folder)
                                                .when("alice", "read", "sso:sub=alice")
                                                .path())
                        .in(folder)
                        .withJavaOptions(javaOptions.toArray(String[]::new))
                        .started()) {
            Eventually.asserted(() -> assertThat(node.output()).contains(lines));
            String token = issuer.token("alice", Duration.ofHours(1));
            String other = issuer.token("bob", Duration.ofHours(1));
            String forged = token.substring(0, token.lastIndexOf('.')) + other.substring(other.lastIndexOf('.'));
            HttpTarget secured = authority.at(node.port());

            Eventually.asserted(() -> secured.get("/eureka/apps", "Authorization", "Bearer " + token)
                    .expect(200));
            secured.get("/eureka/apps", "Authorization", "Bearer " + forged).expect(401);
            assertThat(node.output().lines().filter(line -> line.matches(".*(Native|ServerEngines|Exception).*")))
                    .hasSize(lines.length);
        }
    }

    @Test
    void both_libraries_load_from_the_jar() throws Exception {
        assertLogs(List.of(), "has loaded BoringSSL", "verifies signatures with Conscrypt");
    }

    @Test
    void an_unusable_temporary_directory_selects_the_jdk() throws Exception {
        assertLogs(
                List.of("-Djava.io.tmpdir=/proc"),
                "in place of BoringSSL, which cannot be loaded (java.nio.file.NoSuchFileException: /proc/",
                "in place of Conscrypt, which cannot be loaded (java.io.IOException: ");
    }

    @Test
    void a_library_that_fails_to_load_leaves_the_other_one_in_use() throws Exception {
        assertLogs(
                List.of("-Dio.grpc.netty.shaded.io.netty.handler.ssl.noOpenSsl=true"),
                "in place of BoringSSL, which cannot be loaded (java.lang.UnsupportedOperationException: OpenSSL was",
                "verifies signatures with Conscrypt");
    }

    @Test
    void both_libraries_load_from_the_library_path_as_in_the_image() throws Exception {
        try (FileSystem jar = FileSystems.newFileSystem(RollcallJar.CURRENT.file());
                Stream<Path> libraries = Files.list(jar.getPath("META-INF/native"))) {
            for (Path library : libraries.toList()) {
                Files.copy(library, folder.resolve(library.getFileName().toString()));
            }
        }
        assertLogs(
                List.of("-Djava.io.tmpdir=/proc", "-Djava.library.path=" + folder),
                "has loaded BoringSSL",
                "verifies signatures with Conscrypt");
    }

    @Test
    void a_tls_property_selects_the_jdk() throws Exception {
        assertLogs(List.of("-Djdk.tls.namedGroups=secp256r1"), "the system property jdk.tls.namedGroups is set");
    }

    @ParameterizedTest
    @CsvSource({
        "jdk.tls.disabledAlgorithms=TLSv1.2, jdk.tls.disabledAlgorithms has",
        "jdk.tls.disabledAlgorithms=XDH, jdk.tls.disabledAlgorithms has 'XDH'",
        "security.provider.2=org.conscrypt.OpenSSLProvider, prefers the security provider Conscrypt"
    })
    void the_security_properties_of_the_user_win(String property, String line) throws Exception {
        assertLogs(
                List.of("-Djava.security.properties="
                        + Files.writeString(
                                folder.resolve("security"), property + "\nsecurity.provider.13=SunRsaSign\n")),
                line);
    }
}
