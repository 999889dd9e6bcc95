package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A fleet with tokens loses its node, and moves to a newly started one. The third node is the Raft leader. */
final class Move {
    /** Longer than a lease. */
    private static final Duration OBSERVED = Duration.ofSeconds(130);

    private static final String TERM = "registry_raft_term";
    private static final String EXPIRED = "registry_leases_expired_total";

    private final SecuredSetup setup;
    private final List<Integer> ports = Ports.free(6);
    private final Map<String, String[]> security = new HashMap<>();
    private final Path secret;

    Move(SecuredSetup setup) throws IOException {
        this.setup = setup;
        secret = Files.writeString(setup.folder.resolve("secret"), UUID.randomUUID() + "\n");
        TestIdentity own = setup.serverIdentity(setup.settings.keys().get(0));
        for (String name : NodeGroup.NAMES) {
            security.put(name, setup.logins.withTls(own, setup.logins.tokenNode()));
        }
    }

    void measure(TableReport report) throws IOException {
        SslContext tls = ClientContexts.build(SslContextBuilder.forClient());
        List<FleetClient> clients = IntStream.range(0, setup.fleet.size())
                .<FleetClient>mapToObj(i -> new FleetClient.OverHttps(
                                setup, i, tls, "Bearer " + setup.tokens().get(i))
                        .registered())
                .toList();
        try (Server a = launch("a");
                Server b = launch("b");
                Server c = launch("c")) {
            List<Server> nodes = new ArrayList<>(List.of(a, b, c));
            for (Server node : nodes) {
                node.awaitAnswer("/health/ready");
            }
            NodeGroup.await("a leader", () -> nodes.stream().anyMatch(this::isLeader));
            nodes.sort(Comparator.comparing(this::isLeader));
            Server first = nodes.get(0);
            // Plain HTTP and a password, because the first node would use the CPUs that the new one needs.
            Load.send(first.port(), 1, setup.logins.withPassword(LoadRequest.registrations(setup.fleet)));
            nodes.get(1).close();
            try (Server started = launch(nodes.get(1).name())) {
                renewForOneInterval(first);
                started.awaitAnswer("/health/ready");
                long term = metric(nodes.get(2), TERM);
                first.process().kill();
                try (RenewingFleet fleet = new RenewingFleet(setup.loop, clients, started.port())) {
                    observe(fleet, started, nodes.get(2), term, report);
                }
            }
        }
    }

    /** Each instance renews one interval before its first call to the new node. */
    private void renewForOneInterval(Server node) throws IOException {
        LoadRequest[] renewals = setup.logins.withPassword(
                setup.fleet.all().stream().map(LoadRequest::renew).toArray(LoadRequest[]::new));
        Duration interval = Duration.ofMillis(RenewingFleet.INTERVAL_MILLIS);
        Pressure.atRate(node, 1, Load.inTurns(renewals), (double) renewals.length / interval.toSeconds(), interval);
    }

    private void observe(RenewingFleet fleet, Server to, Server leader, long term, TableReport report)
            throws IOException {
        long cpuBefore = to.cpuMillis();

        CompletableFuture<Long> skipped = CompletableFuture.supplyAsync(() -> mostSkipped(List.of(to, leader)));
        RenewingFleet.Result result = fleet.awaitAll();
        double cpuMillis = (double) (to.cpuMillis() - cpuBefore) / setup.fleet.size();
        Table table = report.table(
                "move",
                "clients",
                "s until all have renewed",
                "failed tries",
                "CPU ms a client",
                "skipped",
                "evicted",
                "elections");
        table.row(
                setup.fleet.size(),
                result.seconds(),
                result.failedTries(),
                cpuMillis,
                skipped.join(),
                metric(to, EXPIRED) + metric(leader, EXPIRED),
                Math.max(metric(to, TERM), metric(leader, TERM)) - term);
        table.print();
    }

    private long mostSkipped(List<Server> nodes) {
        long most = 0;
        for (long end = System.nanoTime() + OBSERVED.toNanos();
                System.nanoTime() < end;
                Pace.pause(Duration.ofSeconds(2))) {
            for (Server node : nodes) {
                // This metric has no samples while nothing is skipped.
                most = Math.max(
                        most,
                        samples(node, "registry_application_skipped_instances").sum());
            }
        }
        return most;
    }

    private boolean isLeader(Server node) {
        return metric(node, "registry_raft_leader ") == 1;
    }

    private long metric(Server node, String name) {
        return samples(node, name).reduce(Long::sum).orElseThrow(() -> new IllegalStateException("no metric " + name));
    }

    private LongStream samples(Server node, String name) {
        return node.samples(name, "Authorization", setup.logins.passwordHeader());
    }

    /** The nodes run with {@code nice}, because real clients do not wait for the CPUs of their registry. */
    private Server launch(String name) throws IOException {
        return setup.launch(
                name,
                ports.get(NodeGroup.NAMES.indexOf(name)),
                List.of("nice"),
                Objects.requireNonNull(security.get(name)),
                "--name=" + name,
                "--tls.provider=" + setup.settings.providers().get(0),
                "--cluster-secret-file=" + secret,
                "--tls.trusted-file=" + setup.logins.authority().certificate(),
                "--peers=" + forAll(i -> "https://127.0.0.1:" + ports.get(i)),
                "--insecure=true",
                "--raft.members=" + forAll(i -> NodeGroup.NAMES.get(i) + "@127.0.0.1:" + ports.get(3 + i)));
    }

    private static String forAll(IntFunction<String> entry) {
        return IntStream.range(0, 3).mapToObj(entry).collect(Collectors.joining(","));
    }
}
