package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Server;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three etcd servers with default settings, except for a quota that is large enough for a run.
 *
 * @param directory contains the data and the logs
 */
record EtcdGroup(Path directory, List<Server> nodes) implements Group {
    private static final long QUOTA_BYTES = 8L << 30;
    private static final List<String> METRICS = List.of(
            "etcd_disk_wal_fsync_duration_seconds_count",
            "etcd_disk_backend_commit_duration_seconds_count",
            "etcd_server_proposals_applied_total");

    static EtcdGroup start(String program, Path below) throws IOException {
        String version = version(program);
        if (!version.startsWith("etcd Version: 3.")) {
            throw new IOException(program + " is not etcd 3; its version is: " + version);
        }
        int count = NodeGroup.NAMES.size();
        List<Integer> ports = Ports.free(2 * count);
        List<String> peers = ports.subList(count, 2 * count).stream()
                .map(port -> "http://127.0.0.1:" + port)
                .toList();
        String cluster = IntStream.range(0, count)
                .mapToObj(i -> NodeGroup.NAMES.get(i) + "=" + peers.get(i))
                .collect(Collectors.joining(","));
        EtcdGroup group = new EtcdGroup(Files.createTempDirectory(below, "etcd-benchmark-"), new ArrayList<>());
        for (int i = 0; i < count; i++) {
            group.launch(program, NodeGroup.NAMES.get(i), ports.get(i), peers.get(i), cluster);
        }
        for (Server node : group.nodes) {
            node.awaitAnswer("/health");
        }
        return group;
    }

    /** The first line of {@code etcd --version}. */
    static String version(String program) throws IOException {
        try {
            return TestProcess.run(Duration.ofMinutes(1), List.of(program, "--version"))
                    .lines()
                    .findFirst()
                    .orElse("nothing");
        } catch (UncheckedIOException missing) {
            throw new IOException(
                    program
                            + " cannot be started: install it (Debian: apt-get install etcd-server), or set its path with"
                            + " --etcd PATH",
                    missing);
        }
    }

    private void launch(String program, String name, int port, String peer, String cluster) {
        String here = "http://127.0.0.1:" + port;
        List<String> command = List.of(
                program,
                "--name=" + name,
                "--data-dir=" + directory.resolve(name),
                "--listen-client-urls=" + here,
                "--advertise-client-urls=" + here,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster,
                "--initial-cluster-state=new",
                "--logger=zap",
                "--quota-backend-bytes=" + QUOTA_BYTES);
        ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(
                directory.resolve(name + ".log").toFile());
        nodes.add(Server.start(
                "etcd " + name,
                port,
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log)));
    }

    @Override
    public Map<String, Long> counted() throws IOException {
        Map<String, Long> counted = new TreeMap<>();
        for (Server node : nodes) {
            node.read("/metrics")
                    .text()
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> {
                        if (words.length == 2 && METRICS.contains(words[0])) {
                            counted.merge(words[0], (long) Double.parseDouble(words[1]), Long::sum);
                        }
                    });
        }
        return counted;
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(Server::close);
        Disk.remove(directory);
    }
}
