package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One instance with its own connection. Only the loop of the {@link SecuredSetup} may call it. */
sealed interface FleetClient {
    /** Connects and registers as far as necessary, and renews otherwise. */
    CompletableFuture<Void> renew(int port);

    void disconnect();

    long intervalMillis();

    private static void requireSuccess(int status) {
        if (status / 100 != 2) {
            throw new IllegalStateException("status " + status);
        }
    }

    final class OverHttps implements FleetClient {
        private final IntFunction<HttpsConnection> connect;
        private final byte[] registration;
        private final byte[] renewal;
        private @Nullable HttpsConnection connection;
        private boolean isRegistered;

        /** @param authorization empty for a client with a certificate */
        OverHttps(SecuredSetup setup, int number, SslContext tls, String authorization) {
            Instance instance = setup.fleet.instance(number);
            connect = port -> new HttpsConnection(setup.loop, tls, TlsConnection.addressOf(number), port);
            registration = bytes(LoadRequest.register(instance), authorization);
            renewal = bytes(LoadRequest.renew(instance), authorization);
        }

        @Override
        public long intervalMillis() {
            return RenewingFleet.INTERVAL_MILLIS;
        }

        /** Makes the client begin with a renewal. */
        OverHttps registered() {
            isRegistered = true;
            return this;
        }

        private static byte[] bytes(LoadRequest request, String authorization) {
            return (authorization.isEmpty() ? request : request.withHeader("Authorization: " + authorization)).bytes();
        }

        @Override
        public CompletableFuture<Void> renew(int port) {
            if (connection == null || !connection.isOpen()) {
                connection = connect.apply(port);
            }
            return connection.ask(isRegistered ? renewal : registration).thenCompose(status -> {
                if (status == 404 && isRegistered) {
                    isRegistered = false;
                    return renew(port);
                }
                requireSuccess(status);
                isRegistered = true;
                return CompletableFuture.completedFuture(null);
            });
        }

        @Override
        public void disconnect() {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }

    /** An idle Nacos client sends health checks. */
    final class OverGrpc implements FleetClient {
        private final IntFunction<GrpcConnection> connect;
        private final String service;
        private final int ownPort;
        private @Nullable GrpcConnection connection;

        /** @param token empty for a client with a certificate */
        OverGrpc(SecuredSetup setup, int number, SslContext tls, String token) {
            connect = port -> new GrpcConnection(setup.loop, tls, number, port, token);
            service = setup.fleet.instance(number).app().toLowerCase(Locale.ROOT);
            ownPort = 1 + number % setup.fleet.perApplication();
        }

        @Override
        public CompletableFuture<Void> renew(int port) {
            if (connection != null && connection.isOpen()) {
                return connection.checkHealth().thenAccept(FleetClient::requireSuccess);
            }
            GrpcConnection opened = connect.apply(port);
            connection = opened;
            return opened.setUp()
                    .thenCompose(ready -> opened.register(service, ownPort))
                    .thenAccept(FleetClient::requireSuccess);
        }

        @Override
        public long intervalMillis() {
            return 5_000;
        }

        @Override
        public void disconnect() {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }
}
