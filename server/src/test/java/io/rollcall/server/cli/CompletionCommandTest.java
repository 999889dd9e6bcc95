package io.rollcall.server.cli;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class CompletionCommandTest {
    @TempDir
    static Path folder = Path.of(".");

    private static String script(String shell) {
        return CommandRun.of("completion", shell).expect(0).out();
    }

    @BeforeAll
    static void writeScript() throws IOException {
        Files.writeString(folder.resolve("bash"), script("bash"));
    }

    /** Runs a real bash, which completes the last argument. That may be empty. */
    private static List<String> complete(String line) {
        String typed = """
                source "$0"; complete -p rollcall > /dev/null || exit 1
                IFS=' ' read -ra COMP_WORDS <<< "$1"
                case "$1" in *' ') COMP_WORDS+=('') ;; esac
                COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                COMP_LINE="$1"
                _complete_rollcall 2> /dev/null
                printf '%s\\n' "${COMPREPLY[@]}"
                """;
        return TestProcess.run(
                        PATIENCE,
                        List.of("bash", "-c", typed, folder.resolve("bash").toString(), line))
                .lines()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rollcall do|doctor",
                "rollcall dere|deregister",
                "rollcall list --j|--json",
                "rollcall raft st|status",
                "rollcall maintenance of|off",
                "rollcall maintenance on orders --ex|--expect",
                "rollcall access add --pa|--password",
                "rollcall serve --port 1 --cluster-s|--cluster-secret-file",
                "rollcall completion f|fish",
                "rollcall --data|--data-dir",
            })
    void bash_completes_the_only_word_that_fits(String line, String word) {
        assertThat(complete(line)).containsExactly(word);
    }

    @Test
    void bash_offers_commands_first_and_options_after_a_dash() {
        assertThat(complete("rollcall ")).contains("serve", "ls", "help").doesNotContain("--port", "demo-node");
        assertThat(complete("rollcall ls -")).contains("--at", "--json").doesNotContain("serve");
    }

    @Test
    void bash_completes_file_names_behind_options_with_a_value_and_in_another_program() {
        assertThat(complete("rollcall serve --config pom")).containsExactly("pom.xml");
        assertThat(complete("rollcall register shop -- ser")).isEmpty();
    }

    @Test
    void every_command_and_option_is_in_each_script() {
        String zsh = script("zsh");
        String fish = script("fish");
        Commands.describe().getSubcommands().forEach((name, command) -> {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                assertThat(zsh).contains("function _picocli_rollcall_" + name + "()");
                command.getCommandSpec()
                        .options()
                        .forEach(option -> assertThat(fish)
                                .contains("__fish_seen_subcommand_from " + name)
                                .contains(" -l " + option.longestName().substring(2) + " "));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"zsh", "fish"})
    void a_shell_that_is_installed_accepts_the_syntax(String shell) throws IOException {
        Needs.program(shell, "apt-get install " + shell);
        Path file = Files.writeString(folder.resolve(shell), script(shell));

        assertThat(TestProcess.run(PATIENCE, List.of(shell, "-n", file.toString())))
                .isEmpty();
    }

    @Test
    void another_shell_is_refused() {
        CommandRun run = CommandRun.of("completion", "cmd").expect(2);

        assertThat(run.err())
                .isEqualToIgnoringNewLines("rollcall: 'cmd' is no shell that can be completed; use bash, zsh or fish");
    }
}
