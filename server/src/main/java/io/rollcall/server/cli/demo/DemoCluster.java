package io.rollcall.server.cli.demo;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs several demo nodes, each in its own process and on a free loopback port. They end with this process: on a normal
 * exit it stops them, and if it is killed, their standard input closes.
 */
public final class DemoCluster implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DemoCluster.class);

    public static final int MOST_NODES = 9;

    /** Preferred ports of the first nodes, because examples and clients use them. */
    public static final List<Integer> PORTS = List.of(8761, 8762, 8763);

    /** The preferred port of DNS at the first node. */
    static final int DNS_PORT = 8_600;

    private static final int SECRET_BYTES = 32;
    private static final long END_SECONDS = 15;
    private static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            "io.rollcall.server.Main");

    private final int count;
    private final List<String> arguments;
    private final ThreadFactory threads;
    private final PrintWriter out;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    /** The cluster's secret, and the directory of the persistent entries. */
    private final List<Path> files = new CopyOnWriteArrayList<>();

    private volatile boolean closing;

    private record Node(String name, int port, int dnsPort, Process process, CountDownLatch ended) {
        String page() {
            return "http://localhost:" + port + "/";
        }
    }

    public DemoCluster(int count, List<String> arguments, ThreadFactory threads, PrintWriter out) {
        this.count = count;
        this.arguments = List.copyOf(arguments);
        this.threads = threads;
        this.out = out;
    }

    /** Starts the nodes. The random numbers become the cluster's secret, so they must not be predictable. */
    public void start(RandomGenerator random) throws IOException {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        // On POSIX, only its owner can read a temporary file.
        Path shared = Files.createTempFile("rollcall-demo-", ".secret");
        files.add(shared);
        Files.writeString(shared, HexFormat.of().formatHex(bytes) + "\n");
        Path kept = Files.createTempDirectory("rollcall-demo-");
        files.add(kept);
        say(Demo.HEADLINE);
        say("Starting " + count + " nodes, each in a process of its own ...");
        int databasePort = SampleDatabase.open(threads);
        // Each node needs one port for clients, one for Raft and one for DNS.
        List<Integer> all = FreePorts.find(IntStream.range(0, 3 * count)
                .mapToObj(number ->
                        number < Math.min(count, PORTS.size()) ? PORTS.get(number) : number == 2 * count ? DNS_PORT : 0)
                .toList());
        List<Integer> ports = all.subList(0, count);
        String members = IntStream.range(0, count)
                .mapToObj(number -> name(number) + "@127.0.0.1:" + all.get(count + number))
                .collect(Collectors.joining(","));
        String peers = ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int number = 0; number < count; number++) {
            String name = name(number);
            List<String> command = new ArrayList<>(JAVA);
            command.addAll(List.of("demo-node", "--share", (number + 1) + "/" + count));
            command.addAll(List.of("--database-port", "" + databasePort));
            command.addAll(List.of("--name", name, "--bind", "127.0.0.1", "--port", "" + ports.get(number)));
            command.addAll(List.of("--peers", peers, "--cluster-secret-file", shared.toString()));
            command.addAll(List.of("--raft.members", members, "--data-dir", kept.toString()));
            int dnsPort = all.get(2 * count + number);
            command.addAll(List.of("--dns.port", "" + dnsPort));
            command.addAll(arguments);
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            Node node = new Node(name, ports.get(number), dnsPort, process, new CountDownLatch(1));
            nodes.add(node);
            threads.newThread(() -> follow(node)).start();
        }
    }

    private static String name(int number) {
        return String.valueOf((char) ('a' + number));
    }

    private void follow(Node node) {
        try (BufferedReader lines = node.process.inputReader(Charset.defaultCharset())) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                say(node.name + " | " + line);
            }
        } catch (IOException cut) {
            log.debug("the output of node {} was cut", node.name, cut);
        }
        int code = node.process.onExit().join().exitValue();
        if (!closing) {
            say("Node " + node.name + " (pid " + node.process.pid() + ") has ended with code " + code
                    + "; the others keep running.");
        }
        node.ended.countDown();
    }

    private synchronized void say(String line) {
        out.println(line);
    }

    /** Waits until the nodes are ready, prints their addresses, and waits until the last one has ended. */
    public void awaitEnd(Config config) throws InterruptedException {
        ReadinessProbe readiness = new ReadinessProbe();
        List<Node> late = new ArrayList<>();
        for (Node node : nodes) {
            if (!readiness.await(node.page(), node.ended)) {
                late.add(node);
            }
        }
        say(late.isEmpty() ? "All nodes are ready:" : "Not every node is ready:");
        for (Node node : nodes) {
            say("  node " + node.name + "   pid " + node.process.pid() + "   " + node.page()
                    + (late.contains(node) ? "   not ready yet" : ""));
        }
        Node first = nodes.get(0);
        say("Eureka clients:  "
                + nodes.stream().map(node -> node.page() + "eureka/").collect(Collectors.joining(",")));
        say("");
        say("Each instance is registered at one node and shown by all.");
        Demo.tour(first.page(), true).forEach(this::say);
        say("Try the cluster:");
        say("  What the nodes know of each other: curl " + first.page() + "api/v1/cluster");
        say("  Find a service as a proxy does:    " + Demo.dig(config, first.dnsPort));
        say("  Pause one, and resume it:          kill -STOP " + first.process.pid() + "; kill -CONT "
                + first.process.pid());
        say("  Register a persistent entry:       curl -X PUT -H 'Content-Type: application/json' -d '"
                + "{\"instance\":{\"hostName\":\"crm.example\",\"ipAddr\":\"127.0.0.1\"}}' '"
                + first.page() + "api/v1/instances/CRM/crm-1?ephemeral=false'");
        say("  Kill one, and look at the others:  kill -9 " + first.process.pid());
        say("    The samples of that node end with it; the others show them until their leases of 15 s expire.");
        say("Ctrl-C ends them all; nothing is kept.");
        for (Node node : nodes) {
            node.ended.await();
        }
        if (!closing) {
            say("The last node has ended.");
        }
    }

    @Override
    public void close() {
        closing = true;
        nodes.forEach(node -> node.process.destroy());
        try {
            for (Node node : nodes) {
                if (!node.process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                    node.process.destroyForcibly();
                }
            }
            // A node that ends on its own has deleted the secret.
            files.forEach(DemoCluster::delete);
        } catch (InterruptedException interrupted) {
            nodes.forEach(node -> node.process.destroyForcibly());
            Thread.currentThread().interrupt();
        }
    }

    static void delete(Path made) {
        try {
            PrivateFile.delete(made);
        } catch (IOException kept) {
            log.warn("the files of the demo could not be removed: {}", kept.getMessage());
        }
    }
}
