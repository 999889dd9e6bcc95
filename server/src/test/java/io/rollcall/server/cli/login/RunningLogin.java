package io.rollcall.server.cli.login;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.Commands;
import io.rollcall.server.cli.console.Console;
import io.rollcall.testkit.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** A {@code rollcall login} in this process that waits for its browser. */
public final class RunningLogin implements AutoCloseable {
    private static final Pattern URL = Pattern.compile("(?m)^  (http\\S+)\\R");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Integer> exitCode;

    public RunningLogin(Path home, String at, int port) {
        Console console = new Console(
                Map.of("HOME", home.toString()),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                InstantSource.system(),
                () -> 0,
                pause -> {},
                usual -> Eventually.PATIENCE,
                Optional::empty);
        exitCode = CompletableFuture.supplyAsync(
                () -> Commands.run(console, "login", "--at", at, "--listen-port", "" + port), thread);
    }

    /** Runs another command of the user with this home folder. */
    public static CommandRun command(Path home, String... arguments) {
        return CommandRun.of(Map.of("HOME", home.toString()), arguments);
    }

    /** Waits for the URL that the person is to open. */
    public String url() {
        Eventually.until(() -> exitCode.isDone() || URL.matcher(err.toString()).find());
        return URL.matcher(err.toString())
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(err))
                .group(1);
    }

    public CommandRun result() {
        return new CommandRun(exitCode.join(), out.toString(), err.toString());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        exitCode.join();
    }
}
