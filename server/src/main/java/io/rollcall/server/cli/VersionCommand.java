package io.rollcall.server.cli;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import picocli.CommandLine.Command;

@Command(name = "version", description = "Prints the versions of this program and of Java.")
final class VersionCommand implements Subcommand {
    @Override
    public int run(Console console) {
        return Commands.run(console, "--version");
    }
}
