package io.rollcall.client.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files are accepted, and when new ones are taken. */
class IdentityFilesTest {
    private final Path folder;
    private final TestAuthority authority;

    IdentityFilesTest(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder, "authority");
    }

    private static String subject(IdentityFiles files) {
        return files.chain().get(0).getSubjectX500Principal().getName();
    }

    private static void replace(Path file, Path by) throws IOException {
        Files.copy(by, file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void a_new_pair_is_taken_once_both_files_are_there() throws Exception {
        TestIdentity used = authority.issue("used");
        TestIdentity next = authority.issue("next");
        IdentityFiles files = IdentityFiles.open(used.key(), used.certificate());
        var first = files.chain();

        replace(used.certificate(), next.certificate());
        files.refresh();
        assertThat(files.chain()).isEqualTo(first);

        Files.delete(used.key());
        files.refresh();
        assertThat(files.chain()).isEqualTo(first);

        replace(used.key(), next.key());
        files.refresh();
        assertThat(files.chain()).isNotEqualTo(first);
        assertThat(subject(files)).isEqualTo("CN=next");
    }

    @Test
    void a_certificate_that_has_ended_never_replaces_a_valid_one() throws Exception {
        TestIdentity valid = authority.issue("valid");
        TestIdentity ended = authority.issue("ended", "dns:localhost", -1);
        Path key = Files.copy(ended.key(), folder.resolve("key"));
        Path certificate = Files.copy(ended.certificate(), folder.resolve("certificate"));
        IdentityFiles files = IdentityFiles.open(key, certificate);

        for (TestIdentity next : List.of(valid, ended)) {
            replace(key, next.key());
            replace(certificate, next.certificate());
            files.refresh();

            assertThat(subject(files)).isEqualTo("CN=valid");
        }
        assertThat(files.inUse().refusal().orElseThrow())
                .startsWith(certificate + " has a certificate that expired at ");

        Path authorities = Files.copy(authority.certificate(), folder.resolve("trusted"));
        TrustedFile trusted = TrustedFile.open(authorities);
        Files.write(
                authorities, PemFile.certificates(ended.certificate()).get(0).getEncoded());
        trusted.refresh();
        assertThat(trusted.inUse().certificates()).isEqualTo(PemFile.certificates(authority.certificate()));
    }

    @Test
    void the_certificate_of_the_key_may_stand_anywhere_in_the_file() throws Exception {
        TestIdentity own = authority.issue("own");
        Path reversed = folder.resolve("reversed.crt");
        Files.writeString(
                reversed,
                "\uFEFFsubject=anything\r\n" + Files.readString(authority.certificate())
                        + Files.readString(own.certificate()),
                StandardCharsets.UTF_16LE);

        assertThat(subject(IdentityFiles.open(own.key(), reversed))).isEqualTo("CN=own");
    }

    @Test
    void a_file_that_cannot_be_used_is_named_with_the_cause_and_the_remedy() throws Exception {
        TestIdentity one = authority.issue("one");
        TestIdentity other = authority.issue("other");
        Path empty = Files.createFile(folder.resolve("empty"));
        Path locked = Files.writeString(
                folder.resolve("locked.key"),
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMIIB\n-----END ENCRYPTED PRIVATE KEY-----\n");

        assertUnusable(one.key(), other.certificate(), other.certificate(), "no certificate of the private key");
        assertUnusable(folder.resolve("none"), one.certificate(), folder.resolve("none"), "does not exist");
        assertUnusable(one.key(), empty, empty, "no certificates in PEM");
        assertUnusable(empty, one.certificate(), empty, "openssl pkcs8 -topk8 -nocrypt -in " + empty);
        assertUnusable(locked, one.certificate(), locked, "with a password");
    }

    private static void assertUnusable(Path key, Path certificates, Path named, String why) {
        assertThatThrownBy(() -> IdentityFiles.open(key, certificates))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        failed -> assertThat(failed.file()).isEqualTo(named))
                .hasMessageStartingWith(named.toString())
                .hasMessageContaining(why);
    }

    /** Made by {@code openssl ecparam -name prime256v1 -genkey}. */
    private static final String OLD_EC_KEY = """
            -----BEGIN EC PARAMETERS-----
            BggqhkjOPQMBBw==
            -----END EC PARAMETERS-----
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEICNJ7NvkEA2g9Jiru9vKR77ok201VjNzNaJ4u5x+Lz6IoAoGCCqGSM49
            AwEHoUQDQgAESd3SXqaq14IjKzML51XOPQAY/HIN3xaPHwJQgOAmkvOlHxwtuSEW
            BC0fCHbWLRrfJLdlFfMr0QGvgXL8vAR73w==
            -----END EC PRIVATE KEY-----
            """;

    private static final String ITS_NUMBER = "2349ecdbe4100da0f498abbbdbca47bee8936d3556337335a278bb9c7e2f3e88";

    @Test
    void keys_in_the_older_forms_of_openssl_are_read() throws Exception {
        PrivateKey ec = PemFile.read(Files.writeString(folder.resolve("ec"), OLD_EC_KEY))
                .privateKey();
        assertThat(((ECPrivateKey) ec).getS()).isEqualTo(new BigInteger(ITS_NUMBER, 16));

        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1_024); // A longer key may take seconds.
        PrivateKey rsa = generator.generateKeyPair().getPrivate();
        // PKCS#8 is PKCS#1 behind a header of 26 bytes.
        byte[] old = Arrays.copyOfRange(rsa.getEncoded(), 26, rsa.getEncoded().length);
        String text = "-----BEGIN RSA PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(old) + "\n-----END RSA PRIVATE KEY-----\n";
        assertThat(PemFile.read(Files.writeString(folder.resolve("rsa"), text)).privateKey())
                .isEqualTo(rsa);
    }
}
