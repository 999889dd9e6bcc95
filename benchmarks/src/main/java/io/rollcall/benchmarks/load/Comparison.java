package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Turns;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Compares Rollcall with a {@link BareServer}. Each runs in its own process, and all get the same requests in turns.
 * Other work on the machine affects all of them, so the ratio of neighbouring rounds is more reliable than any rate.
 */
final class Comparison implements AutoCloseable {
    private final LoadSettings settings;
    private final List<Server> servers = new ArrayList<>();

    Comparison(LoadSettings settings) {
        this.settings = settings;
    }

    /** Compares with a server that returns the same full answer. */
    void withBareServer() throws IOException, InterruptedException {
        Path answer = Files.createTempFile("full-answer", ".gz");
        try {
            Files.write(answer, rollcall("Rollcall", settings.jvm()));
            bare("bare", answer.toString());
            Figures.say(
                    "%d instances, full answer %d bytes compressed; %s%n",
                    settings.fleet().size(), Files.size(answer), conditions());
            Figures.say("| requests | connections | Rollcall/s | bare/s | ratio, median (range) |"
                    + " Rollcall CPU µs | bare CPU µs | ratio of CPU, median |");
            Figures.say("|---|---|---|---|---|---|---|---|");
            compare("renewals", LoadRequest.renewals(settings.fleet()));
            compare("cached full reads", LoadRequest.full());
        } finally {
            Files.delete(answer);
        }
    }

    /** Compares the fast lane, the resources, and a server that does nothing, with and without Jersey. */
    void ofWays() throws IOException, InterruptedException {
        Path nothing = Files.createTempFile("no-answer", "");
        try {
            rollcall("Rollcall, fast lane", settings.jvm());
            List<String> flags = new ArrayList<>(settings.jvm());
            flags.add("-Drollcall.lane=off");
            rollcall("Rollcall, resource", flags);
            bare("bare Jersey", nothing.toString());
            bare("bare Grizzly", nothing.toString(), BareServer.GRIZZLY);
            Figures.say(
                    "%d instances, %d connections; %s; medians (ranges)%n",
                    settings.fleet().size(), settings.connections(), conditions());
            Figures.say("| requests | way | requests/s | CPU µs a request |");
            Figures.say("|---|---|---|---|");
            list("renewals", LoadRequest.renewals(settings.fleet()));
            list("registrations", LoadRequest.changes(settings.fleet()));
        } finally {
            Files.delete(nothing);
        }
    }

    /** Compares a node without an access file with one that checks the credentials of each request. */
    void ofCredentials() throws IOException, InterruptedException {
        String secret = GeneratedSecret.generate(new SplittableRandom(1));
        Path file = Files.createTempFile("access", "");
        // The node reads it until it ends.
        file.toFile().deleteOnExit();
        AccessFile.EMPTY
                .with(new AccessFile.Entry(
                        Identity.parse("clients", "register=ORDERS-SERVICE-*"), GeneratedSecret.of(secret)))
                .write(file);
        rollcall("without", settings.jvm());
        // Anonymous callers are admitted, so that the instances can be registered as at the other node.
        rollcall("with", settings.jvm(), "--access.file", file.toString(), "--access.anonymous", "all");
        LoadRequest[] renewals = LoadRequest.renewals(settings.fleet());
        String credentials =
                Base64.getEncoder().encodeToString(("clients:" + secret).getBytes(StandardCharsets.US_ASCII));
        LoadRequest[] known = Stream.of(renewals)
                .map(renewal -> renewal.withHeader("Authorization: Basic " + credentials))
                .toArray(LoadRequest[]::new);
        List<List<Pressure.Cost>> costs = measure(
                List.of(new Way(servers.get(0), Load.inTurns(renewals)), new Way(servers.get(1), Load.inTurns(known))));
        Figures.say(
                "%d instances, %d connections; %s; medians (ranges)%n",
                settings.fleet().size(), settings.connections(), conditions());
        Figures.say("| renewals | without credentials | with credentials | ratio |");
        Figures.say("|---|---|---|---|");
        compare("CPU µs a request", costs, Pressure.Cost::cpuMicros);
        compare("requests/s", costs, Pressure.Cost::perSecond);
    }

