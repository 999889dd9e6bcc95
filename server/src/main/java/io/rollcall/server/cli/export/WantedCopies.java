package io.rollcall.server.cli.export;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.Directory;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.RegistryUnavailableException;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Watches a namespace of Rollcall, and computes the copies that Nacos should have. Not thread-safe. */
final class WantedCopies implements AutoCloseable {
    /** How long the copies stay after Rollcall has lost its list, so that its clients have time to register again. */
    static final Duration RETENTION = Duration.ofSeconds(90);

    private final Console console;
    private final Predicate<Export> isSelected;
    private final boolean takesImported;
    private final ClientEnvironment environment;
    private final RegistryClient client;

    private Reading last;
    private final Map<InstanceKey, Export> listed = new HashMap<>();
    private final Map<InstanceKey, Export> retained = new HashMap<>();
    private final TreeSet<InstanceKey> skippedImports = new TreeSet<>();
    private long retainedNanos;

    /** @param fullLists how often the client has loaded the whole namespace */
    private record Reading(Directory directory, long fullLists) {}

    /** Waits for the first list, or throws {@link CommandFailedException}. */
    WantedCopies(NodeClient nodes, Predicate<Export> isSelected, boolean takesImported, Console console) {
        this.takesImported = takesImported;
        this.console = console;
        this.isSelected = isSelected;
        // Turn off the client's guard against a sudden loss of instances. The guard would count borrowed instances too,
        // and would delay the cancels of a large deployment.
        ClientSettings settings =
                nodes.clientSettings().everyStatus().distrust(Duration.ZERO).build();
        environment = nodes.clientEnvironment(settings);
        client = RegistryClient.start(settings, environment);
        try {
            client.awaitReady(console.timeouts().apply(NodeClient.TIMEOUT));
        } catch (RegistryUnavailableException unread) {
            client.close();
            throw new CommandFailedException("cannot read " + nodes + ": " + unread.getMessage());
        }
        last = read();
        Directory first = last.directory;
        first.applicationNames().stream()
                .flatMap(name -> first.application(name).stream())
                .forEach(instance -> first.instance(instance.key()).ifPresent(this::add));
    }

    /**
     * Reads the directory and the count of full lists on the client's thread, so that both are from the same moment.
     */
    private Reading read() {
        Supplier<Reading> reading = () -> new Reading(
                client.directory(),
                client.counts().watchedSnapshots() + client.counts().fullFetches());
        return CompletableFuture.supplyAsync(reading, environment.loop()::execute)
                .join();
    }

    private void add(RegisteredInstance instance) {
        if (Export.isOwn(instance.instance())) {
            Export.of(instance).filter(isSelected).ifPresent(export -> {
                if (export.isImported() && !takesImported) {
                    skippedImports.add(export.key());
                } else {
                    listed.put(export.key(), export);
                }
            });
            retained.remove(instance.key());
        }
    }

    /** Applies what has changed at Rollcall. Returns whether the wanted copies may differ now. */
    boolean update() {
        boolean differs = apply(read());
        if (!retained.isEmpty() && console.since(retainedNanos).compareTo(RETENTION) >= 0) {
            retained.clear();
            differs = true;
        }
        return differs;
    }

    private boolean apply(Reading next) {
        Map<InstanceKey, Export> before = next.fullLists == last.fullLists ? Map.of() : Map.copyOf(listed);
        List<RegistryChange> changes =
                next.directory == last.directory ? List.of() : next.directory.changesSince(last.directory);
        last = next;
        for (RegistryChange change : changes) {
            listed.remove(change.key());
            skippedImports.remove(change.key());
            if (change.action() != ActionType.DELETED) {
                add(change.instance());
            }
        }
        // A new full list with less than half of the instances means that the nodes have restarted without their lists.
        if (2 * listed.size() < before.size()) {
            retained.putAll(before);
            retained.keySet().removeAll(listed.keySet());
            retainedNanos = console.nanos().getAsLong();
        }
        return !changes.isEmpty();
    }

    /** Includes the persistent entries of the services in which the login may not write persistent copies. */
    Map<ServiceName, List<NacosInstance>> ephemeral(Set<ServiceName> denied) {
        return byService(
                all().map(export -> denied.contains(export.service()) ? export.asEphemeral() : export)
                        .filter(export ->
                                export.copy().ephemeral() && export.copy().enabled()),
                NacosInstance::id);
    }

    /** Includes drained entries, as disabled copies. Nacos stores one persistent instance for an address, in any cluster. */
    Map<ServiceName, List<NacosInstance>> persistent() {
        return byService(all().filter(export -> !export.copy().ephemeral()), NacosInstance::address);
    }

    private Stream<Export> all() {
        return Stream.concat(listed.values().stream(), retained.values().stream());
    }

    /**
     * Returns one copy for each address. As in a node's lists, a healthy instance is preferred, and then the
     * smallest id.
     */
    private Map<ServiceName, List<NacosInstance>> byService(
            Stream<Export> wanted, Function<NacosInstance, String> address) {
        Map<ServiceName, Map<String, Export>> services = new HashMap<>();
        BinaryOperator<Export> preferred = BinaryOperator.minBy(
                Comparator.comparing((Export each) -> !each.copy().enabled())
                        .thenComparing(each -> !each.copy().healthy())
                        .thenComparing(export -> export.key().id()));
        wanted.forEach(export -> services.computeIfAbsent(export.service(), first -> new TreeMap<>())
                .merge(address.apply(export.copy()), export, preferred));
        Map<ServiceName, List<NacosInstance>> copies = new HashMap<>();
        services.forEach((name, exports) ->
                copies.put(name, exports.values().stream().map(Export::copy).toList()));
        return copies;
    }

    ExportStatus.Source status() {
        boolean isCurrent = client.isWatching() && !client.freshness().stale();
        List<String> problems = new ArrayList<>(client.readFailures());
        if (!skippedImports.isEmpty()) {
            problems.add(
                    "skipping " + Words.counted(skippedImports.size(), "instance") + " imported from Nacos, such as "
                            + skippedImports.first() + ". To copy those that Nacos lacks, add --imported");
        }
        return new ExportStatus.Source(isCurrent, retained.size(), problems);
    }

    @Override
    public void close() {
        client.close();
    }
}
