package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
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
 * Compares nodes that differ in one thing. Each runs in its own process, and all get the same requests in turns.
 * Other work on the machine affects all of them, so the ratio of neighbouring rounds is more reliable than any rate.
 */
final class Comparison implements AutoCloseable {
    /** A short retention: otherwise each delta would contain all the registrations that were just made. */
    private static final String SHORT_DELTAS = "--delta.retention=2s";

    private final LoadSettings settings;
    private final List<Server> servers = new ArrayList<>();

    Comparison(LoadSettings settings) {
        this.settings = settings;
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
        ready(SHORT_DELTAS);
        // The rules come first, because the fleet's leases could end meanwhile.
        MaintenanceRules.create(ready(SHORT_DELTAS), settings.fleet());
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
        List<Build> builds = List.of(
                new Build(settings.before(), StartScript.flags(settings.before(), beforeFlags)),
                new Build(settings.server(), StartScript.flags(settings.server(), settings.jvm())));
        if (settings.requests().equals("start")) {
            compareStarts(builds);
            return;
        }
        for (Build build : builds) {
            startWithFleet(build.jar, build.flags);
        }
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

    private record Build(Path jar, List<String> flags) {}

    /** Measures the time from the start of a process without a class archive to its first answer. */
    private void compareStarts(List<Build> builds) throws IOException, InterruptedException {
        List<List<Double>> seconds = Turns.measure(builds, settings.rounds(), (build, round) -> {
            long begin = System.nanoTime();
            Server server = Server.rollcall(build.jar, build.flags);
            double taken = (System.nanoTime() - begin) / 1e9;
            server.close();
            return taken;
        });
        Figures.say("| start | %s | %s | ratio |%n|---|---|---|---|", settings.before(), settings.server());
        compare("s to the first answer", seconds, Double::doubleValue);
    }

    /** Cancels the whole fleet in each round, and registers it again outside the measurement. Half of the rounds warm up. */
    private List<List<Pressure.Cost>> measureCancels() throws IOException, InterruptedException {
        LoadRequest[] cancels = LoadRequest.scattered(settings.fleet(), LoadRequest::cancel);
        int rounds = settings.rounds();
        return Turns.afterWarmUp(servers, rounds, rounds, (server, round) -> {
            Pressure.Cost cost = Pressure.once(server, settings.connections(), cancels);
            // New processes, an hour apart, so that they are no crash loop.
            long now = Fleet.DIRTY + Duration.ofHours(1 + round).toMillis();
            Load.send(
                    server.port(),
                    settings.connections(),
                    LoadRequest.scattered(
                            settings.fleet(), instance -> LoadRequest.register(instance.withLastDirtyTimestamp(now))));
            return cost;
        });
    }

    private static <T> void compare(String what, List<List<T>> costs, ToDoubleFunction<T> figure) {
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

    /** Starts a node, and registers all instances. */
    private void startWithFleet(Path jar, List<String> flags) throws IOException {
        // A single node of release 8 saves its list only on request. Both builds must do the same work.
        Server server = Server.rollcall(jar, flags, SHORT_DELTAS, "--remember=true");
        servers.add(server);
        Load.send(server.port(), settings.connections(), LoadRequest.registrations(settings.fleet()));
        server.awaitShown(settings.fleet().size());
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
        return Turns.afterWarmUp(
                ways,
                rounds,
                rounds,
                (way, round) -> Pressure.closed(
                        way.server,
                        way.protocol,
                        settings.connections(),
                        way.requests,
                        round < rounds ? time.dividedBy(2) : time));
    }

    @Override
    public void close() {
        servers.forEach(Server::close);
        servers.clear();
    }
}
