package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.Commands;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The result of a command that has ended. The command waits {@link Eventually#PATIENCE} for each connection and answer,
 * does not pause between attempts, and its monotonic clock stands still unless the test moves it.
 */
public record CommandRun(int code, String out, String err) {
    /** Runs a command in this process, with an empty environment. */
    public static CommandRun of(String... arguments) {
        return of(Map.of(), arguments);
    }

    /** Runs a command with further arguments. */
    public static CommandRun of(List<String> command, String... more) {
        return of(Stream.concat(command.stream(), Stream.of(more)).toArray(String[]::new));
    }

    /** Runs a command in this process, with these environment variables. */
    public static CommandRun of(Map<String, String> environment, String... arguments) {
        return run(environment, InstantSource.system(), () -> 0, pause -> {}, null, arguments);
    }

    /** Runs a command at a node in virtual time, with the clock of that node. */
    public static CommandRun at(LocalNode node, String... arguments) {
        return run(Map.of("ROLLCALL_AT", node.url()), node.time, () -> 0, pause -> {}, null, arguments);
    }

    /** Same as {@link #at}, but each pause of the command advances the node's clock. */
    public static CommandRun inTimeOf(LocalNode node, String... arguments) {
        return run(Map.of("ROLLCALL_AT", node.url()), node.time, node.time::nanos, node::pass, null, arguments);
    }

    /** Same as {@link #at}, but at a terminal: {@code person} answers the command's prompts. */
    public static CommandRun atTerminal(LocalNode node, Console.Prompt person, String... arguments) {
        return run(Map.of("ROLLCALL_AT", node.url()), node.time, () -> 0, pause -> {}, person, arguments);
    }

    /** Runs a command at a terminal, with these environment variables. */
    public static CommandRun atTerminal(Map<String, String> environment, Console.Prompt person, String... arguments) {
        return run(environment, InstantSource.system(), () -> 0, pause -> {}, person, arguments);
    }

    /** Runs a command whose monotonic clock and pauses the test controls. */
    public static CommandRun onClock(LongSupplier nanos, Console.Sleeper sleeper, String... arguments) {
        return run(Map.of(), InstantSource.system(), nanos, sleeper, null, arguments);
    }

    private static CommandRun run(
            Map<String, String> environment,
            InstantSource wall,
            LongSupplier nanos,
            Console.Sleeper sleeper,
            Console.@Nullable Prompt terminal,
            String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Console console = new Console(
                environment,
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                wall,
                nanos,
                sleeper,
                usual -> Eventually.PATIENCE,
                () -> Optional.ofNullable(terminal));
        return new CommandRun(exitCode(console, arguments), out.toString(), err.toString());
    }

    /** Runs a command with the test's own console. */
    public static int exitCode(Console console, String... arguments) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Level before = root.getLevel();
        try {
            return Commands.run(console, arguments);
        } finally {
            // Some commands log less, and other tests in this process read the log.
            root.setLevel(before);
        }
    }

    public CommandRun expect(int exitCode) {
        assertThat(code).as("the exit code after%n%s%s", out, err).isEqualTo(exitCode);
        return this;
    }

    /** Asserts that the command printed nothing but one line of error, with these words and without a stack trace. */
    public CommandRun expectFailure(int exitCode, String... words) {
        assertThat(err)
                .startsWith("rollcall: ")
                .hasLineCount(1)
                .contains(words)
                .doesNotContain("\tat ", "Exception", "Usage:");
        assertThat(out).isEmpty();
        return expect(exitCode);
    }

    public JsonNode json() {
        return JsonText.read(out);
    }
}
