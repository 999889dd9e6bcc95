package io.rollcall.server.cli.migration;

import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads a Nacos server for a command. Not thread-safe. */
final class NacosListings implements Supplier<Listing> {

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
                http.toNacos(address));
    }

    @Override
    public Listing get() {
        ServerReader.Content content = read();
        if (content.onlyDefaultGroup()) {
            notes.accept(address + " does not list its groups, so only " + ServiceName.DEFAULT_GROUP
                    + " is read. Name all groups with --group, or log in as an administrator.");
        }
        if (content.persistentCopies() > 0) {
            notes.accept("skipped " + Words.counted(content.persistentCopies(), "persistent instance")
                    + " that rollcall export has written to " + address
                    + ". If Rollcall lacks their entries, use rollcall snapshot restore.");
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
            throw new CommandFailedException(
                    address + " responds with " + refused.status() + ". It " + refused.getMessage());
        } catch (MalformedDocumentException broken) {
            throw new CommandFailedException(
                    "the response of " + address + " is not that of a Nacos server: " + broken.getMessage());
        }
    }
}
