package io.rollcall.server.cli.export;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.nacos.NacosFeature;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosChannel;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * The namespace at Nacos that gets the copies, and how to reach it.
 *
 * @param servers the nodes of one Nacos cluster
 * @param groups the groups to export; empty for all
 * @param within the time limit of each answer
 */
record NacosTarget(
        List<RegistryAddress> servers,
        String namespace,
        List<String> groups,
        RegistryHttp http,
        Supplier<Optional<SSLContext>> tls,
        Duration within,
        RequestRate rate) {
    boolean takes(Export export) {
        return groups.isEmpty() || groups.stream().anyMatch(export.service().group()::equalsIgnoreCase);
    }

    NacosHttp httpOf(RegistryAddress server) {
        return new NacosHttp(limited(server), source(server));
    }

    PersistentCopies persistentCopies(LongSupplier nanos) {
        return new PersistentCopies(
                servers.stream()
                        .map(server -> new NacosOpenApi(httpOf(server), namespace))
                        .toList(),
                () -> atAnyServer(0, server -> new NacosReader(source(server), limited(server)).serviceNames()),
                nanos);
    }

    /**
     * Whether the namespace is empty, or an earlier export has begun to fill it with these imported instances. Other copies
     * do not show that, because the namespace from which all services have moved has only copies too.
     */
    boolean isNew(List<Export> imported) {
        return atAnyServer(0, server -> {
            NacosOpenApi nacos = openApiOf(server);
            var allGroups = new ServerReader.Source(server.typed(), server.credentials(), namespace, List.of());
            try {
                return isNew(nacos, new NacosReader(allGroups, limited(server)).serviceNames(), imported);
            } catch (ServerReader.RefusedException unreadable) {
                // A login for some services only can still export these.
                return false;
            }
        });
    }

    private static boolean isNew(NacosOpenApi nacos, List<ServiceName> atNacos, List<Export> imported) {
        Map<ServiceName, List<Export>> services = imported.stream()
                .collect(Collectors.groupingBy(Export::service, LinkedHashMap::new, Collectors.toList()));
        atNacos.forEach(name -> services.putIfAbsent(name, List.of()));
        boolean isEmpty = true;
        boolean hasImported = false;
        for (Map.Entry<ServiceName, List<Export>> service : services.entrySet()) {
            List<NacosInstance> listed = nacos.list(service.getKey());
            if (listed.stream().anyMatch(instance -> !CopyMark.isIn(instance.metadata()))) {
                return false;
            }
            isEmpty &= listed.isEmpty();
            hasImported |= service.getValue().stream().anyMatch(export -> export.hasCopyIn(listed));
        }
        return isEmpty || hasImported;
    }

    private ServerReader.Http limited(RegistryAddress server) {
        return request -> {
            rate.acquire();
            return http.toNacos(server).start(request);
        };
    }

    private ServerReader.Source source(RegistryAddress server) {
        return new ServerReader.Source(server.typed(), server.credentials(), namespace, groups);
    }

    /**
     * Returns an HTTP client that has already logged in, so that even an export without entries reports a wrong
     * password.
     */
    NacosOpenApi openApiOf(RegistryAddress server) {
        NacosHttp nacos = httpOf(server);
        nacos.renewToken();
        return new NacosOpenApi(nacos, namespace);
    }

    /** Opens a gRPC connection. It uses TLS if the URL does, because each request has the token. */
    NacosChannel channelTo(RegistryAddress server) {
        URI url = server.typed();
        boolean isSecure = url.getScheme().equalsIgnoreCase("https");
        int port = NacosFeature.GRPC_OFFSET + (url.getPort() > 0 ? url.getPort() : isSecure ? 443 : 80);
        try {
            Optional<SSLContext> context =
                    isSecure ? Optional.of(tls.get().orElse(SSLContext.getDefault())) : Optional.empty();
            return new NacosChannel(http.reach(url.getHost(), port), url.getHost() + ":" + port, context, within);
        } catch (IOException | NoSuchAlgorithmException | IllegalArgumentException failed) {
            throw new CommandFailedException("cannot connect to the gRPC port " + port + " of " + server + " ("
                    + HttpFailure.of(failed).why() + "): does Nacos 2.1.1 or later run there, and is the port open?");
        }
    }

    /** Tries each server once, beginning at an index, and returns the first result. */
    <T> T atAnyServer(int first, Function<RegistryAddress, T> action) {
        List<String> failures = new ArrayList<>();
        for (int tried = 0; tried < servers.size(); tried++) {
            RegistryAddress server = servers.get(Math.floorMod(first + tried, servers.size()));
            try {
                return action.apply(server);
            } catch (CommandFailedException failed) {
                failures.add(failed.getMessage());
            } catch (ServerReader.RefusedException refused) {
                failures.add(explain(server, refused));
            } catch (MalformedDocumentException broken) {
                failures.add("the response of " + server + " is not that of a Nacos server: " + broken.getMessage());
            }
        }
        Collections.sort(failures);
        throw new CommandFailedException(String.join("; ", failures));
    }

    static String explain(Object server, ServerReader.RefusedException refused) {
        return Words.printable(server + " responds with " + refused.status() + ". It " + refused.getMessage());
    }
}
