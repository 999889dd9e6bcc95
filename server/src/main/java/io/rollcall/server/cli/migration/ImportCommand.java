package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.ServerReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "import",
        exitCodeList = {
            "0:all instances were copied or already up to date; with --dry-run: they would be",
            "1:the instances that the output names were not or cannot be copied",
            "2:a registry cannot be read, or stopped responding"
        },
        description = "Copies the instances of another registry: a Rollcall node, a Eureka server or a Nacos server.")
public final class ImportCommand implements Subcommand {
    @Option(
            names = "--from",
            paramLabel = "URL",
            required = true,
            description = "The registry to read. The URL of a Nacos server ends with /nacos.")
    private String source = "";

    @Option(
            names = "--to",
            paramLabel = "URL",
            description =
                    "The target registry. Default: the first node of ROLLCALL_AT, or " + NodeClient.LOCAL_NODE + ".")
    private @Nullable String target;

    @Option(
            names = "--from-credentials-file",
            paramLabel = "FILE",
            description = "Replaces --credentials-file for --from.")
    private @Nullable Path sourceCredentials;

    @Option(names = "--dry-run", description = "Lists what would be copied, with warnings, and changes nothing.")
    private boolean dryRun;

    @Mixin
    private final MigrationOptions options = new MigrationOptions();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Override
    public int run(Console console) {
        NodeAccess access = options.access.open(console);
        Map<String, String> environment = console.environment();
        RegistryHttp http = access.http(options.within);
        RegistryAddress from = access.withCredentials("--from-credentials-file", sourceCredentials)
                .anyRegistry("--from", source, environment);
        options.checkGroups(from);
        Supplier<Listing> reader = options.reader(from, access, http, console);
        Optional<RegistryAddress> to = target != null
                ? Optional.of(access.anyRegistry("--to", target, environment))
                : access.ownNodes(environment).stream().findFirst();
        RegistryImport registryImport = new RegistryImport(http, console, json.isWanted());
        if (dryRun) {
            return registryImport.dryRun(reader, to.map(node -> writable(node, access)));
        }
        return registryImport.run(
                reader, writable(to.orElseGet(() -> access.address("--to", NodeClient.LOCAL_NODE)), access));
    }

    /** A namespace in the URL wins, so that an import can give a namespace another name. */
    private static RegistryAddress writable(RegistryAddress to, NodeAccess access) {
        if (ServerReader.Source.isNacos(to.typed())) {
            throw new CommandFailedException(
                    "import does not write to a Nacos server; give --to the URL of a Rollcall node, or use export");
        }
        return to.namespace().isPresent() ? to : access.inNamespace(to);
    }
}
