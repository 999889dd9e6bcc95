package io.rollcall.server.cli.console;

/** One command of {@code rollcall}. Picocli's annotations describe it, and picocli fills its fields before it runs. */
public interface Subcommand {
    /** Returns the exit code, or throws {@link CommandFailedException} to end with a message. */
    int run(Console console);
}
