package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessFileTest {
    private static final String HASH = "sha256:" + "9b".repeat(32);

    @TempDir
    Path folder = Path.of(".");

    private static AccessFile.Entry entry(String name, String role, String secret) {
        return new AccessFile.Entry(Identity.parse(name, role), GeneratedSecret.of(secret));
    }

    private Path file(String text, Charset charset) throws IOException {
        return Files.write(folder.resolve("access"), text.getBytes(charset));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void ordinary_spellings_and_encodings_are_read_alike(String charset, String mark) throws IOException {
        String text = mark + "# who\trole\tsecret\r\n\r\n"
                + "\u00fcbersicht\tREAD\t" + HASH.toUpperCase(java.util.Locale.ROOT) + "  # reads only\r\n"
                + "  shop  Register = shop, cart*  pbkdf2:1000:5F:" + "a1".repeat(32) + "\r\n"
                + "ops#1 admin sha256:" + "c9".repeat(32);

        assertThat(AccessFile.read(file(text, Charset.forName(charset))).entries())
                .containsExactly(
                        new AccessFile.Entry(new Identity("\u00fcbersicht", Role.READ, List.of()), Secret.parse(HASH)),
                        new AccessFile.Entry(
                                new Identity("shop", Role.REGISTER, List.of("SHOP", "CART*")),
                                new ChosenSecret(1_000, "5f", "a1".repeat(32))),
                        new AccessFile.Entry(
                                new Identity("ops#1", Role.ADMIN, List.of()), new GeneratedSecret("c9".repeat(32))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "orders                   | a line has a name, a role and a password, with spaces between",
                "orders read              | a line has a name, a role and a password, with spaces between",
                "orders read hunter2      | the password is neither sha256:HASH nor pbkdf2:ROUNDS:SALT:HASH",
                "orders hunter2 read      | the password is neither sha256:HASH nor pbkdf2:ROUNDS:SALT:HASH",
                "orders read sha256:9b1c  | the hash of the password does not have 64 hexadecimal digits",
                "orders read pbkdf2:0:5f:HASH        | the rounds of the password are not a number up to 10000000",
                "orders read pbkdf2:99999999:5f:HASH | the rounds of the password are not a number up to 10000000",
                "orders read pbkdf2:1000:5:HASH      | the salt or the hash of the password does not have the right",
                "orders write sha256:HASH            | 'write' is no role; the roles are read, register=PATTERNS,",
                "orders register sha256:HASH         | the role register needs names of applications",
                "orders register=A,,B sha256:HASH    | the role register needs names of applications",
                "or:ders read sha256:HASH            | 'or:ders' is no name",
                "other operate sha256:9b9b           | the hash of the password does not have 64 hexadecimal digits",
                "other operate SAME                  | 'first' has the same password with the role read",
            })
    void a_wrong_line_is_refused_with_its_number_and_cause(String line, String cause) throws IOException {
        String text = "# comment\r\nfirst read " + HASH + "\r\n"
                + line.replace("SAME", HASH)
                        .replace("HASH", "a1".repeat(32))
                        .replace("sha256:" + "9b".repeat(32), HASH);
        Path file = file(text, StandardCharsets.UTF_8);

        assertThatThrownBy(() -> AccessFile.read(file))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith(file + ", line 3: " + cause)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void an_empty_file_is_refused_and_a_file_with_only_comments_is_accepted() throws IOException {
        Path file = file("\n\n", StandardCharsets.UTF_8);
        assertThatThrownBy(() -> AccessFile.read(file)).hasMessageStartingWith(file + ", line 1: the file is empty");

        AccessFile.EMPTY.write(file);
        assertThat(AccessFile.read(file).entries()).isEmpty();
        assertThatThrownBy(() -> AccessFile.read(folder.resolve("none")))
                .hasMessageEndingWith("none cannot be read: the file does not exist");
    }

    @Test
    void lines_are_added_and_removed_and_all_others_stay() throws IOException {
        Path file = file("# ours\norders read " + HASH + " # old\n", StandardCharsets.UTF_8);
        AccessFile.Entry added = entry("orders", "register=ORDERS*", "new");

        AccessFile.read(file).with(added).write(file);
        assertThat(AccessFile.read(file).entries()).hasSize(2).contains(added);

        AccessFile.read(file).without(entry -> entry.role().equals("read")).write(file);
        assertThat(Files.readAllLines(file)).hasSize(2).startsWith("# ours");
        assertThat(AccessFile.read(file).entries()).containsExactly(added);
    }

    @Test
    void a_new_file_is_private_and_an_old_one_keeps_its_permissions() throws IOException {
        Path file = folder.resolve("new");
        AccessFile.EMPTY.write(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        AccessFile.EMPTY.with(entry("ops", "admin", "x")).write(link);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThat(link).isSymbolicLink();
        assertThat(AccessFile.read(file).entries()).hasSize(1);
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    @Tag("system")
    void secrets_are_recognised_after_they_were_written() {
        Random random = new Random(1);
        String generated = GeneratedSecret.generate(random);
        assertThat(generated).matches("[A-Za-z0-9_-]{43}").isNotEqualTo(GeneratedSecret.generate(random));

        Secret hash = Secret.parse(GeneratedSecret.of(generated).text());
        Secret password = Secret.parse(ChosenSecret.of("gr\u00fcn:1", random).text());
        assertThat(hash.matches(generated)).isTrue();
        assertThat(hash.matches("other")).isFalse();
        assertThat(password.matches("gr\u00fcn:1")).isTrue();
        assertThat(password.matches("grun:1")).isFalse();
        assertThat(password.matches("")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "read,             READ",
        "register=ORDERS*, READ REGISTER",
        "operate,          READ REGISTER OPERATE",
        "eureka,           READ EUREKA",
        "admin,            READ REGISTER OPERATE ADMIN",
    })
    void each_role_has_its_rights(String role, String rights) {
        Identity identity = Identity.parse("somebody", role);

        for (Role needed : Role.values()) {
            assertThat(identity.has(needed, Namespace.PUBLIC))
                    .as(needed.name())
                    .isEqualTo(needed == Role.ANYONE
                            || List.of(rights.split(" ", -1)).contains(needed.name()));
        }
        assertThat(identity.roleText()).isEqualTo(role);
        assertThat(identity.mayChange(new StoredName("ORDERS-2"))).isEqualTo(rights.contains("REGISTER"));
        assertThat(identity.mayChange(new StoredName("CART"))).isEqualTo(rights.contains("OPERATE"));
    }
}
