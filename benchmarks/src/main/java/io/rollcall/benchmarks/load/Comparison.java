package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Turns;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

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

    /**
     * Compares requests with a password to requests without a login. Then compares tokens and certificates to
     * passwords, each on the same transport.
     */
    void ofCredentials() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("logins");
        try {
            ofCredentials(new FleetLogins(folder));
        } finally {
            // Stop the nodes before deleting the folder, because they keep reading its files.
            close();
            Disk.remove(folder);
        }
    }

    private void ofCredentials(FleetLogins logins) throws IOException, InterruptedException {
        LoadRequest[] renewals = LoadRequest.renewals(settings.fleet());
        LoadRequest[] passwords = logins.withPassword(renewals);
        LoadRequest[] tokens = logins.renewalsWithTokens(settings.fleet());
        Server open = ready();
        Server plain = ready(logins.tokenNode());
        Server tls = ready(logins.withTls(logins.authority().issue("node"), logins.certificateNode()));
        for (Server server : servers) {
            Load.send(
                    server.port(),
                    settings.connections(),
                    logins.withPassword(LoadRequest.registrations(settings.fleet())));
        }
        // Send the tokens before measuring, because a node verifies a token's signature only on its first use.
        Load.send(plain.port(), settings.connections(), tokens);
        List<List<Pressure.Cost>> costs = measure(List.of(
                new Way(open, Protocol.HTTP, Load.inTurns(renewals)),
                new Way(plain, Protocol.HTTP, Load.inTurns(passwords)),
                new Way(plain, Protocol.HTTP, Load.inTurns(tokens)),
                new Way(tls, logins.https(), Load.inTurns(passwords)),
                new Way(tls, logins.httpsWithCertificate(), Load.inTurns(renewals))));
        Figures.say(
                "%d instances, %d connections; %s; medians (ranges)",
                settings.fleet().size(), settings.connections(), conditions());
        table("renewals over http | no login | password", costs.subList(0, 2));
        table("renewals over http | password | token", costs.subList(1, 3));
        table("renewals over https | password | certificate", costs.subList(3, 5));
    }

    private Server ready(String... more) throws IOException {
        Server server = Server.rollcall(
                "Rollcall",
                Ports.free(),
                settings.server(),
                settings.jvm(),
                ProcessBuilder.Redirect.INHERIT,
                List.of(more));
        servers.add(server);
        return server.awaitAnswer("/health/ready");
    }

    private static void table(String headings, List<List<Pressure.Cost>> pair) {
        Figures.say("%n| %s | ratio |", headings);
        Figures.say("|---|---|---|---|");
        compare("CPU µs a request", pair, Pressure.Cost::cpuMicros);
        compare("requests/s", pair, Pressure.Cost::perSecond);
    }

    /** Compares registrations at a node without maintenance rules and at one with many. */
    void ofMaintenance() throws IOException, InterruptedException {
        ready(LoadCommand.SHORT_DELTAS);
        // The rules come first, because the fleet's leases could end meanwhile.
        MaintenanceRules.create(ready(LoadCommand.SHORT_DELTAS), settings.fleet());
        for (Server server : servers) {
            Load.send(server.port(), settings.connections(), LoadRequest.registrations(settings.fleet()));
        }
        Figures.say("%d instances; %s; medians (ranges)", settings.fleet().size(), conditions());
        table(
                "registrations | no rules | " + MaintenanceRules.COUNT + " rules",
                measure(LoadRequest.changes(settings.fleet())));
    }

    /** Compares two builds with the same kind of requests, to see what a change costs. */
    void ofBuilds() throws IOException, InterruptedException {
        List<String> beforeFlags = new ArrayList<>(settings.jvm());
        beforeFlags.addAll(settings.beforeJvm());
        rollcall(
                "before",
                settings.before(),
                StartScript.flags(settings.before(), beforeFlags),
                LoadCommand.SHORT_DELTAS);
        rollcall(
                "now",
                settings.server(),
                StartScript.flags(settings.server(), settings.jvm()),
                LoadCommand.SHORT_DELTAS);
        List<List<Pressure.Cost>> costs = settings.requests().equals("cancel")
                ? measureCancels()
                : measure(LoadRequest.ofKind(settings.requests(), settings.fleet()));
        Figures.say(
                "%d instances, %d connections; %s; medians (ranges)%n",
                settings.fleet().size(), settings.connections(), conditions());
        Figures.say(
                "| %s | %s %s | %s %s | ratio |",
                settings.requests(), settings.before(), beforeFlags, settings.server(), settings.jvm());
        Figures.say("|---|---|---|---|");
        compare("CPU µs a request", costs, Pressure.Cost::cpuMicros);
        compare("requests/s", costs, Pressure.Cost::perSecond);
    }

    /** Cancels the whole fleet in each round, and registers it again outside the measurement. Half of the rounds warm up. */
    private List<List<Pressure.Cost>> measureCancels() throws IOException, InterruptedException {
        LoadRequest[] cancels = LoadRequest.scattered(settings.fleet(), LoadRequest::cancel);
        int rounds = settings.rounds();
        return Turns.measure(servers, 2 * rounds, (server, round) -> {
                    Pressure.Cost cost = Pressure.once(server, settings.connections(), cancels);
                    // New processes, an hour apart, so that they are no crash loop.
                    long now = Fleet.DIRTY + Duration.ofHours(1 + round).toMillis();
                    Load.send(
                            server.port(),
                            settings.connections(),
                            LoadRequest.scattered(
                                    settings.fleet(),
                                    instance -> LoadRequest.register(instance.withLastDirtyTimestamp(now))));
                    return cost;
                })
                .stream()
                .map(windows -> windows.subList(rounds, 2 * rounds))
                .toList();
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
    private record Way(Server server, Protocol protocol, Supplier<LoadRequest> requests) {}

    /** Sends the same requests to each server. */
    private List<List<Pressure.Cost>> measure(LoadRequest... requests) throws IOException, InterruptedException {
        return measure(servers.stream()
                .map(server -> new Way(server, Protocol.HTTP, Load.inTurns(requests)))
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
                                way.protocol,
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
        servers.clear();
    }
}
