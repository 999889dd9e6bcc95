package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HelpCommandTest {
    @Test
    void help_lists_each_command_and_an_example_on_one_screen() {
        CommandRun help = CommandRun.of("--help").expect(0);

        assertThat(help.out().lines().toList())
                .hasSizeLessThanOrEqualTo(24)
                .allMatch(line -> line.length() <= 80)
                .contains("  rollcall serve --port 8762 --name b");
        Commands.describe().getSubcommands().forEach((name, command) -> {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                assertThat(help.out()).containsPattern("(?m)^  ([a-z]+, )*" + name + "(, [a-z]+)*  +[a-z]");
            }
        });
        assertThat(CommandRun.of("help")).isEqualTo(help);
    }

    @Test
    void the_table_of_the_manual_lists_each_command() throws IOException {
        String section = Files.readString(Path.of("..", "docs", "commands.md")).split("\n## ", -1)[1];
        List<String> listed = section.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(row ->
                        Stream.of(row.split("\\|", -1)[1].replaceAll("[` ]", "").split(",", -1)))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(Commands.describe().getSubcommands().entrySet().stream()
                        .filter(command -> !command.getValue()
                                .getCommandSpec()
                                .usageMessage()
                                .hidden())
                        .map(Map.Entry::getKey)
                        .toList());
    }

    @Test
    void every_command_explains_its_exit_codes() {
        assertExitCodes(Commands.describe());
    }

    private static void assertExitCodes(CommandLine command) {
        command.getSubcommands().values().forEach(below -> {
            assertThat(below.getUsageMessage()).contains("Exit codes:", "  0   ", "  2   ");
            assertExitCodes(below);
        });
    }

    @Test
    void help_settings_explains_every_key_within_80_columns() {
        CommandRun help = CommandRun.of("help", "settings").expect(0);

        assertThat(help.out().lines()).allMatch(line -> line.length() <= 80);
        Features.KEYS
                .all()
                .forEach(key -> assertThat(help.out()).containsPattern("(?m)^--" + Pattern.quote(key.name()) + "$"));
        assertThat(help.out().lines())
                .containsSequence("--port", "    Port to listen on; 0 picks a free one and prints it.");
    }

    @Test
    void help_of_a_command_is_the_same_with_both_spellings_and_names_the_list_of_settings() {
        CommandRun help = CommandRun.of("serve", "--help").expect(0);

        assertThat(help.out()).contains("--port", "--config", "rollcall help settings");
        assertThat(CommandRun.of("help", "serve")).isEqualTo(help);
        assertThat(CommandRun.of("help", "raft", "add").out()).contains("MEMBER");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"help settings remotes", "help settings --remotes", "help ROLLCALL_REMOTES", "help remotes"})
    void a_word_selects_the_settings_that_have_it_in_their_name(String line) {
        assertThat(CommandRun.of(line.split(" ", -1)).expect(0).out().lines().filter(each -> each.startsWith("--")))
                .containsExactly("--remotes", "--remotes-keep", "--remotes-poll");
    }

    @Test
    void a_wrong_word_gets_a_suggestion_of_its_own_kind() {
        CommandRun.of("help", "settings", "remotse").expectFailure(2, "no setting has 'remotse'", "mean remotes?");
        CommandRun.of("help", "raft", "settings").expectFailure(2, "unknown command 'settings'; rollcall raft --help");
        CommandRun.of("settings", "remotes").expectFailure(2, "did you mean help settings?");
        assertThat(CommandRun.of("help", "ls", "orders")).isEqualTo(CommandRun.of("help", "ls"));
    }

    private static Stream<CommandLine> below(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .flatMap(each -> Stream.concat(Stream.of(each), below(each)));
    }

    @Test
    void every_command_has_examples_that_its_parser_accepts() {
        CommandLine rollcall = Commands.describe();
        below(rollcall).forEach(command -> {
            List<String> examples = command.getUsageMessage()
                    .lines()
                    .dropWhile(line -> !line.equals("Examples:"))
                    .skip(1)
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            assertThat(examples).as(command.getCommandName()).isNotEmpty().allSatisfy(example -> {
                assertThat(example).hasSizeLessThanOrEqualTo(80);
                assertThat(rollcall.parseArgs(example.replace("  rollcall ", "").split(" ", -1))
                                .asCommandLineList())
                        .contains(command);
            });
        });
    }

    @Test
    void the_connection_options_are_listed_apart() {
        String[] parts =
                CommandRun.of("maintenance", "on", "--help").expect(0).out().split("Connection options:", -1);

        assertThat(parts[0]).contains("--delay", "--json").doesNotContain("--at", "--key-file");
        assertThat(parts[1]).contains("--at", "--key-file", "  3   ").doesNotContain("--delay");
        assertThat(CommandRun.of("help", "access", "add").out())
                .contains("--namespace")
                .doesNotContain("Connection");
    }
}
