package io.rollcall.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Rollcall nodes on free ports of the loopback address. Waiting for all of them takes a minute at most. */
public final class NodeGroup implements AutoCloseable {
    public static final List<String> NAMES = List.of("a", "b", "c");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Pattern STANDSTILL = Pattern.compile("(?:was paused|stood still) for (\\d+) ms");

    /** The connections between nodes. */
    public enum Links {
        DIRECT,
        /** A {@link TcpProxy} for each direction counts all bytes. */
        COUNTED
    }

    private final Path jar;
    private final List<String> flags;
    private final List<String> names;
    private final Links links;
    /** Returns the additional arguments of a node. */
    private final Function<String, List<String>> extraArguments;
    /** Contains the secret and the logs. Temporary directories are readable by their owner only. */
    private final Path directory = Files.createTempDirectory("rollcall-benchmark-");

    private final Path secret = directory.resolve("secret");
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, Server> nodes = new TreeMap<>();
    /** Key: the name of the calling node followed by that of the called node. */
    private final Map<String, TcpProxy> wires = new TreeMap<>();

    /**
     * Creates a cluster without running nodes.
     *
     * @param flags JVM flags of each node
     */
    public NodeGroup(
            Path jar,
            List<String> flags,
            List<String> names,
            Links links,
            Function<String, List<String>> extraArguments)
            throws IOException {
        this.jar = jar;
        this.flags = flags;
        this.names = names;
        this.links = links;
        this.extraArguments = extraArguments;
        Files.writeString(secret, UUID.randomUUID() + "\n");
        List<Integer> free = Ports.free(names.size());
        for (int i = 0; i < names.size(); i++) {
            ports.put(names.get(i), free.get(i));
        }
    }

    private int port(String name) {
        return Objects.requireNonNull(ports.get(name), () -> "there is no node " + name);
    }

    /** Starts the process of a node without waiting for it. */
    public Server launch(String name) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--name", name));
        if (names.size() > 1) {
            String peers = names.stream()
                    .filter(other -> !other.equals(name))
                    .map(other -> "http://127.0.0.1:" + address(name, other))
                    .collect(Collectors.joining(","));
            arguments.addAll(List.of("--peers", peers, "--cluster-secret-file", secret.toString()));
            arguments.addAll(List.of("--health.allow", "loopback, registrar"));
        }
        arguments.addAll(extraArguments.apply(name));
        Server node = Server.rollcall(
                "node " + name,
                port(name),
                jar,
                flags,
                ProcessBuilder.Redirect.appendTo(log(name).toFile()),
                arguments);
        nodes.put(name, node);
        return node;
    }

    private Path log(String name) {
        return directory.resolve(name + ".log");
    }

    private int address(String from, String to) {
        return links == Links.COUNTED
                ? wires.computeIfAbsent(from + to, wire -> new TcpProxy(port(to)))
                        .port()
                : port(to);
    }

    /** Starts nodes and waits until each is ready and connected to all running nodes. */
    public NodeGroup start(List<String> some) throws IOException {
        for (String name : some) {
            launch(name);
        }
        some.forEach(name -> node(name).awaitListening());
        awaitMet();
        return this;
    }

    /** Waits until each node is ready and connected to all running nodes. */
    private void awaitMet() throws IOException {
        awaitAll(
                "to meet the others",
                report -> report.path("ready").asBoolean()
                        && sum(report, "peers", peer -> isUp(peer) ? 1 : 0) >= nodes.size() - 1);
    }

    /** Waits until every running node shows this number of instances and no write is queued. */
    public void awaitShown(long instances) throws IOException {
        awaitAll(
                "to show " + instances + " instances",
                report -> sum(
                                        report,
                                        "nodes",
                                        node -> node.path("homes").asLong()
                                                - node.path("hidden").asLong())
                                == instances
                        && sum(report, "nodes", node -> node.path("behind").asLong()) == 0
                        && sum(
                                        report,
                                        "peers",
                                        peer -> isUp(peer) ? peer.path("queued").asLong() : 0)
                                == 0);
    }

    private static boolean isUp(JsonNode peer) {
        return peer.path("link").asText().equals("UP");
    }

    private static long sum(JsonNode report, String list, ToLongFunction<JsonNode> figure) {
        return StreamSupport.stream(report.path(list).spliterator(), false)
                .mapToLong(figure)
                .sum();
    }

    private void awaitAll(String what, Predicate<JsonNode> condition) throws IOException {
        for (Server node : nodes.values()) {
            await(
                    node.name() + " " + what,
                    () -> condition.test(node.read("/api/v1/cluster").json()));
        }
    }

    public static void await(String what, Pace.Condition condition) throws IOException {
        Pace.await(what, TIMEOUT, POLL_INTERVAL, condition);
    }

    public Server node(String name) {
        return Objects.requireNonNull(nodes.get(name), () -> "node " + name + " does not run");
    }

    /** The running nodes, in the order of their names. */
    public List<Server> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Kills a node. */
    public void kill(String name) {
        node(name).process().kill();
        nodes.remove(name);
    }

    /** Bytes sent between all nodes so far. */
    public long carried() {
        return wires.values().stream().mapToLong(TcpProxy::bytes).sum();
    }

    /** Says how often the log of a node reports a pause. With many, the figures describe the machine, not the node. */
    private void reportStandstills(String name) throws IOException {
        long[] millis = STANDSTILL
                .matcher(Files.readString(log(name)))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .toArray();
        if (millis.length > 0) {
            Figures.say(
                    "node %s stood still %d times, longest %d ms; the machine was busy",
                    name, millis.length, Arrays.stream(millis).max().getAsLong());
        }
    }

    @Override
    public void close() throws IOException {
        for (String name : nodes.keySet()) {
            reportStandstills(name);
            node(name).close();
        }
        wires.values().forEach(TcpProxy::close);
        Disk.remove(directory);
    }
}
