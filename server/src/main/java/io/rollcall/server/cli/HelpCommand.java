package io.rollcall.server.cli;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Key;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code rollcall help}: explains a command, or lists every setting for a terminal of 80 columns. */
@Command(name = "help", description = "Explains a command, or lists every setting: help settings.")
final class HelpCommand implements Subcommand {
    private static final String SETTINGS = "settings";

    /** Maximum length of a line without its indentation of four. */
    private static final int WIDTH = 76;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "A command, or settings to list all settings.")
    private List<String> words = new ArrayList<>();

    @Override
    public int run(Console console) {
        if (words.equals(List.of(SETTINGS))) {
            printSettings(console.out());
            return 0;
        }
        CommandLine rollcall = Commands.describe();
        CommandLine command = rollcall;
        for (String word : words) {
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                Set<String> known = new TreeSet<>(command.getSubcommands().keySet());
                known.add(SETTINGS);
                throw new ParameterException(
                        rollcall, "unknown command '" + word + "'" + Commands.suggestion(word, known));
            }
            command = next;
        }
        command.usage(console.out());
        return 0;
    }

    private static void printSettings(PrintWriter out) {
        out.println("Give a setting as an option (--port 9000), as an environment variable");
        out.println("(ROLLCALL_PORT=9000), or as a line of the YAML file that --config names");
        out.println("(port: 9000). An option wins over a variable, and a variable over the file.");
        for (Key<?> key : Features.KEYS.all()) {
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
