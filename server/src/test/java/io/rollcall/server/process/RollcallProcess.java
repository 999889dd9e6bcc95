package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A node in its own process. Settings have the form {@code key=value}; changes take effect at the next start. */
public final class RollcallProcess extends ServerProcess {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private RollcallJar release = RollcallJar.CURRENT;
    private Path folder = Path.of(".");
    private List<String> launcher = List.of();
    private List<String> javaOptions = List.of();
    private Optional<SecuredSetup> setup = Optional.empty();
    private volatile ShowsInstances caller = ShowsInstances.at("http://" + address());

    /** Creates a node on a free port of loopback. Its process starts with {@link #start}. */
    public RollcallProcess(String... settings) {
        this("rollcall", "127.0.0.1", Ports.free());
        with(settings);
    }

    /** Creates a node at an address. The name is for messages, and is no setting. */
    public RollcallProcess(String name, String host, int port) {
        super(name, host, port);
        with("bind=" + host, "port=" + port);
    }

    /** Starts this node, and waits until it is ready. */
    public RollcallProcess started() {
        start();
        awaitReady();
        return this;
    }

    public RollcallProcess with(String... more) {
        Stream.of(more).map(setting -> setting.split("=", 2)).forEach(parts -> settings.put(parts[0], parts[1]));
        return this;
    }

    public RollcallProcess without(String... keys) {
        Stream.of(keys).forEach(settings::remove);
        return this;
    }

    public RollcallProcess of(RollcallJar other) {
        release = other;
        return this;
    }

    /** Sets the working directory. */
    public RollcallProcess in(Path directory) {
        folder = directory;
        return this;
    }

    public RollcallProcess withJavaOptions(String... options) {
        javaOptions = List.of(options);
        return this;
    }

    /** Sets the command in front of {@code java}. */
    public void launchWith(List<String> command) {
        launcher = command;
    }

    /** Uses the files that {@code rollcall init} has written for the name of this node. */
    RollcallProcess securedBy(SecuredSetup files, String credentials) {
        setup = Optional.of(files);
        callAs(new SecuredNode("https://" + address(), files.client(), credentials));
        return in(files.folder().resolve(name())).with("config=rollcall.yaml");
    }

    /** Sends all further requests with the scheme, trust and credentials of this caller. */
    public void callAs(ShowsInstances other) {
        caller = other;
    }

    @Override
    public String url() {
        return caller.url();
    }

    @Override
    public HttpClient client() {
        return caller.client();
    }

    @Override
    public Optional<SecuredSetup> setup() {
        return setup;
    }

    @Override
    TestProcess launch() {
        List<String> words = new ArrayList<>(List.of("serve"));
        settings.forEach((key, value) -> words.add("--" + key + "=" + value));
        if (release == RollcallJar.CURRENT
                && folder.equals(Path.of("."))
                && Stream.of("data-dir", "config", "remember", "peers").noneMatch(settings::containsKey)) {
            // Nodes of other tests have the same directory and name.
            words.add("--remember=false");
        }
        return release.start(folder, launcher, javaOptions, words);
    }

    @Override
    public void awaitListening() {
        awaitLine("Eureka clients");
    }

    @Override
    public void awaitReady() {
        awaitListening();
        Eventually.asserted(() -> assertThat(isReady())
                .withFailMessage(() -> this + " is not ready:\n" + output())
                .isTrue());
        super.awaitReady();
    }

    /** Stops the node cleanly, starts it again, and waits until it is ready. */
    public void restart() {
        assertThat(stop()).as(this::output).isZero();
        started();
    }

    /** Returns the node's report about the Raft group. */
    public JsonNode raft() {
        return read("/api/v1/raft");
    }

    /** Runs {@code rollcall raft ...} against this node, and returns the output. */
    public String operate(String words) {
        return run(("raft " + words + " --at " + url()).split(" ", -1));
    }

    /** Runs a command of Rollcall, and returns its output. Fails if its exit status is not 0. */
    public static String run(String... words) {
        return run(RollcallJar.CURRENT, words);
    }

    static String run(RollcallJar release, String... words) {
        TestProcess run = release.start(Path.of("."), words);
        int status = run.awaitEnd(Eventually.PATIENCE);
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
}
