package io.rollcall.server.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Completion for fish, which picocli lacks: one line for each command and option, with its description. */
final class FishCompletion {
    private FishCompletion() {}

    static String script(CommandLine rollcall) {
        StringBuilder script = new StringBuilder("complete -c rollcall -f\n");
        add(rollcall.getCommandSpec(), List.of(), script);
        return script.toString();
    }

    /** @param path names from the top, such as {@code raft status}; empty for {@code rollcall} itself */
    private static void add(CommandSpec spec, List<String> path, StringBuilder script) {
        Map<String, String> words = new LinkedHashMap<>();
        spec.subcommands().forEach((name, command) -> {
            CommandSpec below = command.getCommandSpec();
            if (!below.usageMessage().hidden()) {
                words.put(name, firstSentence(below.usageMessage().description()));
                add(below, Stream.concat(path.stream(), Stream.of(name)).toList(), script);
            }
        });
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            if (argument.completionCandidates() != null) {
                argument.completionCandidates().forEach(word -> words.put(word, ""));
            }
        }
        String start = "complete -c rollcall -n " + quoted(condition(path, words.keySet()));
        words.forEach(
                (word, description) -> script.append(start + " -a " + word + " -d " + quoted(description) + "\n"));
        for (OptionSpec option : spec.options()) {
            script.append(start + " -l " + option.longestName().substring(2)
                    + (option.arity().min() > 0 ? " -r -F" : "")
                    + " -d " + quoted(firstSentence(option.description())) + "\n");
        }
    }

    /** Whether the cursor is behind this command, and not behind one below it. */
    private static String condition(List<String> path, Set<String> words) {
        if (path.isEmpty()) {
            return "__fish_use_subcommand";
        }
        String inside =
                path.stream().map(name -> "__fish_seen_subcommand_from " + name).collect(Collectors.joining("; and "));
        return words.isEmpty() ? inside : inside + "; and not __fish_seen_subcommand_from " + String.join(" ", words);
    }

    private static String firstSentence(String[] lines) {
        return lines.length == 0
                ? ""
                : lines[0].replaceFirst("(?s)[.](\\s|%n).*|[.]$", "").replace("%%", "%");
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
