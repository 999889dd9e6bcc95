package io.rollcall.server.cli.instances;

import ch.qos.logback.classic.Level;
import io.rollcall.client.RegistryClient;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.serve.NodeProcess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall watch}: prints instances and each of their changes until it is stopped. */
public record WatchCommand() implements Command {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "watch", "Prints all instances, and then each change as it happens. With --json, one document a line.");
        return NodeClient.addOptions(spec)
                .addPositional(PositionalParamSpec.builder()
                        .index("0..*")
                        .arity("0..*")
                        .paramLabel("APP")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .description("Only these applications, in any letter case.")
                        .build());
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        List<String> named = parsed.matchedPositionalValue(0, List.of());
        Set<String> apps = new HashSet<>();
        named.forEach(app -> apps.add(InstanceClient.app(app)));
        NodeClient node = NodeClient.of(parsed, NodeClient.TIMEOUT);
        // The client would repeat a request that can never succeed, so this one explains what is wrong.
        node.ask("GET", "version");
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        ChangePrinter printer = new ChangePrinter(apps, parsed.hasMatchedOption(NodeClient.JSON), console);
        try (RegistryClient client = RegistryClient.start(
                node.clientSettings().everyStatus().distrust(Duration.ZERO).build())) {
            client.changes().subscribe(printer);
            printer.awaitEnd();
        }
        return 0;
    }
}
