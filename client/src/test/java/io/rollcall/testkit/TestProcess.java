package io.rollcall.testkit;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process that a test starts, with its output. It does not outlive the test run. */
public final class TestProcess implements AutoCloseable {
    /** The command that starts a JVM quickly and with a small heap, because several processes share a machine. */
    public static final List<String> JAVA =
            List.of(javaHome("java"), "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private static final Duration GRACE = Eventually.PATIENCE;

    private final Process process;
    private final Consumer<String> listener;
    private final BufferedWriter input;
    private final List<String> lines = new ArrayList<>();
    private final Thread reader = new Thread(this::read, "output of a process");
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile CompletableFuture<Void> mayRead = CompletableFuture.completedFuture(null);

    private TestProcess(Process process, Consumer<String> listener) {
        this.process = process;
        this.listener = listener;
        input = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Starts {@code java} with these arguments. */
    public static TestProcess java(List<String> arguments) {
        return javaIn(Path.of("."), arguments);
    }

    /** Starts {@code java} in a folder. */
    public static TestProcess javaIn(Path folder, List<String> arguments) {
        return java(folder, List.of(), arguments);
    }

    /** Starts {@code java} in a folder, through a command that executes the rest of its arguments. */
    public static TestProcess java(Path folder, List<String> launcher, List<String> arguments) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(JAVA);
        command.addAll(arguments);
        return start(new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true), line -> {});
    }

    /** Returns the path of a program of the running JDK. */
    public static String javaHome(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    /** Runs a program to its end, and returns its output. Fails if its exit status is not 0. */
    public static String run(Duration patience, List<String> command) {
        TestProcess process = start(new ProcessBuilder(command).redirectErrorStream(true), line -> {});
        int status = process.awaitEnd(patience);
        if (status != 0) {
            throw new IllegalStateException(command + " ended with " + status + ":\n" + process.output());
        }
        return process.output();
    }

    /** Starts a program. The listener receives each line of the output, on one thread. */
    public static TestProcess start(ProcessBuilder program, Consumer<String> listener) {
        try {
            TestProcess started = new TestProcess(program.start(), listener);
            started.reader.setDaemon(true);
            started.reader.start();
            Runtime.getRuntime().addShutdownHook(new Thread(started.process::destroyForcibly));
            return started;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void read() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                add(line);
                listener.accept(line);
                mayRead.join();
            }
        } catch (IOException killed) {
            add("(the output ends: " + killed + ")");
        }
        ended.complete(null);
    }

    private synchronized void add(String line) {
        lines.add(line);
        notifyAll();
    }

    /** Stops reading the output, so that its pipe fills up. Returns an action that resumes reading. */
    public Runnable blockOutput() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        mayRead = resumed;
        return () -> resumed.complete(null);
    }

    /** Writes a line to the input of the process. */
    public void say(String line) {
        try {
            input.write(line + "\n");
            input.flush();
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    /** Waits for a line that contains the pattern. Fails if the process ends or the time runs out. */
    public synchronized MatchResult awaitLine(Pattern pattern, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        for (int next = 0; System.nanoTime() < deadline && (next < lines.size() || reader.isAlive()); ) {
            if (next < lines.size()) {
                Matcher matcher = pattern.matcher(lines.get(next++));
                if (matcher.find()) {
                    return matcher.toMatchResult();
                }
            } else {
                try {
                    wait(50);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException(interrupted);
                }
            }
        }
        process.destroyForcibly();
        throw new IllegalStateException("No line with " + pattern + " in:\n" + output());
    }

    /** Completes after the last line of the output. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    public synchronized String output() {
        return String.join("\n", lines);
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a signal, such as {@code STOP} or {@code CONT}. */
    public void signal(String name) {
        start(new ProcessBuilder("kill", "-" + name, String.valueOf(pid())), line -> {})
                .awaitEnd(GRACE);
    }

    /** Waits until the process has ended by itself, and returns its exit status. */
    public int awaitEnd(Duration patience) {
        try {
            if (!process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                kill();
                throw new IllegalStateException("Still running after " + patience + ":\n" + output());
            }
            reader.join();
            return process.exitValue();
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Sends SIGTERM and returns the exit status. Fails if the process does not end. */
    public int stop() {
        process.destroy();
        return awaitEnd(GRACE);
    }

    /** Kills the process, as in a crash. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
