package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall import}: copies the instances of another registry to a node. */
public record ImportCommand(Map<String, String> environment) implements Command {
    /** Time limit for each answer. */
    static final Key<Duration> WITHIN =
            Key.duration("within", "30s", "100ms", "10m", "The time in which an answer must be there whole.");

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "import", "Registers at a node what another registry holds, Rollcall's or a Eureka server's.");
        Options.exitCodes(
                spec,
                "all came over, or was there as new; with --dry-run: would",
                "something did not or cannot come; it is named",
                "a registry cannot be read, or stopped answering");
        return NodeAccess.addOptions(spec)
                .addOption(Options.text("--from", "URL", "The registry to read.", true))
                .addOption(Options.text(
                        "--to",
                        "URL",
                        "The registry to fill. Default: the first node of " + CommandVariable.AT.variable() + ", or "
                                + NodeClient.LOCAL_NODE + "."))
                .addOption(Options.flag(
                        "--dry-run", "Lists what would come over, and what is odd about it; changes nothing."))
                .addOption(Options.duration(WITHIN))
                .addOption(NodeClient.json());
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        NodeAccess access = NodeAccess.of(parsed);
        RegistryImport registryImport = new RegistryImport(
                access.http(Options.read(parsed, WITHIN)), console, parsed.hasMatchedOption(NodeClient.JSON));
        RegistryAddress from = access.anyRegistry("--from", parsed.matchedOptionValue("--from", ""), environment);
        Optional<RegistryAddress> to = parsed.hasMatchedOption("--to")
                ? Optional.of(access.anyRegistry("--to", parsed.matchedOptionValue("--to", ""), environment))
                : access.ownNodes(environment).stream().findFirst();
        if (parsed.hasMatchedOption("--dry-run")) {
            return registryImport.dryRun(from, to);
        }
        return registryImport.run(from, to.orElseGet(() -> access.address("--to", NodeClient.LOCAL_NODE)));
    }
}
