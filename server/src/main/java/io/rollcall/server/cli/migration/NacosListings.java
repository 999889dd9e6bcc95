package io.rollcall.server.cli.migration;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.model.Application;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads a Nacos server for a command. For one thread. */
final class NacosListings implements Supplier<Listing> {
    private static final int MAX_ANSWER_BYTES = 64 << 20;

    private final RegistryAddress address;
    private final ServerReader reader;
    private final Consumer<String> notes;

    /** @param groups the groups to read; empty for all that the server lists */
    NacosListings(
            RegistryHttp http, RegistryAddress address, String namespace, List<String> groups, Consumer<String> notes) {
        this.address = address;
        this.notes = notes;
        this.reader = new NacosReader(
                new ServerReader.Source(address.typed(), address.credentials(), namespace, groups),
                request -> start(http, address, request));
    }

    private static Supplier<ServerReader.Answer> start(
            RegistryHttp http, RegistryAddress address, OutgoingRequest request) {
        var exchange = http.start(request, MAX_ANSWER_BYTES);
        return () -> {
            RegistryHttp.Answer answer = http.await(address, exchange);
            if (answer.problem() == ProblemCode.TLS_REQUIRED) {
                throw RegistryHttp.refused(address, answer);
            }
            return new ServerReader.Answer(answer.status(), answer.body());
        };
    }

    @Override
    public Listing get() {
        ServerReader.Content content = read();
        if (content.onlyDefaultGroup()) {
            notes.accept(address + " does not list its groups, so only " + ServiceName.DEFAULT_GROUP
                    + " is read. Name all groups with --group, or log in as an administrator.");
        }
        List<Application> applications = content.applications().stream()
                .map(each -> new Application(
                        each.name(),
                        each.instances().stream().map(NacosInstances::imported).toList()))
                .toList();
        return new Listing(address.typed(), applications, content.unusable());
    }

    private ServerReader.Content read() {
        try {
            return reader.read();
        } catch (ServerReader.RefusedException refused) {
            throw new CommandFailedException(address + " answers " + refused.status() + ". It " + refused.getMessage());
        } catch (MalformedDocumentException broken) {
            throw new CommandFailedException(
                    "the answer of " + address + " is not that of a Nacos server: " + broken.getMessage());
        }
    }
}
