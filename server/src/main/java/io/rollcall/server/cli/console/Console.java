package io.rollcall.server.cli.console;

import io.rollcall.server.api.Documents;
import io.rollcall.server.platform.logging.ControlCharacters;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Environment variables, output streams and clocks of a command. Results go to {@code out}, progress and errors to
 * {@code err}. Both flush each line.
 *
 * @param timeouts maps each default connect or read time-out to the one to use, so that tests can lengthen it
 * @param terminal empty if a script reads the output or writes the input
 */
public record Console(
        Map<String, String> environment,
        PrintWriter out,
        PrintWriter err,
        InstantSource wall,
        LongSupplier nanos,
        Sleeper sleeper,
        UnaryOperator<Duration> timeouts,
        Supplier<Optional<Prompt>> terminal) {
    public Console {
        out = new EscapingWriter(out);
    }

    /** Sleeps; tests replace it. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    /** Asks the person at a terminal. */
    @FunctionalInterface
    public interface Prompt {
        /** Returns the typed line; empty at the end of the input. */
        String ask(String question);
    }

    /** Prints a tree, a record, or a list or map of records as indented JSON. */
    public void printJson(Object document) {
        out.println(Documents.tree(document).toPrettyString());
    }

    /** Prints one line to {@code err}, after the name of the program. The text may contain names from users. */
    public void warn(String text) {
        err.println("rollcall: " + Words.printable(text));
    }

    /** Returns the time since {@code startNanos} of the monotonic clock. */
    public Duration since(long startNanos) {
        return Duration.ofNanos(nanos.getAsLong() - startNanos);
    }

    /** Sleeps. An interruption ends the command with {@link CommandFailedException}. */
    public void sleep(Duration duration) {
        try {
            sleeper.sleep(duration);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        }
    }

    /**
     * Escapes the control characters that JSON permits in strings, such as U+009B, so that no registered text in a
     * printed document can control the terminal.
     */
    private static final class EscapingWriter extends PrintWriter {
        EscapingWriter(PrintWriter out) {
            super(out, true);
        }

        @Override
        public void write(String text, int offset, int length) {
            String escaped = ControlCharacters.escapeInJson(text.substring(offset, offset + length));
            super.write(escaped, 0, escaped.length());
        }

        @Override
        public void write(char[] text, int offset, int length) {
            write(new String(text, offset, length));
        }

        @Override
        public void write(int unit) {
            write(String.valueOf((char) unit));
        }
    }
}
