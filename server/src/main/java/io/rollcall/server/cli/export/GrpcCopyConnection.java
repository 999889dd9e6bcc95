package io.rollcall.server.cli.export;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.wire.Json;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.feature.http.JsonResponse;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosChannel;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Registers copies as batches over gRPC, and logs in again when Nacos refuses the token. */
final class GrpcCopyConnection implements CopyConnection {
    private static final int NO_SETUP = 301;
    private static final int UNKNOWN_REQUEST = 302;
    private static final int DENIED = 403;

    private static final Duration SETUP_POLL = Duration.ofMillis(50);

    /** A missing right looks like an expired token, and each login costs Nacos a password hash. */
    private static final Duration BETWEEN_LOGINS = Duration.ofSeconds(5);

    /** A deregistration needs an instance. Nacos ignores it, and removes the connection's whole batch. */
    private static final NacosInstance ANY = new NacosInstance("0.0.0.0", 0, "", 1, true, true, true, Map.of());

    private final NacosTarget target;
    private final RegistryAddress server;
    private final Console console;
    private final NacosHttp http;
    private final NacosChannel channel;
    private long loginNanos;

    private GrpcCopyConnection(NacosTarget target, RegistryAddress server, Console console) {
        this.target = target;
        this.server = server;
        this.console = console;
        http = target.httpOf(server);
        logIn();
        channel = target.channelTo(server);
    }

    /** Returns a connection that Nacos has accepted. Fails like the result of a request. */
    static CopyConnection open(NacosTarget target, RegistryAddress server, Console console) {
        GrpcCopyConnection connection = new GrpcCopyConnection(target, server, console);
        try {
            connection.awaitSetup();
            connection.requireLoginIfNeeded();
            return connection;
        } catch (RuntimeException failed) {
            connection.close();
            throw failed;
        }
    }

    private void logIn() {
        loginNanos = console.nanos().getAsLong();
        http.renewToken();
    }

    /** Nacos 2.1 does not acknowledge the set-up, so this method repeats a request that needs it. */
    private void awaitSetup() {
        long start = console.nanos().getAsLong();
        while (true) {
            try {
                send("HealthCheckRequest", json -> {}).await();
                return;
            } catch (ServerReader.RefusedException refused) {
                if (refused.status() != NO_SETUP
                        || !channel.answerServer()
                        || console.since(start).compareTo(target.within()) > 0) {
                    throw refused;
                }
                console.sleep(SETUP_POLL);
            }
        }
    }

    /** Without this query, a missing login would show only when the first service moves. */
    private void requireLoginIfNeeded() {
        if (server.credentials().isEmpty()) {
            var unused = list(new ServiceName("", "rollcall")).get();
        }
    }

    @Override
    public Supplier<List<NacosInstance>> list(ServiceName service) {
        NacosChannel.Call call = ask("ServiceQueryRequest", json -> writeName(json, service));
        return () -> NacosJson.readValidHosts(call.await().object("serviceInfo"));
    }

    @Override
    public Runnable replace(ServiceName service, List<NacosInstance> copies) {
        NacosChannel.Call call = ask("BatchInstanceRequest", json -> {
            writeName(json, service);
            json.writeStringField("type", "batchRegisterInstance");
            JsonResponse.writeObjects(json, "instances", copies, copy -> NacosJson.writeForServer(json, service, copy));
        });
        return () -> {
            call.await();
            if (copies.isEmpty()) {
                release(service);
            }
        };
    }

    /** Nacos does not delete a service while a connection has an empty batch in it. */
    private void release(ServiceName service) {
        ask("InstanceRequest", json -> {
                    writeName(json, service);
                    json.writeStringField("type", "deregisterInstance");
                    json.writeObjectFieldStart("instance");
                    NacosJson.writeForServer(json, service, ANY);
                    json.writeEndObject();
                })
                .await();
    }

    private void writeName(JsonGenerator json, ServiceName service) throws IOException {
        json.writeStringField("namespace", target.namespace());
        json.writeStringField("groupName", service.group());
        json.writeStringField("serviceName", service.name());
    }

    @Override
    public Runnable ping() {
        return ask("HealthCheckRequest", json -> {})::await;
    }

    private NacosChannel.Call ask(String type, Json.Writing fields) {
        String token = http.token();
        NacosChannel.Call call = send(type, fields);
        return () -> {
            try {
                return call.await();
            } catch (ServerReader.RefusedException refused) {
                if (refused.status() == DENIED && hasNewerToken(token)) {
                    return send(type, fields).await();
                }
                throw explained(refused);
            }
        };
    }

    private boolean hasNewerToken(String refused) {
        if (http.token().equals(refused) && console.since(loginNanos).compareTo(BETWEEN_LOGINS) >= 0) {
            logIn();
        }
        return !http.token().equals(refused);
    }

    private RuntimeException explained(ServerReader.RefusedException refused) {
        if (refused.status() == DENIED && server.credentials().isEmpty()) {
            return new ServerReader.RefusedException(
                    DENIED, "needs a login: put name and password into the URL, or into a --credentials-file");
        }
        return switch (refused.status()) {
            case NO_SETUP -> new CommandFailedException(server + " has ended the connection");
            case UNKNOWN_REQUEST ->
                new ServerReader.RefusedException(
                        UNKNOWN_REQUEST, "takes no batches of instances: --follow needs Nacos 2.1.1 or later");
            default -> refused;
        };
    }

    private NacosChannel.Call send(String type, Json.Writing fields) {
        target.rate().acquire();
        NacosChannel.Call call = channel.ask(type, http.token(), fields);
        return () -> {
            try {
                return call.await();
            } catch (UncheckedIOException failed) {
                throw new CommandFailedException(
                        "the gRPC connection to " + server + " has failed: " + failed.getMessage());
            }
        };
    }

    @Override
    public boolean answerServer() {
        return channel.answerServer();
    }

    @Override
    public void close() {
        channel.close();
    }
}
