package io.rollcall.server.process;

import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Rollcall node in its own process, started from the jar on a free loopback port. */
public final class RollcallProcess extends ServerProcess {
    private static final Pattern SERVICE_URL = Pattern.compile("https?://[^ :/]+:\\d+/eureka/");
    private static final Duration START = Duration.ofMinutes(2);

    private final Optional<SecuredSetup> setup;
    private final HttpClient client;

    private RollcallProcess(TestProcess process, String serviceUrl) {
        super(process, serviceUrl);
        setup = Optional.empty();
        client = super.client();
    }

    private RollcallProcess(TestProcess process, SecuredSetup setup) {
        super(process, setup.serviceUrl());
        this.setup = Optional.of(setup);
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(setup.tls())
                .build();
    }

    /** Starts a node with settings of the form {@code key=value}. It uses a free port unless they set one. */
    public static RollcallProcess start(String... settings) {
        return start(program(), settings);
    }

    /** Starts a node that {@code rollcall init} has set up, with more settings of the form {@code key=value}. */
    public static RollcallProcess start(SecuredSetup setup, String... settings) {
        List<String> arguments = new ArrayList<>(program());
        arguments.addAll(List.of("serve", "--config", "rollcall.yaml"));
        Stream.of(settings).map(setting -> "--" + setting).forEach(arguments::add);
        TestProcess process = TestProcess.javaIn(setup.nodeFolder(), arguments);
        process.awaitLine(SERVICE_URL, START);
        return new RollcallProcess(process, setup);
    }

    /** Starts a node of the first release from the jar that the system property {@code released.jar} names. */
    public static RollcallProcess startReleased(String... settings) {
        return start(releasedProgram(), settings);
    }

    /** Returns the arguments of {@code java} that run the first release. */
    public static List<String> releasedProgram() {
        String jar = System.getProperty("released.jar", "");
        if (!Files.isRegularFile(Path.of(jar))) {
            throw new IllegalStateException("docs/testing.md says how to build the jar that -Dreleased.jar names");
        }
        return List.of("-jar", jar);
    }

    @Override
    public Optional<SecuredSetup> setup() {
        return setup;
    }

    @Override
    public HttpClient client() {
        return client;
    }

    /** Returns the arguments of {@code java} that run Rollcall: from its jar if there is one, else from these classes. */
    public static List<String> program() {
        String jar = System.getProperty("rollcall.jar");
        return jar != null
                ? List.of("-jar", jar)
                : List.of("-cp", System.getProperty("java.class.path"), "io.rollcall.server.Main");
    }

    /** Writes a program {@code rollcall} for scripts, with more options of the JVM. */
    public static void install(Path folder, String... options) {
        List<String> command = new ArrayList<>(List.of(TestProcess.javaHome("java")));
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(options));
        command.addAll(program());
        try {
            Path program = Files.writeString(
                    folder.resolve("rollcall"), "#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Runs a command of Rollcall, and returns its output. Fails if its exit status is not 0. */
    public static String run(String... words) {
        List<String> command = new ArrayList<>(program());
        command.addAll(List.of(words));
        TestProcess run = TestProcess.java(command);
        int status = run.awaitEnd(Duration.ofMinutes(3));
        if (status != 0) {
            throw new IllegalStateException(
                    "rollcall " + String.join(" ", words) + " ended with " + status + ":\n" + run.output());
        }
        return run.output();
    }

    /** Writes a file with the secret of a cluster. */
    public static Path secretFile(Path folder) {
        try {
            return Files.writeString(folder.resolve("cluster-secret"), "0123456789abcdef0123456789abcdef\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static RollcallProcess start(List<String> program, String... settings) {
        List<String> arguments = new ArrayList<>(program);
        arguments.add("serve");
        if (Stream.of(settings).noneMatch(setting -> setting.startsWith("port="))) {
            arguments.add("--port=0");
        }
        for (String setting : settings) {
            arguments.add("--" + setting);
        }
        TestProcess process = TestProcess.java(arguments);
        return new RollcallProcess(
                process, process.awaitLine(SERVICE_URL, START).group());
    }
}
