package io.rollcall.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.rollcall.server.cli.Commands;
import io.rollcall.server.cli.console.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import org.slf4j.LoggerFactory;

/** The result of a command that has ended. */
public record CommandRun(int code, String out, String err) {
    /** Runs a command in this process, with an empty environment. */
    public static CommandRun of(String... arguments) {
        return of(Map.of(), arguments);
    }

    /** Runs a command in this process, with these environment variables. */
    public static CommandRun of(Map<String, String> environment, String... arguments) {
        return of((out, err) -> Main.run(environment, out, err, arguments));
    }

    /** Runs a command that does not wait between its attempts. */
    public static CommandRun withoutPauses(String... arguments) {
        return of((out, err) ->
                Commands.run(new Console(Map.of(), out, err, InstantSource.system(), () -> 0, pause -> {}), arguments));
    }

    private static CommandRun of(ToIntBiFunction<PrintWriter, PrintWriter> command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Level before = root.getLevel();
        try {
            int code = command.applyAsInt(new PrintWriter(out, true), new PrintWriter(err, true));
            return new CommandRun(code, out.toString(), err.toString());
        } finally {
            // Some commands log less, and other tests in this process read the log.
            root.setLevel(before);
        }
    }
}
