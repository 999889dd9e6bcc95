package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Runs scripts with bash in a folder, with the program {@code rollcall} on the PATH. */
public final class Shell implements AutoCloseable {
    public final Map<String, String> environment = new HashMap<>();

    private final Path folder;
    private final List<TestProcess> started = new CopyOnWriteArrayList<>();

    /** Writes the program {@code rollcall} to the folder, with more options of its JVM. */
    public Shell(Path folder, String... javaOptions) {
        this.folder = folder;
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(List.of(javaOptions));
        command.addAll(RollcallJar.CURRENT.program());
        try {
            Path program = Files.writeString(
                    folder.resolve("rollcall"), "#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        environment.put("PATH", folder + ":" + System.getenv("PATH"));
    }

    /** Starts a script and returns at once. */
    public TestProcess start(String script) {
        return start(List.of("bash", "-ec", script));
    }

    /** Starts a command and returns at once. */
    public TestProcess start(List<String> command) {
        ProcessBuilder shell = new ProcessBuilder(command).directory(folder.toFile());
        shell.environment().putAll(environment);
        TestProcess process = TestProcess.start(shell.redirectErrorStream(true), line -> {});
        started.add(process);
        return process;
    }

    /** Runs a script to its end, and returns its output. Fails if its exit status is not 0. */
    public String run(String script) {
        TestProcess run = start(script);
        assertThat(run.awaitEnd(Eventually.PATIENCE))
                .as(() -> script + "\n" + outputs())
                .isZero();
        return run.output();
    }

    /** Returns the output of all scripts so far. */
    public String outputs() {
        return started.stream().map(TestProcess::output).collect(Collectors.joining("\n"));
    }

    /** Kills all scripts with their jobs, and waits until their ports are free. */
    @Override
    public void close() {
        for (TestProcess script : started.stream().filter(TestProcess::isAlive).toList()) {
            List<ProcessHandle> jobs = ProcessHandle.of(script.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            jobs.forEach(ProcessHandle::destroyForcibly);
            if (jobs.isEmpty()) {
                script.kill();
            }
            // A shell ends after its jobs.
            script.awaitEnd(Eventually.PATIENCE);
        }
    }
}
