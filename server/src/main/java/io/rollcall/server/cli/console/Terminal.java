package io.rollcall.server.cli.console;

import java.util.Objects;
import java.util.Optional;

/** The terminal of this process. */
public final class Terminal {
    private Terminal() {}

    /** Returns it if both standard input and standard output are connected to it. */
    @SuppressWarnings("SystemConsoleNull") // isTerminal decides
    public static Optional<java.io.Console> find() {
        return Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
    }

    public static Optional<Console.Prompt> prompt() {
        return find().map(terminal -> question -> Objects.requireNonNullElse(terminal.readLine("%s", question), ""));
    }
}
