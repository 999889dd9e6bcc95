package io.rollcall.server.cli.console;

import java.util.Objects;
import java.util.Optional;

/** The terminal of this process. */
public final class Terminal {
    private Terminal() {}

    /** Returns it if both standard input and standard output are connected to it. */
    @SuppressWarnings("SystemConsoleNull") // isTerminal decides
    public static Optional<java.io.Console> find() {
        return Optional.ofNullable(System.console()).filter(Terminal::isTerminal);
    }

    public static Optional<Console.Prompt> prompt() {
        return find().map(terminal -> question -> Objects.requireNonNullElse(terminal.readLine("%s", question), ""));
    }

    /** From Java 22 on, there may be a console without a terminal, for example when the input is a file. */
    private static boolean isTerminal(java.io.Console console) {
        try {
            return (boolean) java.io.Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException older) {
            return true;
        }
    }
}
