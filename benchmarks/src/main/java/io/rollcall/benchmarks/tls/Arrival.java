package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.rollcall.benchmarks.ProcessUsage;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A fleet arrives at a newly started node that has one CPU. */
record Arrival(SecuredSetup setup) {
    /** Java remembers that it has verified the last 750 certificates, so the clients take turns with more. */
    private static final int CERTIFICATES = 1_000;

    private static final int GRPC_OFFSET = 1_000;

    void measure(TableReport report) throws IOException {
        Table table = report.table(
                "arrival",
                "key",
                "protocol",
                "login",
                "provider",
                "s until all are registered",
                "failed tries",
                "CPU ms a client",
                "the same in the load program");
        for (String key : setup.settings.keys()) {
            for (String protocol : setup.settings.protocols()) {
                for (String login : setup.settings.logins()) {
                    for (String provider : setup.settings.providers()) {
                        measure(table, key, protocol, login, provider);
                        table.print();
                    }
                }
            }
        }
    }

    private void measure(Table table, String key, String protocol, String login, String provider) throws IOException {
        boolean isGrpc = switch (protocol) {
            case "https" -> false;
            case "grpc" -> true;
            default -> throw new IllegalArgumentException("--protocols takes https and grpc");
        };
        String[] access = switch (login) {
            case "password" -> setup.logins.passwordNode();
            case "token" -> setup.logins.tokenNode();
            case "certificate" -> setup.logins.certificateNode();
            default -> throw new IllegalArgumentException("--logins takes password, token and certificate");
        };
        int nacosPort = Ports.freePair(GRPC_OFFSET);
        List<String> more = new ArrayList<>(List.of("--tls.provider=" + provider, "--remember=true"));
        if (isGrpc) {
            more.add("--nacos.port=" + nacosPort);
        }
        List<String> tokens = login.equals("token") ? setup.tokens() : List.of();
        List<SslContext> contexts = contexts(isGrpc, login);
        try (Server node = setup.launch(
                "Rollcall",
                Ports.free(),
                List.of("taskset", "-c", "0"),
                setup.logins.withTls(setup.serverIdentity(key), access),
                more.toArray(String[]::new))) {
            node.awaitAnswer("/health/ready").awaitListening();
            String shared =
                    !login.equals("password") ? "" : isGrpc ? nacosToken(nacosPort) : setup.logins.passwordHeader();
            List<FleetClient> clients = new ArrayList<>();
            for (int i = 0; i < setup.fleet.size(); i++) {
                SslContext tls = contexts.get(i % contexts.size());
                clients.add(
                        isGrpc
                                ? new FleetClient.OverGrpc(setup, i, tls, tokens.isEmpty() ? shared : tokens.get(i))
                                : new FleetClient.OverHttps(
                                        setup, i, tls, tokens.isEmpty() ? shared : "Bearer " + tokens.get(i)));
            }
            ProcessUsage own = new ProcessUsage(ProcessHandle.current().pid());
            long nodeBefore = node.cpuMillis();
            long ownBefore = own.cpuMillis();
            try (RenewingFleet fleet =
                    new RenewingFleet(setup.loop, clients, isGrpc ? nacosPort + GRPC_OFFSET : node.port())) {
                RenewingFleet.Result result = fleet.awaitAll();
                table.row(
                        key,
                        protocol,
                        login,
                        provider,
                        result.seconds(),
                        result.failedTries(),
                        (double) (node.cpuMillis() - nodeBefore) / clients.size(),
                        (double) (own.cpuMillis() - ownBefore) / clients.size());
            }
        }
    }

    private List<SslContext> contexts(boolean isGrpc, String login) throws IOException {
        SslContextBuilder builder = isGrpc ? GrpcSslContexts.forClient() : SslContextBuilder.forClient();
        if (!login.equals("certificate")) {
            return List.of(ClientContexts.build(builder));
        }
        List<SslContext> contexts = new ArrayList<>();
        for (int i = 0; i < CERTIFICATES; i++) {
            TestIdentity own = setup.logins.authority().issue("client-" + i);
            contexts.add(ClientContexts.build(
                    builder.keyManager(own.certificate().toFile(), own.key().toFile())));
        }
        return Collections.unmodifiableList(contexts);
    }

    /** A Nacos client exchanges its password for a token over HTTP. Here, all clients share one. */
    private String nacosToken(int port) throws IOException {
        String path = "/nacos/v1/auth/login?username=clients&password=" + setup.logins.password();
        return HttpConnection.exchange(port, HttpConnection.post(path, "", ""))
                .expect(200)
                .json()
                .path("accessToken")
                .asText();
    }
}
