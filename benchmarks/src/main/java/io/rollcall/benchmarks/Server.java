package io.rollcall.benchmarks;

import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;

/** A server in its own process, called over HTTP only. */
public record Server(String name, int port, TestProcess process) implements AutoCloseable {
    private static final Pattern LISTENING = Pattern.compile("https?://[^:/]+:\\d+/");
    private static final Duration START = Duration.ofMinutes(3);
    /** Longer than a Eureka server keeps an outdated answer. */
    private static final Duration SHOWN = Duration.ofSeconds(90);

    /** Starts a Rollcall node on a free port, and waits until it answers. */
    public static Server rollcall(Path jar, List<String> flags, String... settings) throws IOException {
        return rollcall("Rollcall", Ports.free(), jar, flags, ProcessBuilder.Redirect.INHERIT, List.of(settings))
                .awaitAnswer("/eureka/apps");
    }

    /** Starts a Rollcall node with these settings, and does not wait for it. */
    public static Server rollcall(
            String name, int port, Path jar, List<String> flags, ProcessBuilder.Redirect log, List<String> settings)
            throws IOException {
        if (!Files.exists(jar)) {
            throw new IOException(jar + " is missing: build the server, and run from the root of the project");
        }
        List<String> arguments = new ArrayList<>(List.of("-jar", jar.toString(), "serve", "--port", "" + port));
        arguments.addAll(settings);
        return startNode(name, port, Jvm.command(flags, arguments).redirectError(log));
    }

    /**
     * Starts a Rollcall node. Unless its arguments name a data directory, it gets a new one that is removed at its end.
     * In the default directory, it would find the last list of another node or run.
     */
    public static Server startNode(String name, int port, ProcessBuilder program) throws IOException {
        Path data = Files.createTempDirectory("rollcall-benchmark-");
        program.environment().put("ROLLCALL_DATA_DIR", data.toString());
        Server node = start(name, port, program);
        var _ = node.process.ended().thenRun(() -> {
            try {
                Disk.remove(data);
            } catch (IOException failed) {
                System.err.println("could not remove " + data + ": " + failed);
            }
        });
        return node;
    }

    public static Server start(String name, int port, ProcessBuilder program) {
        return new Server(name, port, TestProcess.start(program, line -> {}));
    }

    /** Waits until a Rollcall node prints the address on which it listens. */
    public void awaitListening() {
        process.awaitLine(LISTENING, START);
    }

    /** Waits until the server answers this path with 200. */
    public Server awaitAnswer(String path) throws IOException {
        return awaitAnswer(path, Duration.ofMillis(5));
    }

    public Server awaitAnswer(String path, Duration interval) throws IOException {
        byte[] request = HttpConnection.get(path);
        Pace.await(name + " to answer " + path, START, interval, () -> {
            if (!process.isAlive()) {
                throw new IOException(name + " ended before it answered " + path + "\n" + process.output());
            }
            return status(request) == 200;
        });
        return this;
    }

    /** Waits until a full answer contains this number of instances, all of them UP. Returns its compressed body. */
    public byte[] awaitShown(int instances) throws IOException {
        String hash = "\"UP_" + instances + "_\"";
        HttpAnswer[] answer = new HttpAnswer[1];
        Pace.await(name + " to show " + instances + " instances", SHOWN, Duration.ofMillis(500), () -> {
            answer[0] = HttpTarget.at(port)
                    .get("/eureka/apps/", "Accept", "application/json", "Accept-Encoding", "gzip")
                    .expect(200);
            try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(answer[0].body()))) {
                return new String(plain.readNBytes(200), StandardCharsets.UTF_8).contains(hash);
            }
        });
        return answer[0].body();
    }

    public HttpConnection connect() throws IOException {
        return new HttpConnection(port);
    }

    /** Reads a path on a connection of its own. Fails if the status is not 200. */
    public HttpAnswer read(String path) throws IOException {
        HttpAnswer answer = HttpConnection.exchange(port, HttpConnection.get(path));
        answer.expect(200, path + " at " + name);
        return answer;
    }

    /** Returns the status of a request on a connection of its own. A failed connection counts as 503. */
    public int status(byte[] request) {
        try {
            return HttpConnection.exchange(port, request).status();
        } catch (IOException notYet) {
            return 503;
        }
    }

    /** The values of the metrics whose lines have this prefix. The headers are pairs of name and value. */
    public LongStream samples(String prefix, String... headers) {
        return HttpTarget.at(port)
                .get("/metrics", headers)
                .expect(200)
                .text()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Math.round(Double.parseDouble(line.substring(line.lastIndexOf(' ')))));
    }

    public ProcessUsage usage() {
        return new ProcessUsage(process.pid());
    }

    public long cpuMillis() {
        return usage().cpuMillis();
    }

    /** Processor time of several servers together. */
    public static long cpuMillis(List<Server> servers) {
        return servers.stream().mapToLong(Server::cpuMillis).sum();
    }

    /** Stops the server, or kills it if that takes too long. */
    @Override
    public void close() {
        try {
            process.stop();
        } catch (IllegalStateException killed) {
            System.err.println(name + " did not stop in time and was killed");
        }
    }
}
