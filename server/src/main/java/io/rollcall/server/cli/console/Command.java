package io.rollcall.server.cli.console;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** One command of {@code rollcall}. */
public interface Command {
    CommandSpec spec();

    /** Returns the exit code, or throws {@link CommandFailedException} to end with a message and exit code 2. */
    int run(ParseResult parsed, Console console);
}
