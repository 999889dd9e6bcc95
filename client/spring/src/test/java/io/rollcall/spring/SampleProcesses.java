package io.rollcall.spring;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node, and applications of the sample that use it. All run on the same JDK. */
final class SampleProcesses implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Pattern URL = Pattern.compile("https?://\\S+/eureka/");

    private static final Path NODE_JDK = Path.of(System.getProperty("java.home"));

    /** Runs the applications. */
    private final Path jdk;

    private final Path applications;
    private final TestProcess node;
    private final String url;
    private final @Nullable Path trusted;

    private SampleProcesses(Path jdk, Path applications, TestProcess node, String url, @Nullable Path trusted) {
        this.jdk = jdk;
        this.applications = applications;
        this.node = node;
        this.url = url;
        this.trusted = trusted;
        node.awaitLine(URL, PATIENCE);
    }

    /** Starts a node without access control. */
    static SampleProcesses plain(Path jdk, Path applications, Path rollcall) {
        int port = Ports.free();
        TestProcess node = java(NODE_JDK, Path.of("."), List.of("-jar", "" + rollcall, "--port", "" + port));
        return new SampleProcesses(jdk, applications, node, "http://localhost:" + port + "/eureka/", null);
    }

    /** Starts a node that {@code rollcall init} has set up in a new folder, with TLS, a name and a password. */
    static SampleProcesses secured(Path jdk, Path applications, Path rollcall, Path folder) {
        List<String> init =
                List.of("-jar", "" + rollcall, "init", "--folder", "" + folder, "a=127.0.0.1:" + Ports.free());
        TestProcess setup = java(NODE_JDK, Path.of("."), init);
        setup.awaitEnd(PATIENCE);
        String url = URL.matcher(setup.output())
                .results()
                .map(MatchResult::group)
                .filter(found -> found.contains("@"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(setup.output()));
        TestProcess node = java(
                NODE_JDK, folder.resolve("a"), List.of("-jar", "" + rollcall, "serve", "--config", "rollcall.yaml"));
        return new SampleProcesses(jdk, applications, node, url, folder.resolve("clients/trusted.pem"));
    }

    private static TestProcess java(Path jdk, Path folder, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("" + jdk.resolve("bin/java")));
        // Several processes share a machine.
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(arguments);
        ProcessBuilder program = new ProcessBuilder(command).directory(folder.toFile());
        return TestProcess.start(program.redirectErrorStream(true), line -> {});
    }

    /** Starts an application. The settings are those of the Netflix client, which the starter understands, too. */
    TestProcess application(String name, int port, String... more) {
        Stream<String> trust = Stream.ofNullable(trusted).map(file -> "--spring.cloud.rollcall.trusted-file=" + file);
        Stream<String> settings = Stream.of(
                "-jar",
                "" + applications.resolve(name + "/target/" + name + ".jar"),
                "--server.port=" + port,
                "--eureka.client.service-url.defaultZone=" + url,
                "--eureka.instance.hostname=localhost");
        return java(
                jdk,
                Path.of("."),
                Stream.concat(Stream.concat(settings, trust), Stream.of(more)).toList());
    }

    /** Returns a client that watches the registry. */
    RegistryClient watcher() {
        ClientSettings.Builder settings = ClientSettings.builder().server(url).distrust(Duration.ZERO);
        if (trusted != null) {
            settings.trust(trusted);
        }
        return RegistryClient.start(settings.build());
    }

    @Override
    public void close() {
        node.close();
    }
}
