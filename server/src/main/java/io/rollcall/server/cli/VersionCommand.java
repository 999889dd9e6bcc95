package io.rollcall.server.cli;

import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall version}: the same as {@code rollcall --version}. */
record VersionCommand() implements Command {
    @Override
    public CommandSpec spec() {
        return Options.command("version", "Prints the versions of this program and of Java.");
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        parsed.commandSpec().root().commandLine().printVersionHelp(console.out());
        return 0;
    }
}