    /** Compares two builds with the same kind of requests, to see what a change costs. */
    void ofBuilds() throws IOException, InterruptedException {
        LoadRequest[] requests = LoadRequest.ofKind(settings.requests(), settings.fleet());
        rollcall("before", settings.before(), settings.jvm(), LoadCommand.SHORT_DELTAS);
        rollcall("now", settings.server(), settings.jvm(), LoadCommand.SHORT_DELTAS);
        List<List<Pressure.Cost>> costs = measure(requests);
        Figures.say(
                "%d instances, %d connections; %s; medians (ranges)%n",
                settings.fleet().size(), settings.connections(), conditions());
        Figures.say("| %s | %s | %s | ratio |", settings.requests(), settings.before(), settings.server());
        Figures.say("|---|---|---|---|");
        compare("CPU µs a request", costs, Pressure.Cost::cpuMicros);
        compare("requests/s", costs, Pressure.Cost::perSecond);
    }

    private static void compare(String what, List<List<Pressure.Cost>> costs, ToDoubleFunction<Pressure.Cost> figure) {
        Figures.say(
                "| %s | %s | %s | %s |",
                what,
                Spread.of(costs.get(0), figure).text(),
                Spread.of(costs.get(1), figure).text(),
                Spread.ofRatios(costs.get(1), costs.get(0), figure).text());
    }

    private String conditions() {
        return String.format(
                Locale.ROOT,
                "servers: java %s; %d rounds of %d s each, in turns, after half as long a warm-up",
                settings.jvm(),
                settings.rounds(),
                settings.seconds());
    }

    /** Starts a node, registers all instances, and returns its full answer. */
    private byte[] rollcall(String name, List<String> flags, String... more) throws IOException {
        return rollcall(name, settings.server(), flags, more);
    }

    private byte[] rollcall(String name, Path jar, List<String> flags, String... more) throws IOException {
        Server server = Server.rollcall(jar, flags, more);
        servers.add(new Server(name, server.port(), server.process()));
        Load.send(server.port(), settings.connections(), LoadRequest.registrations(settings.fleet()));
        return server.awaitShown(settings.fleet().size());
    }

    private void bare(String name, String... arguments) throws IOException {
        int port = Ports.free();
        List<String> all = new ArrayList<>(List.of(String.valueOf(port)));
        all.addAll(List.of(arguments));
        ProcessBuilder program = Jvm.command(settings.jvm(), BareServer.class, all.toArray(new String[0]));
        servers.add(Server.start(name, port, program).awaitAnswer("/eureka/apps"));
    }

    /** A server with its requests, which continue in the next window where they stopped. */
    private record Way(Server server, Supplier<LoadRequest> requests) {}

    /** Sends the same requests to each server. */
    private List<List<Pressure.Cost>> measure(LoadRequest... requests) throws IOException, InterruptedException {
        return measure(servers.stream()
                .map(server -> new Way(server, Load.inTurns(requests)))
                .toList());
    }

    /** Returns the windows of each server. As many shorter windows before them warm the servers up. */
    private List<List<Pressure.Cost>> measure(List<Way> ways) throws IOException, InterruptedException {
        Duration time = Duration.ofSeconds(settings.seconds());
        int rounds = settings.rounds();
        return Turns.measure(
                        ways,
                        2 * rounds,
                        (way, round) -> Pressure.closed(
                                way.server,
                                settings.connections(),
                                way.requests,
                                round < rounds ? time.dividedBy(2) : time))
                .stream()
                .map(windows -> windows.subList(rounds, 2 * rounds))
                .toList();
    }

    private void compare(String what, LoadRequest... requests) throws IOException, InterruptedException {
        List<List<Pressure.Cost>> costs = measure(requests);
        List<Pressure.Cost> ours = costs.get(0);
        List<Pressure.Cost> bare = costs.get(1);
        Spread rates = Spread.ofRatios(ours, bare, Pressure.Cost::perSecond);
        Figures.say(
                "| %s | %d | %.0f | %.0f | **%.2f** (%.2f to %.2f) | %.1f | %.1f | %.2f |",
                what,
                settings.connections(),
                Spread.of(ours, Pressure.Cost::perSecond).median(),
                Spread.of(bare, Pressure.Cost::perSecond).median(),
                rates.median(),
                rates.least(),
                rates.most(),
                Spread.of(ours, Pressure.Cost::cpuMicros).median(),
                Spread.of(bare, Pressure.Cost::cpuMicros).median(),
                Spread.ofRatios(ours, bare, Pressure.Cost::cpuMicros).median());
    }

    private void list(String what, LoadRequest... requests) throws IOException, InterruptedException {
        List<List<Pressure.Cost>> costs = measure(requests);
        for (int i = 0; i < servers.size(); i++) {
            Figures.say(
                    "| %s | %s | %s | %s |",
                    what,
                    servers.get(i).name(),
                    Spread.of(costs.get(i), Pressure.Cost::perSecond).text(),
                    Spread.of(costs.get(i), Pressure.Cost::cpuMicros).text());
        }
    }

    @Override
    public void close() {
        servers.forEach(Server::close);
    }
}
