package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.compare.Reference;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The CPU time of a new connection that reads an empty registry once, beside Consul and Eureka. */
record NewConnections(SecuredSetup setup) {
    private static final int ROUND = 500;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Contender(Server server, byte[] request) {}

    void measure(TableReport report) throws IOException, InterruptedException {
        Table table = report.table(
                "CPU ms of a new connection", "key", "server", "first 500", "warm", "warm, ratio to Consul");
        SslContext tls = ClientContexts.build(SslContextBuilder.forClient());
        Reference eureka =
                Reference.find(setup.settings.reference(), Files.createTempDirectory(setup.folder, "eureka"));
        report.fact("compared with", eureka.version());
        for (String key : setup.settings.keys()) {
            TestIdentity own = setup.serverIdentity(key);
            List<Contender> all = new ArrayList<>();
            try {
                all.add(consul(own));
                all.add(new Contender(
                        eureka.start(
                                setup.settings.jvm(),
                                Ports.free(),
                                Map.of(
                                        "server.ssl.certificate",
                                        "file:" + own.certificate(),
                                        "server.ssl.certificate-private-key",
                                        "file:" + own.key())),
                        LoadRequest.full().bytes()));
                for (String provider : setup.settings.providers()) {
                    all.add(new Contender(
                            setup.launch(
                                    "Rollcall, " + provider,
                                    Ports.free(),
                                    List.of(),
                                    setup.logins.withTls(own, setup.logins.passwordNode()),
                                    "--tls.provider=" + provider),
                            LoadRequest.full()
                                    .withHeader("Authorization: " + setup.logins.passwordHeader())
                                    .bytes()));
                }
                compare(key, all, tls, table);
            } finally {
                all.forEach(each -> each.server.close());
            }
        }
        table.print();
    }

    private void compare(String key, List<Contender> all, SslContext tls, Table table)
            throws IOException, InterruptedException {
        for (Contender each : all) {
            NodeGroup.await(
                    each.server.name(),
                    () -> ask(each, tls, 0).exceptionally(notYet -> 0).join() == 200);
        }
        List<List<Double>> rounds = Turns.measure(
                all,
                2 + setup.settings.rounds(),
                (each, round) -> cpuMillis(each, tls, round == 1 ? setup.settings.warmUp() : ROUND));
        List<List<Double>> warm =
                rounds.stream().map(each -> each.subList(2, each.size())).toList();
        for (int i = 0; i < all.size(); i++) {
            table.row(
                    key,
                    all.get(i).server.name(),
                    rounds.get(i).get(0),
                    Spread.of(warm.get(i)).median(),
                    Spread.ofRatios(warm.get(i), warm.get(0), Double::doubleValue)
                            .text());
        }
    }

    private double cpuMillis(Contender contender, SslContext tls, int connections) throws IOException {
        long before = contender.server.cpuMillis();
        for (int i = 0; i < connections; i++) {
            int status = ask(contender, tls, i).join();
            if (status != 200) {
                throw new IOException(contender.server.name() + " answered " + status);
            }
        }
        return (double) (contender.server.cpuMillis() - before) / connections;
    }

    private CompletableFuture<Integer> ask(Contender contender, SslContext tls, int client) {
        return CompletableFuture.completedFuture(contender.server.port())
                .thenComposeAsync(
                        port -> {
                            HttpsConnection connection =
                                    new HttpsConnection(setup.loop, tls, TlsConnection.addressOf(client), port);
                            return connection
                                    .ask(contender.request)
                                    .whenComplete((status, failure) -> connection.close());
                        },
                        setup.loop)
                .orTimeout(1, TimeUnit.MINUTES);
    }

    private Contender consul(TestIdentity own) throws IOException {
        List<Integer> ports = Ports.free(3);
        Path folder = Files.createTempDirectory(setup.folder, "consul");
        Path file = Files.writeString(folder.resolve("consul.json"), """
        {"server": true, "bootstrap": true, "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1",
         "disable_update_check": true, "log_level": "err", "key_file": "%s", "cert_file": "%s",
         "ports": {"https": %s, "server": %s, "serf_lan": %s, "http": -1, "dns": -1, "serf_wan": -1, "grpc": -1}}
        """.formatted(
                        own.key(), own.certificate(), ports.get(0), ports.get(1), ports.get(2)));
        ProcessBuilder program =
                new ProcessBuilder(setup.settings.consul(), "agent", "-config-file=" + file, "-data-dir=" + folder);
        return new Contender(
                Server.start("Consul", ports.get(0), program.redirectErrorStream(true)),
                HttpConnection.get("/v1/catalog/services"));
    }
}
