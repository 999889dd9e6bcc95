package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.Features;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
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
        Features.KEYS.all().forEach(key -> assertThat(help.out())
                .containsPattern("(?m)^--" + Pattern.quote(key.name()) + "$"));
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
}
