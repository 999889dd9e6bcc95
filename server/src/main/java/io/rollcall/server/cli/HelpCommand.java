package io.rollcall.server.cli;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code rollcall help}: explains a command, or lists settings for a terminal of 80 columns. */
@Command(name = "help", description = "Explains a command, or the settings: help settings [WORD]...")
final class HelpCommand implements Subcommand {
    static final String SETTINGS = "settings";

    /** Maximum length of a line without its indentation of four. */
    private static final int WIDTH = 76;

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "A command, or the word settings. Further words filter the settings by name.")
    private List<String> words = new ArrayList<>();

    /** Has the names of settings that were typed as options. */
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Override
    public int run(Console console) {
        CommandLine rollcall = Commands.describe();
        List<String> asked = Stream.concat(words.stream(), options.stream()).toList();
        if (asked.isEmpty() || rollcall.getSubcommands().containsKey(asked.get(0))) {
            command(rollcall).usage(console.out());
        } else if (asked.get(0).equals(SETTINGS)) {
            printSettings(asked.subList(1, asked.size()), console.out());
        } else if (!settingsWith(asked.get(0)).isEmpty()) {
            printSettings(asked, console.out());
        } else {
            Set<String> known = new TreeSet<>(rollcall.getSubcommands().keySet());
            known.add(SETTINGS);
            throw unknown(asked.get(0), known, rollcall);
        }
        return 0;
    }

    /** Words after a command without subcommands are its arguments, which its help explains. */
    private CommandLine command(CommandLine rollcall) {
        CommandLine command = rollcall;
        for (String word : words) {
            Map<String, CommandLine> below = command.getSubcommands();
            if (below.isEmpty()) {
                break;
            }
            CommandLine next = below.get(word);
            if (next == null) {
                throw unknown(word, below.keySet(), command);
            }
            command = next;
        }
        return command;
    }

    private static ParameterException unknown(String word, Set<String> known, CommandLine above) {
        return new ParameterException(
                above, "unknown command '" + Words.printable(word) + "'" + Commands.suggestion(word, known));
    }

    /** Takes a part of a name in the spelling of a file, an option or an environment variable. */
    private static List<Key<?>> settingsWith(String word) {
        String part = folded(word).replaceFirst("^(-+|rollcall-)", "");
        return Features.KEYS.all().stream()
                .filter(key -> folded(key.name()).contains(part))
                .toList();
    }

    private static String folded(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[._]", "-");
    }

    /** Without words, prints all settings. */
    private static void printSettings(List<String> words, PrintWriter out) {
        Set<Key<?>> keys = new LinkedHashSet<>(words.isEmpty() ? Features.KEYS.all() : List.of());
        for (String word : words) {
            List<Key<?>> found = settingsWith(word);
            if (found.isEmpty()) {
                List<String> names = Features.KEYS.all().stream().map(Key::name).toList();
                String suggestion = Commands.suggestion(word, names);
                throw new CommandFailedException("no setting has '" + Words.printable(word) + "' in its name"
                        + (suggestion.isEmpty() ? "; rollcall help settings lists all" : suggestion));
            }
            keys.addAll(found);
        }
        out.println("Give a setting as an option (--port 9000), as an environment variable");
        out.println("(ROLLCALL_PORT=9000), or as a line of the YAML file that --config names");
        out.println("(port: 9000). An option wins over a variable, and a variable over the file.");
        for (Key<?> key : keys) {
            out.println();
            out.println("--" + key.name());
            printParagraph(key.meaning(), out);
            printParagraph("Allowed: " + key.allowed() + ".", out);
            printParagraph("Default: " + (key.fallback().isEmpty() ? "none" : key.fallback()) + ".", out);
        }
        out.flush();
    }

    /** Removes backticks, because the texts are written for Markdown too. */
    private static void printParagraph(String text, PrintWriter out) {
        out.print(text.replace("`", "").replaceAll("(.{1," + WIDTH + "})(?: +|$)", "    $1" + System.lineSeparator()));
    }
}
