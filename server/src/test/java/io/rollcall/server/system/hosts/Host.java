package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host with its own network, firewall and mounts. Its Linux namespaces have no names, so the kernel removes them when
 * their last process ends.
 */
final class Host implements AutoCloseable {
    private final String name;

    /** Keeps the namespaces until its input closes, which happens even if this JVM is killed. */
    private final TestProcess holder;

    Host(String name) {
        this.name = name;
        holder = TestProcess.start(
                new ProcessBuilder(
                                "unshare",
                                "--net",
                                "--mount",
                                "--propagation=private",
                                "sh",
                                "-c",
                                "echo created; exec cat")
                        .redirectErrorStream(true),
                line -> {});
        holder.awaitLine(Pattern.compile("^created$"), Eventually.PATIENCE);
    }

    /** Returns the process id that identifies the namespaces. */
    long pid() {
        if (!holder.isAlive()) {
            // The process id may have been reused by a process outside the test's namespaces.
            throw new IllegalStateException("the host " + name + " is closed");
        }
        return holder.pid();
    }

    /** Returns a command that executes its further arguments on this host. Each variable is {@code NAME=VALUE}. */
    List<String> launcher(String... variables) {
        String enter =
                "exec nsenter --target " + pid() + " --net --mount env -C \"$PWD\" PATH=\"$PATH:/usr/sbin\" \"$@\"";
        return Stream.concat(Stream.of("sh", "-c", enter, name), Stream.of(variables))
                .toList();
    }

    /** Returns a command that runs a shell script on this host, up to its first failure. */
    List<String> shell(String script, Object... arguments) {
        List<String> command = new ArrayList<>(launcher());
        command.addAll(List.of("sh", "-ec", script, name));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        return command;
    }

    /** Runs a shell script, and returns its output. */
    String run(String script, Object... arguments) {
        return TestProcess.run(Eventually.PATIENCE, shell(script, arguments));
    }

    /** Starts a class of the tests on this host. */
    TestProcess start(Class<?> main, String... arguments) {
        List<String> words = new ArrayList<>(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        words.addAll(List.of(arguments));
        return TestProcess.java(Path.of("."), launcher(), words);
    }

    @Override
    public void close() {
        holder.close();
    }
}
