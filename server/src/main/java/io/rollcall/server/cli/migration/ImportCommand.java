package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rollcall import}: copies the instances of another registry to a node. */
@Command(
        name = "import",
        exitCodeList = {
            "0:all came over, or was there as new; with --dry-run: would",
            "1:something did not or cannot come; it is named",
            "2:a registry cannot be read, or stopped answering"
        },
        description = "Registers at a node what another registry holds, Rollcall's or a Eureka server's.")
public final class ImportCommand implements Subcommand {
    @Option(names = "--from", paramLabel = "URL", required = true, description = "The registry to read.")
    private String source = "";

    @Option(
            names = "--to",
            paramLabel = "URL",
            description =
                    "The registry to fill. Default: the first node of ROLLCALL_AT, or " + NodeClient.LOCAL_NODE + ".")
    private @Nullable String target;

    @Option(names = "--dry-run", description = "Lists what would come over, and what is odd about it; changes nothing.")
    private boolean dryRun;

    @Mixin
    private final MigrationOptions options = new MigrationOptions();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Override
    public int run(Console console) {
        NodeAccess access = options.access.open(console);
        Map<String, String> environment = console.environment();
        RegistryImport registryImport = new RegistryImport(access.http(options.within), console, json.isWanted());
        RegistryAddress from = access.anyRegistry("--from", source, environment);
        Optional<RegistryAddress> to = target != null
                ? Optional.of(access.anyRegistry("--to", target, environment))
                : access.ownNodes(environment).stream().findFirst();
        if (dryRun) {
            return registryImport.dryRun(from, to);
        }
        return registryImport.run(from, to.orElseGet(() -> access.address("--to", NodeClient.LOCAL_NODE)));
    }
}
