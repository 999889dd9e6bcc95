package io.rollcall.server.cli;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.platform.logging.Words;
import java.util.Iterator;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "completion",
        description = {
            "Prints a shell completion script. Generate it again after an upgrade.",
            "bash: rollcall completion bash > ~/.rollcall.bash",
            "      echo 'source ~/.rollcall.bash' >> ~/.bashrc",
            "zsh:  rollcall completion zsh > ~/.rollcall.zsh",
            "      echo 'source ~/.rollcall.zsh' >> ~/.zshrc   (after compinit)",
            "fish: rollcall completion fish > ~/.config/fish/completions/rollcall.fish"
        })
final class CompletionCommand implements Subcommand {
    @Parameters(paramLabel = "SHELL", completionCandidates = Shells.class, description = "bash, zsh or fish.")
    private String shell = "";

    static final class Shells implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("bash", "zsh", "fish").iterator();
        }
    }

    @Override
    public int run(Console console) {
        CommandLine rollcall = Commands.describeForCompletion();
        console.out()
                .print(
                        switch (shell) {
                            case "bash", "zsh" -> AutoComplete.bash("rollcall", rollcall);
                            case "fish" -> FishCompletion.script(rollcall);
                            default ->
                                throw new CommandFailedException("'" + Words.printable(shell)
                                        + "' is no shell that can be completed; use bash, zsh or fish");
                        });
        console.out().flush();
        return 0;
    }
}
