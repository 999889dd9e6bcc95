package io.rollcall.server.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node in its own process, which can be killed, suspended and restarted on the same port. */
public final class ClusterNode implements ShowsInstances, AutoCloseable {
    private static final Duration START = Duration.ofSeconds(60);

    private final String name;
    private final String address;
    private final List<String> launcher;
    private List<String> arguments;
    private @Nullable TestProcess process;
    /** Counts how often this node became available or unavailable to clients: odd while it is available. */
    private final AtomicInteger turns = new AtomicInteger();

    /**
     * Creates the node. Its process starts with {@link #start}.
     *
     * @param address host and port for clients
     * @param launcher the command in front of {@code java}
     * @param arguments all arguments except the name
     */
    public ClusterNode(String name, String address, List<String> launcher, List<String> arguments) {
        this.name = name;
        this.address = address;
        this.launcher = launcher;
        this.arguments = arguments;
    }

    public String name() {
        return name;
    }

    /** Changes the arguments from the next start on. */
    public void configure(List<String> newArguments) {
        arguments = newArguments;
    }

    /** Starts the process and returns at once. */
    public void start() {
        List<String> command = new ArrayList<>(RollcallProcess.program());
        command.addAll(List.of("serve", "--name", name));
        command.addAll(arguments);
        process = TestProcess.java(launcher, command);
    }

    /** Runs {@code rollcall raft ...} against this node, as operators do, and returns the output. */
    public String operate(String... words) {
        Stream<String> all = Stream.of(Stream.of("raft"), Stream.of(words), Stream.of("--at", url()))
                .flatMap(part -> part);
        return RollcallProcess.run(all.toArray(String[]::new));
    }

    private TestProcess process() {
        TestProcess started = process;
        if (started == null) {
            throw new IllegalStateException("node " + name + " was not started");
        }
        return started;
    }

    public void awaitListening() {
        process().awaitLine(Pattern.compile("Eureka clients"), START);
    }

    public void awaitReady() {
        awaitListening();
        Eventually.until("node " + name + " is ready", this::isReady);
        turns.updateAndGet(turn -> turn | 1);
    }

    /**
     * The number of the current period in which clients can use this node. A period begins when the test has waited
     * for the node, and ends when the test harms it. 0 between two periods.
     */
    public int turn() {
        int turn = turns.get();
        return turn % 2 == 0 ? 0 : turn;
    }

    private void turnAway() {
        turns.updateAndGet(turn -> turn + (turn & 1));
    }

    /** SIGKILL. */
    public void kill() {
        turnAway();
        process().kill();
    }

    /** Sends SIGTERM and returns the exit code. */
    public int stop() {
        turnAway();
        return process().stop();
    }

    /** Sends SIGSTOP: the process is suspended while time passes. */
    public void pause() {
        turnAway();
        process().signal("STOP");
    }

    public long pid() {
        return process().pid();
    }

    /** SIGCONT. */
    public void goOn() {
        process().signal("CONT");
    }

    /** The output of several nodes, each line with the name of its node. */
    static String outputOf(List<ClusterNode> nodes) {
        StringBuilder all = new StringBuilder();
        nodes.forEach(node -> all.append(node.output().replaceAll("(?m)^", node.name() + " | "))
                .append('\n'));
        return all.toString();
    }

    public String output() {
        return process().output();
    }

    @Override
    public String url() {
        return "http://" + address;
    }

    public boolean shows(String id) {
        return instances().map(ids -> ids.contains(id)).orElse(false);
    }

    /** Returns one value of an instance's metadata. */
    public String metadata(FleetInstance instance, String key) {
        return instance(instance).path("metadata").path(key).asText();
    }

    /** The node's report about the Raft group. */
    public JsonNode raft() {
        return read("/api/v1/raft");
    }

    @Override
    public void close() {
        turnAway();
        if (process != null) {
            goOn();
            process.kill();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
