package io.rollcall.server.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.CommandProcess;
import io.rollcall.server.cli.console.PasswordPrompt;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.Secret;
import io.rollcall.server.platform.files.UpdateLock;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.TestProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessCommandTest {
    @TempDir
    Path folder = Path.of(".");

    private Path file() {
        return folder.resolve("access");
    }

    private CommandRun access(String... arguments) {
        return CommandRun.of(
                Stream.concat(Stream.of("access"), Stream.of(arguments)).toList(), "--file", file().toString());
    }

    private List<Secret> secrets() {
        return AccessFile.read(file()).entries().stream()
                .map(AccessFile.Entry::secret)
                .toList();
    }

    @Test
    void a_new_secret_is_printed_alone_and_the_rest_of_the_file_stays() throws IOException {
        String before = "# the shop's\nshop  register=SHOP  sha256:" + "ab".repeat(32) + "  # until May\n";
        Files.writeString(file(), before);
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r-----"));

        CommandRun added = access("add", "orders", "register=ORDERS*").expect(0);

        assertThat(added.out().strip()).matches("[\\w-]{43}");
        assertThat(Files.readString(file()))
                .startsWith(before)
                .doesNotContain(added.out().strip());
        assertThat(secrets().get(1).matches(added.out().strip())).isTrue();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-r-----");
    }

    @Test
    void removing_the_only_line_leaves_a_file_that_a_node_accepts() throws IOException {
        Files.writeString(file(), "ops admin sha256:" + "ab".repeat(32) + "\n");

        access("remove", "ops").expect(0);

        assertThat(secrets()).isEmpty();
    }

    @Test
    void add_writes_no_line_that_a_node_would_refuse() throws IOException {
        access("add", "ops", "admin").expect(0);
        String before = Files.readString(file());

        assertThat(access("add", "two\u00a0words", "read").expect(2).err()).contains("line 3");
        access("add", "shop", "register=A #B").expect(2);
        access("add", "shop", "register=A\nB").expect(2);

        assertThat(file()).hasContent(before);
    }

    @Test
    void only_add_accepts_an_empty_file() throws IOException {
        for (String empty : List.of("", " \r\n\n")) {
            Files.writeString(file(), empty);
            access("list").expect(2);

            access("add", "ops", "admin").expect(0);

            assertThat(access("list").out()).hasLineCount(1).startsWith("ops");
            access("remove", "ops").expect(0);
            access("list").expect(0);
        }
    }

    @Test
    void a_secret_is_changed_by_adding_one_and_removing_the_old_one() {
        String first = access("add", "orders", "register=ORDERS*").out().strip();
        access("add", "ops", "admin");
        String second = access("add", "orders", "register=ORDERS*").out().strip();
        assertThat(access("list").out().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "orders register=ORDERS* secret", "ops admin secret", "orders register=ORDERS* secret");

        assertThat(access("list", "--json").out().replaceAll("\\s", ""))
                .startsWith("[{\"name\":\"orders\",\"role\":\"register=ORDERS*\",\"kind\":\"secret\"},");

        access("remove", "orders", "--old").expect(0);

        assertThat(secrets()).noneMatch(secret -> secret.matches(first)).anyMatch(secret -> secret.matches(second));
        access("remove", "orders").expect(0);
        access("remove", "orders").expect(1);
        assertThat(access("list").out()).hasLineCount(1).startsWith("ops");
    }

    @Test
    @Tag("system")
    void a_password_is_read_from_the_standard_input() throws IOException {
        Path chosen = Files.writeString(folder.resolve("chosen"), "caf\u00e9 noir\r\n");

        String output = TestProcess.run(
                Duration.ofSeconds(60),
                List.of(
                        "sh",
                        "-c",
                        "exec \"$0\" -cp \"$1\" io.rollcall.server.Main access add joe read --password --file \"$2\" < \"$3\"",
                        TestProcess.javaHome("java"),
                        System.getProperty("java.class.path"),
                        file().toString(),
                        chosen.toString()));

        assertThat(output).isEmpty();
        assertThat(secrets().get(0).matches("caf\u00e9 noir")).isTrue();
        assertThat(PasswordPrompt.firstLine(new ByteArrayInputStream("\uFEFFx".getBytes(StandardCharsets.UTF_8))))
                .isEqualTo("x");
    }

    @Test
    @SuppressWarnings("try") // The lock ends before the second command does.
    @Tag("system")
    void two_commands_at_the_same_time_both_change_the_file() throws IOException {
        try (var first = UpdateLock.of(file(), () -> {});
                TestProcess second =
                        CommandProcess.start("access", "add", "joe", "read", "--file", file().toString())) {
            second.awaitLine(Pattern.compile("Waiting for another command that changes"), Duration.ofSeconds(60));
            Files.writeString(file(), "ops admin sha256:" + "ab".repeat(32) + "\n");
            first.close();

            assertThat(second.awaitEnd(Duration.ofSeconds(60))).isZero();
        }
        assertThat(AccessFile.read(file()).entries())
                .extracting(entry -> entry.identity().name())
                .containsExactly("ops", "joe");
    }

    @Test
    void a_path_that_cannot_exist_is_an_error_of_one_line() {
        CommandRun run = CommandRun.of("access", "list", "--file", "a\0b").expect(2);

        assertThat(run.err()).hasLineCount(1).startsWith("rollcall: ").contains("a\0b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "add joe boss|'boss' is no role",
                "add a:b read|'a:b' is no name",
                "add joe|Missing required parameter: 'ROLE'",
            })
    void a_wrong_command_changes_nothing(String arguments, String message) throws IOException {
        Files.writeString(file(), "# nobody yet\n");

        access(arguments.split(" ", -1)).expectFailure(2, message);

        assertThat(file()).hasContent("# nobody yet\n");
    }

    @Test
    void a_condition_is_added_once_listed_and_removed_only_with_its_name() {
        for (int i = 0; i < 2; i++) {
            access("add", "pods", "read").expect(0);
            assertThat(access(
                                    "add",
                                    "pods",
                                    "register={app}, B",
                                    "--namespace",
                                    "{ns}",
                                    "--when",
                                    "kube:sub={ns}:{app}")
                            .expect(0)
                            .out())
                    .isEmpty();
        }
        access("remove", "pods", "--old").expect(0);

        assertThat(access("list").out()).hasLineCount(2).contains("register@{ns}={app},B kube:sub={ns}:{app}");
        assertThat(JsonText.read(access("list", "--json").out()).findValuesAsText("condition"))
                .containsExactly("kube:sub={ns}:{app}");
        assertThat(access("remove", "pods").expect(0).err()).contains("1 of 1 passwords", "1 condition of pods");
        assertThat(access("list").out()).isEmpty();
    }

    @Test
    void a_wrong_condition_writes_no_file() {
        access("add", "a", "read", "--when", "sso:groups=All Staff").expect(2);
        access("add", "a", "register={app}", "--when", "sso:sub=x").expect(2);
        access("add", "a", "register=A\nB", "--when", "sso:sub=x").expect(2);
        access("add", "a", "read", "--when", "sso:sub=x", "--password").expect(2);
        assertThat(file()).doesNotExist();
    }
}
