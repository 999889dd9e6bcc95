package io.rollcall.server.cli;

import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall completion}: prints a script that completes commands and options in a shell. */
record CompletionCommand() implements Command {
    private static final List<String> SHELLS = List.of("bash", "zsh", "fish");

    @Override
    public CommandSpec spec() {
        return Options.command(
                        "completion",
                        "Prints a script with which a shell completes commands and options. Write it again after an"
                                + " upgrade.",
                        "bash: rollcall completion bash > ~/.rollcall.bash",
                        "      echo 'source ~/.rollcall.bash' >> ~/.bashrc",
                        "zsh:  rollcall completion zsh > ~/.rollcall.zsh",
                        "      echo 'source ~/.rollcall.zsh' >> ~/.zshrc   (after compinit)",
                        "fish: rollcall completion fish > ~/.config/fish/completions/rollcall.fish")
                .addPositional(PositionalParamSpec.builder()
                        .index("0")
                        .arity("1")
                        .required(true)
                        .paramLabel("SHELL")
                        .type(String.class)
                        .completionCandidates(SHELLS)
                        .description("bash, zsh or fish.")
                        .build());
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        String shell = parsed.matchedPositionalValue(0, "");
        List<CompletedCommand> commands =
                CompletedCommand.all(parsed.commandSpec().parent());
        console.out()
                .print(
                        switch (shell) {
                            case "bash" -> ShellCompletion.bash(commands);
                            case "zsh" -> ShellCompletion.zsh(commands);
                            case "fish" -> FishCompletion.script(commands);
                            default ->
                                throw new CommandFailedException("'" + PrintedText.printable(shell)
                                        + "' is no shell that can be completed; use bash, zsh or fish");
                        });
        console.out().flush();
        return 0;
    }
}
