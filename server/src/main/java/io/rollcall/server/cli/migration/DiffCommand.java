package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall diff}: compares two registries. */
public record DiffCommand(Map<String, String> environment) implements Command {
    private static final Key<Duration> FOR =
            Key.duration("for", "10s", "0s", "1h", "How long both must be equal without a break.");
    private static final Key<Duration> TIMEOUT =
            Key.duration("timeout", "5m", "1s", "24h", "After how long the watch gives up.");

    private static final String URL = "URL of a registry; https://name:password@host/ where it asks who you are.";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "diff", "Tells what differs between two registries, each Rollcall's or a Eureka server's.");
        Options.exitCodes(spec, "no difference", "they differ", "one cannot be read");
        return NodeAccess.addOptions(spec)
                .addPositional(Options.argument(0, "FIRST", URL))
                .addPositional(Options.argument(1, "SECOND", URL))
                .addOption(Options.flag("--watch", "Looks each second until both are equal for a while."))
                .addOption(Options.duration(FOR))
                .addOption(Options.duration(TIMEOUT))
                .addOption(Options.duration(ImportCommand.WITHIN))
                .addOption(Options.flag("--json", "Writes one JSON document instead of lines."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        NodeAccess access = NodeAccess.of(parsed);
        RegistryDiff diff = new RegistryDiff(
                access.http(Options.read(parsed, ImportCommand.WITHIN)), console, parsed.hasMatchedOption("--json"));
        RegistryAddress first = access.anyRegistry("FIRST", parsed.matchedPositionalValue(0, ""), environment);
        RegistryAddress second = access.anyRegistry("SECOND", parsed.matchedPositionalValue(1, ""), environment);
        if (parsed.hasMatchedOption("--watch")) {
            return diff.watch(first, second, Options.read(parsed, FOR), Options.read(parsed, TIMEOUT));
        }
        for (Key<?> watching : List.of(FOR, TIMEOUT)) {
            if (parsed.hasMatchedOption("--" + watching.name())) {
                throw new InvalidConfigException("--" + watching.name() + " goes with --watch only");
            }
        }
        return diff.once(first, second);
    }
}
