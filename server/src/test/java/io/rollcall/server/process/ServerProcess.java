package io.rollcall.server.process;

import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestProcess;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A registry in its own process. A test can kill it, suspend it, and start it again at the same address. */
public abstract class ServerProcess implements ShowsInstances, AutoCloseable {
    private final String name;
    private final String host;
    private final int port;
    private volatile @Nullable TestProcess process;

    /** Counts how often the server became available or unavailable to clients: odd while it is available. */
    private final AtomicInteger turns = new AtomicInteger();

    ServerProcess(String name, String host, int port) {
        this.name = name;
        this.host = host;
        this.port = port;
    }

    abstract TestProcess launch();

    /** Waits until the server answers requests, which it may still refuse. */
    public abstract void awaitListening();

    /** Waits until the server lists all instances. Clients rely on it from then on. */
    public void awaitReady() {
        turns.updateAndGet(turn -> turn | 1);
    }

    public String name() {
        return name;
    }

    public int port() {
        return port;
    }

    /** Returns host and port. */
    public String address() {
        return host + ":" + port;
    }

    @Override
    public String url() {
        return "http://" + address();
    }

    /** Returns the URL for Eureka clients, with a name and a password if the server needs them. */
    public String serviceUrl() {
        return url() + "/eureka/";
    }

    /** Returns a target whose paths are below the service URL. */
    public HttpTarget eureka() {
        return new SecuredNode(serviceUrl(), client(), "");
    }

    /** Returns the files and secrets of a secured server. */
    public Optional<SecuredSetup> setup() {
        return Optional.empty();
    }

    /** Starts the process and returns at once. */
    public void start() {
        process = launch();
    }

    public TestProcess process() {
        return Objects.requireNonNull(process, () -> name + " was not started");
    }

    @Override
    public int turn() {
        int turn = turns.get();
        return turn % 2 == 0 ? 0 : turn;
    }

    private void endTurn() {
        turns.updateAndGet(turn -> turn + (turn & 1));
    }

    /** Sends SIGKILL. */
    public void kill() {
        endTurn();
        process().kill();
    }

    /** Sends SIGTERM, and returns the exit status. */
    public int stop() {
        endTurn();
        return process().stop();
    }

    /** Sends SIGSTOP. */
    public void pause() {
        endTurn();
        process().signal("STOP");
    }

    /** Sends SIGCONT. */
    public void resume() {
        process().signal("CONT");
    }

    /** Waits for a line of the output since the last start. */
    void awaitLine(String regex) {
        process().awaitLine(Pattern.compile(regex), Eventually.PATIENCE);
    }

    /** Returns the output since the last start. */
    public String output() {
        TestProcess started = process;
        return started == null ? "" : started.output();
    }

    /** Returns the output of several servers, each line with the name of its server. */
    public static String outputOf(List<? extends ServerProcess> servers) {
        return servers.stream()
                .map(server -> server.output().replaceAll("(?m)^", server + " | "))
                .collect(Collectors.joining("\n"));
    }

    /** Kills the process, and prints its output to the log of the test. */
    @Override
    public void close() {
        if (process != null) {
            kill();
            System.out.println(outputOf(List.of(this)));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
