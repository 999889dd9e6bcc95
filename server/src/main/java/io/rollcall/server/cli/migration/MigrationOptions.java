package io.rollcall.server.cli.migration;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.AccessOptions;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.ServerReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code import} and {@code diff} share. */
final class MigrationOptions {
    @Mixin
    final AccessOptions access = new AccessOptions();

    @Option(
            names = "--group",
            paramLabel = "NAME",
            split = ",",
            description = "The groups to read from a Nacos server. Default: all that it lists.")
    private List<String> groups = new ArrayList<>();

    Duration within = Duration.ofSeconds(30);

    /** Each note is printed once, although diff --watch reads each second. */
    private final Set<String> noted = new HashSet<>();

    @Option(names = "--within", paramLabel = "TIME", description = "Timeout for each response. Default: 30s.")
    void setWithin(String typed) {
        within = OptionValue.duration("within", typed, "100ms", "10m");
    }

    /** Refuses {@code --group} unless one of the registries is a Nacos server. */
    void checkGroups(RegistryAddress... sources) {
        if (!groups.isEmpty() && Stream.of(sources).noneMatch(source -> ServerReader.Source.isNacos(source.typed()))) {
            throw new CommandFailedException("--group goes with a Nacos server only, whose URL ends with /nacos");
        }
    }

    /** Returns a reader of the namespace that the URL names, or else of the one that the options name. */
    Supplier<Listing> reader(RegistryAddress address, NodeAccess nodes, RegistryHttp http, Console console) {
        Consumer<String> notes = note -> {
            if (noted.add(note)) {
                console.warn(note);
            }
        };
        if (ServerReader.Source.isNacos(address.typed())) {
            String namespace = nodes.namespace().map(OptionValue::value).orElse(Namespace.PUBLIC.name());
            return new NacosListings(http, address, namespace, groups, notes);
        }
        ListingReader reader = new ListingReader(http);
        return () -> nodes.namespace()
                .filter(_ -> address.namespace().isEmpty())
                .map(namespace -> reader.read(address, namespace, notes))
                .orElseGet(() -> reader.read(address));
    }
}
