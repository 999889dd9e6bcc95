package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.clients.RollcallProgram.Follows;
import io.rollcall.benchmarks.compare.Reference;
import io.rollcall.benchmarks.spring.ClientProbe;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;

/** Measures the heap and the start of clients that call ten applications, each in a new JVM, by size of the registry. */
final class ClientHeap {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** By default, a full collection may leave dead objects in place, and they would count as used. */
    private static final List<String> FLAGS = List.of("-Xmx1g", "-XX:+UseG1GC", "-XX:MarkSweepDeadRatio=0");

    private record Client(String name, ProcessBuilder program) {}

    private record Start(double millis, double mebibytes) {}

    private ClientHeap() {}

    static void run(ClientsSettings settings, TableReport report) throws IOException, InterruptedException {
        Table table = report.table(
                "a client that calls 10 applications of 100 instances", "instances", "client", "heap MiB", "ready, ms");
        Path directory = Files.createTempDirectory("rollcall-benchmark-");
        try {
            Reference reference = Reference.find(settings.reference(), directory);
            for (int count : settings.instances()) {
                System.err.println("measuring clients at " + count + " instances");
                measure(settings, reference, new CallGraph(Fleet.of(count)), table);
            }
        } finally {
            Disk.remove(directory);
        }
        table.print();
    }

    private static void measure(ClientsSettings settings, Reference reference, CallGraph graph, Table table)
            throws IOException, InterruptedException {
        try (Server node = Server.rollcall(settings.server(), List.of("-Xmx2g"))) {
            graph.register(List.of(node));
            node.awaitShown(graph.fleet().size());
            String url = "http://127.0.0.1:" + node.port() + "/eureka/";
            String called = String.join(",", graph.calledBy(0));
            Function<Follows, ProcessBuilder> rollcall =
                    follows -> Jvm.command(FLAGS, RollcallProgram.class, url, called, follows.name());
            List<Client> clients = List.of(
                    new Client("Rollcall, named", rollcall.apply(Follows.NAMED)),
                    new Client("Rollcall, on demand", rollcall.apply(Follows.ON_DEMAND)),
                    new Client("Rollcall, everything", rollcall.apply(Follows.EVERYTHING)),
                    new Client("Netflix", reference.netflixClient(FLAGS, url, called)));
            int expected = CallGraph.CALLED * graph.fleet().perApplication();
            List<List<Start>> starts =
                    Turns.measure(clients, settings.rounds(), (client, round) -> start(client, expected));
            for (int i = 0; i < clients.size(); i++) {
                table.row(
                        graph.fleet().size(),
                        clients.get(i).name(),
                        Spread.of(starts.get(i), Start::mebibytes).median(),
                        Spread.of(starts.get(i), Start::millis).median());
            }
        }
    }

    private static Start start(Client client, int expected) throws IOException {
        try (TestProcess process = TestProcess.start(client.program().redirectErrorStream(true), line -> {})) {
            MatchResult result = process.awaitLine(ClientProbe.RESULT, TIMEOUT);
            if (Integer.parseInt(result.group(3)) != expected) {
                throw new IOException(client.name() + " found " + result.group(3) + " of " + expected + " instances:\n"
                        + process.output());
            }
            return new Start(Double.parseDouble(result.group(1)), Double.parseDouble(result.group(2)) / (1 << 20));
        }
    }
}
