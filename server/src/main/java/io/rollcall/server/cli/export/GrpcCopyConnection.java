package io.rollcall.server.cli.export;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.wire.Json;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Registers copies as batches over gRPC, and logs in again when Nacos refuses the token. */
final class GrpcCopyConnection implements CopyConnection {
    private static final int NO_SETUP = 301;
    private static final int UNKNOWN_REQUEST = 302;
    private static final int INVALID = 400;
    private static final int DENIED = 403;

    /** The characters that Nacos 2.5 allows in the names and values of an instance's metadata. */
    private static final int MAX_METADATA = 1_024;

    private static final Duration SETUP_POLL = Duration.ofMillis(50);

    /**
     * A placeholder for the instance that a deregistration must name. Nacos ignores its values, and removes the
     * connection's whole batch.
     */
    private static final NacosInstance ANY = new NacosInstance("0.0.0.0", 0, "", 1, true, true, true, Map.of());

    private final NacosTarget target;
    private final RegistryAddress server;
    private final Console console;
    private final NacosToken token;
    private final NacosChannel channel;

    private GrpcCopyConnection(NacosTarget target, RegistryAddress server, NacosToken token, Console console) {
        this.target = target;
        this.server = server;
        this.console = console;
        this.token = token;
        channel = target.channelTo(server);
    }

    /** Returns the connection factory for {@link NacosCopies}. The factory blocks until Nacos accepts a connection. */
    static IntFunction<CopyConnection> to(NacosTarget target, Console console) {
        Map<RegistryAddress, NacosToken> tokens = new HashMap<>();
        return attempt -> target.atAnyServer(attempt, server -> {
            NacosToken token = tokens.computeIfAbsent(server, first -> new NacosToken(target.httpOf(server), console));
            return new GrpcCopyConnection(target, server, token, console).open();
        });
    }

    private CopyConnection open() {
        try {
            awaitSetup();
            requireLoginIfNeeded();
            return this;
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /**
     * Repeats a health check until the server has processed the set-up request, which Nacos 2.1 does not acknowledge.
     */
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

    /**
     * Sends a test query if no credentials are set. Otherwise the need for a login would show only when the first
     * service is exported.
     */
    private void requireLoginIfNeeded() {
        if (server.credentials().isEmpty()) {
            var _ = list(new ServiceName("", "rollcall")).get();
        }
    }

    @Override
    public Supplier<List<NacosInstance>> list(ServiceName service) {
        NacosChannel.Call call = ask("ServiceQueryRequest", json -> writeName(json, service));
        return () -> NacosJson.readValidHosts(call.await().object("serviceInfo"));
    }

    @Override
    public Runnable replace(ServiceName service, List<NacosInstance> copies) {
        NacosChannel.Call call = register(service, copies);
        return () -> {
            try {
                call.await();
            } catch (ServerReader.RefusedException refused) {
                List<NacosInstance> shorter =
                        copies.stream().map(GrpcCopyConnection::shortened).toList();
                if (refused.status() != INVALID || shorter.equals(copies)) {
                    throw refused;
                }
                register(service, shorter).await();
            }
            if (copies.isEmpty()) {
                release(service);
            }
        };
    }

    /** Drops the marks from metadata that has no room for them. The id still marks the copy. */
    private static NacosInstance shortened(NacosInstance copy) {
        int length = copy.metadata().entrySet().stream()
                .mapToInt(pair -> pair.getKey().length() + pair.getValue().length())
                .sum();
        return length > MAX_METADATA ? CopyMark.unmarked(copy) : copy;
    }

    private NacosChannel.Call register(ServiceName service, List<NacosInstance> copies) {
        return ask("BatchInstanceRequest", json -> {
            writeName(json, service);
            json.writeStringField("type", "batchRegisterInstance");
            JsonResponse.writeObjects(json, "instances", copies, copy -> NacosJson.writeCopy(json, service, copy));
        });
    }

    /** Removes this connection's empty batch, which would keep Nacos from deleting the service. */
    private void release(ServiceName service) {
        ask("InstanceRequest", json -> {
                    writeName(json, service);
                    json.writeStringField("type", "deregisterInstance");
                    json.writeObjectFieldStart("instance");
                    NacosJson.writeCopy(json, service, ANY);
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
        String sentToken = token.text();
        NacosChannel.Call call = send(type, fields);
        return () -> {
            try {
                return call.await();
            } catch (ServerReader.RefusedException refused) {
                if (refused.status() == DENIED && token.replace(sentToken)) {
                    return send(type, fields).await();
                }
                throw explained(refused);
            }
        };
    }

    private RuntimeException explained(ServerReader.RefusedException refused) {
        if (refused.status() == DENIED && server.credentials().isEmpty()) {
            return new ServerReader.RefusedException(
                    DENIED, "needs credentials: put name and password into the URL, or into a --credentials-file");
        }
        return switch (refused.status()) {
            case DENIED ->
                new ServerReader.RefusedException(
                        DENIED,
                        refused.getMessage() + " The account needs the rights to read and write namespace "
                                + target.namespace());
            case NO_SETUP -> new CommandFailedException(server + " has ended the connection");
            case UNKNOWN_REQUEST ->
                new ServerReader.RefusedException(
                        UNKNOWN_REQUEST, "takes no batches of instances: --follow needs Nacos 2.1.1 or later");
            default -> refused;
        };
    }

    private NacosChannel.Call send(String type, Json.Writing fields) {
        target.rate().acquire();
        NacosChannel.Call call = channel.ask(type, token.text(), fields);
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
