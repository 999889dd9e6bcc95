package io.rollcall.server.cli.export;

import ch.qos.logback.classic.Level;
import io.rollcall.client.internal.net.ClientTls;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.migration.Listing;
import io.rollcall.server.cli.migration.ListingReader;
import io.rollcall.server.cli.remote.AccessOptions;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        exitCodeList = {
            "0:all entries are at Nacos; with --dry-run: no rejection is expected",
            "1:Nacos rejected the entries that the output names",
            "2:a registry cannot be reached, or an argument is wrong"
        },
        description =
                "Copies the persistent entries of a namespace to a Nacos server. With --follow, keeps all instances registered there.")
public final class ExportCommand implements Subcommand {
    /** How long an idle export sleeps before it checks for changes again. */
    private static final Duration TICK = Duration.ofMillis(100);

    /** Matches only a comma before the next URL, because a password may contain commas. */
    private static final String BETWEEN_URLS = ",(?= *https?://)";

    @Option(
            names = "--from",
            paramLabel = "URL",
            split = BETWEEN_URLS,
            splitSynopsisLabel = ",",
            description = "The nodes to read. Default: ROLLCALL_AT, or " + NodeClient.LOCAL_NODE + ".")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "URL",
            split = BETWEEN_URLS,
            splitSynopsisLabel = ",",
            required = true,
            description = "The servers of one Nacos cluster. Each URL ends with /nacos.")
    private List<String> targets = new ArrayList<>();

    @Option(names = "--to-credentials-file", paramLabel = "FILE", description = "Replaces --credentials-file for --to.")
    private @Nullable Path targetCredentials;

    @Option(
            names = "--follow",
            description =
                    "Runs until it is stopped. Nacos then removes its ephemeral copies. All copies are ephemeral if the "
                            + "account may not write persistent ones.")
    private boolean follows;

    @Option(
            names = "--imported",
            description = "Also copies instances that were imported from Nacos, and have left it since."
                    + " Without --follow, an empty namespace gets them anyway.")
    private boolean takesImported;

    @Option(names = "--dry-run", description = "Lists what would be copied, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            split = ",",
            description = "The Nacos groups to export. Default: all.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Maximum number of requests to Nacos per second. Default: 200.")
    private int rate = 200;

    private Duration within = Duration.ofSeconds(10);

    @Mixin
    private final AccessOptions accessOptions = new AccessOptions();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Option(names = "--within", paramLabel = "TIME", description = "Timeout for each response. Default: 10s.")
    void setWithin(String typed) {
        within = OptionValue.duration("within", typed, "100ms", "10m");
    }

    @Override
    public int run(Console console) {
        if (rate < 10 || rate > 10_000) {
            throw new CommandFailedException("--rate is " + rate + "; use 10 to 10000");
        }
        NodeAccess access = accessOptions.open(console);
        NodeClient nodes = nodes(access, console);
        NacosTarget target = target(nodes, console);
        // This first request fails with a clear message if the URL or login is wrong. It also finds a working node.
        if (nodes.ask("GET", "applications").path("applications").isEmpty()) {
            console.warn("namespace " + nodes.namespace()
                    + " has no instances at Rollcall; rollcall namespaces lists the others");
        }
        return follows && !dryRun ? follow(nodes, target, console) : copyOnce(nodes, target, console);
    }

    /**
     * Returns a client of the source nodes. A namespace in their URL overrides {@code --namespace}, which then names
     * only the namespace at Nacos.
     */
    private NodeClient nodes(NodeAccess access, Console console) {
        List<RegistryAddress> named =
                sources.isEmpty() ? access.ownNodes(console.environment()) : parse("--from", sources, access, console);
        if (named.stream().anyMatch(node -> ServerReader.Source.isNacos(node.typed()))) {
            throw new CommandFailedException("export reads Rollcall's main port; to read a Nacos server, use import");
        }
        if (named.isEmpty()) {
            named = List.of(access.address("--from", NodeClient.LOCAL_NODE));
        }
        List<RegistryAddress> nodes = named.stream()
                .map(node -> node.namespace().isPresent() ? node : access.inNamespace(node))
                .toList();
        if (nodes.stream().map(RegistryAddress::namespace).distinct().count() > 1) {
            throw new CommandFailedException(
                    "the URLs of the nodes name different namespaces; run one export for each");
        }
        return new NodeClient(access, access.http(within), nodes, new AtomicInteger());
    }

    private NacosTarget target(NodeClient nodes, Console console) {
        NodeAccess access = nodes.access().withCredentials("--to-credentials-file", targetCredentials);
        List<RegistryAddress> servers = parse("--to", targets, access, console);
        if (servers.isEmpty() || !servers.stream().allMatch(server -> ServerReader.Source.isNacos(server.typed()))) {
            throw new CommandFailedException(
                    "--to needs the URL of a Nacos server, which ends with /nacos; to fill another registry, use import");
        }
        return new NacosTarget(
                servers,
                access.namespace()
                        .map(OptionValue::value)
                        .orElse(nodes.namespace().name()),
                groups.stream().map(String::strip).toList(),
                nodes.http(),
                ClientTls.of(access.trusted(), access.identity()),
                console.timeouts().apply(within),
                new RequestRate(rate, console));
    }

    private static List<RegistryAddress> parse(String option, List<String> urls, NodeAccess access, Console console) {
        return urls.stream()
                .distinct()
                .map(url -> access.anyRegistry(option, url, console.environment()))
                .toList();
    }

    private int follow(NodeClient nodes, NacosTarget target, Console console) {
        // Suppress the client's warning for each failed request. The status output reports the cause once.
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.ERROR);

        StatusPrinter printer = new StatusPrinter(console, json.isWanted());
        PersistentCopies persistent = target.persistentCopies(console.nanos());
        // A persistent write waits for a majority of Nacos, and must not delay the ephemeral copies.
        ExecutorService writer = new SystemEnvironment().threadPerTask("export-persistent");
        try (WantedCopies wanted = new WantedCopies(nodes, target::takes, takesImported, console);
                NacosCopies ephemeral = new NacosCopies(
                        GrpcCopyConnection.to(target, console), wanted.ephemeral(Set.of()), console.nanos())) {
            persistent.want(wanted.persistent());
            CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
            Set<ServiceName> denied = Set.of();
            while (true) {
                ExportStatus.Source source = wanted.status();
                if (wanted.update() || !denied.equals(persistent.denied())) {
                    denied = persistent.denied();
                    printer.warnOfEphemeralCopies(denied);
                    ephemeral.want(wanted.ephemeral(denied));
                    persistent.want(wanted.persistent());
                }
                persistent.pauseIf(!source.current());
                boolean wasBusy = ephemeral.work();
                if (writing.isDone()) {
                    writing.join();
                    writing = CompletableFuture.runAsync(persistent::work, writer);
                }
                printer.update(new ExportStatus(
                        source, ExportStatus.Target.sum(List.of(ephemeral.status(), persistent.status()))));
                if (!wasBusy) {
                    console.sleep(TICK);
                }
            }
        } finally {
            persistent.pauseIf(true);
            writer.shutdownNow();
        }
    }

    private int copyOnce(NodeClient nodes, NacosTarget target, Console console) {
        Listing listing = new ListingReader(nodes.http())
                .read(nodes.addresses().get(nodes.answering().get()));
        List<RegisteredInstance> instances = Stream.concat(listing.instances().stream(), listing.sharedPods())
                .filter(listed -> Export.isOwn(listed.instance()) && (follows || Listing.isPersistent(listed)))
                .toList();
        List<Export> imported = instances.stream()
                .flatMap(listed -> Export.of(listed).stream())
                .filter(Export::isImported)
                .toList();
        boolean fillsNewNamespace =
                !follows && !takesImported && imported.stream().anyMatch(target::takes) && target.isNew(imported);
        if (fillsNewNamespace) {
            console.warn("including imported instances, because namespace " + target.namespace()
                    + " has no instances of its own at Nacos");
        }
        // After a failure, the export restarts at the next server. That is safe, because it skips existing copies.
        return target.atAnyServer(0, server -> {
            ExportReport report = new ExportReport(console, json.isWanted());
            new SingleExport(target.openApiOf(server), dryRun, follows, takesImported || fillsNewNamespace, console)
                    .run(instances, target::takes, report::add);
            return report.finish(follows);
        });
    }
}
