package io.rollcall.server.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * A command with the words and options that shells complete.
 *
 * @param path names from the top, such as {@code raft status}; empty for {@code rollcall} itself
 * @param words commands below it, and values of its arguments
 */
record CompletedCommand(List<String> path, String description, List<String> words, List<OptionSpec> options) {
    /** Returns a command and all below it, without those that users do not call. */
    static List<CompletedCommand> all(CommandSpec top) {
        List<CompletedCommand> all = new ArrayList<>();
        add(top, List.of(), all);
        return all;
    }

    private static void add(CommandSpec spec, List<String> path, List<CompletedCommand> all) {
        List<String> words = new ArrayList<>();
        int place = all.size();
        // An alias is a further key of the same command.
        spec.subcommands().forEach((name, command) -> {
            CommandSpec below = command.getCommandSpec();
            if (!below.usageMessage().hidden()) {
                words.add(name);
                List<String> longer = new ArrayList<>(path);
                longer.add(name);
                add(below, longer, all);
            }
        });
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            if (argument.completionCandidates() != null) {
                argument.completionCandidates().forEach(words::add);
            }
        }
        all.add(place, new CompletedCommand(path, description(spec), words, spec.options()));
    }

    private static String description(CommandSpec spec) {
        String[] lines = spec.usageMessage().description();
        return lines.length == 0 ? "" : firstSentence(lines[0]);
    }

    static String firstSentence(String text) {
        return text.replaceFirst("(?s)[.](\\s|%n).*|[.]$", "").replace("%%", "%");
    }

    /** The name of an option with two dashes. Each has one. */
    static String name(OptionSpec option) {
        return option.longestName();
    }

    static boolean takesValue(OptionSpec option) {
        return option.arity().min() > 0;
    }
}
