package io.rollcall.server.cli;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;

/** Completion for fish: one line for each command and option, with its description. */
final class FishCompletion {
    private FishCompletion() {}

    static String script(List<CompletedCommand> commands) {
        StringBuilder script = new StringBuilder("complete -c rollcall -f\n");
        for (CompletedCommand command : commands) {
            String start = "complete -c rollcall -n " + quoted(condition(command));
            for (String word : command.words()) {
                script.append(start + " -a " + word + " -d " + quoted(description(command, word, commands)) + "\n");
            }
            for (OptionSpec option : command.options()) {
                String[] description = option.description();
                script.append(start + " -l " + CompletedCommand.name(option).substring(2)
                        + (CompletedCommand.takesValue(option) ? " -r -F" : "")
                        + " -d "
                        + quoted(description.length == 0 ? "" : CompletedCommand.firstSentence(description[0]))
                        + "\n");
            }
        }
        return script.toString();
    }

    /** Whether the cursor is behind this command, and not behind one below it. */
    private static String condition(CompletedCommand command) {
        if (command.path().isEmpty()) {
            return "__fish_use_subcommand";
        }
        String inside = command.path().stream()
                .map(name -> "__fish_seen_subcommand_from " + name)
                .collect(Collectors.joining("; and "));
        return command.words().isEmpty()
                ? inside
                : inside + "; and not __fish_seen_subcommand_from " + String.join(" ", command.words());
    }

    private static String description(CompletedCommand command, String word, List<CompletedCommand> commands) {
        return commands.stream()
                .filter(each -> each.path().size() == command.path().size() + 1
                        && each.path().subList(0, command.path().size()).equals(command.path())
                        && each.path().get(command.path().size()).equals(word))
                .map(CompletedCommand::description)
                .findFirst()
                .orElse("");
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
