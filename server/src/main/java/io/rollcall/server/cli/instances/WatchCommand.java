package io.rollcall.server.cli.instances;

import ch.qos.logback.classic.Level;
import io.rollcall.client.RegistryClient;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.cli.serve.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "watch",
        description = "Prints all instances, and then each change. With --json, prints one document per line.")
public final class WatchCommand extends NodeCommand {
    @Parameters(arity = "0..*", paramLabel = "APP", description = "Only these applications, in any letter case.")
    private List<String> named = new ArrayList<>();

    @Override
    public int run(Console console) {
        Set<String> apps = new HashSet<>();
        named.forEach(app -> apps.add(InstanceClient.app(app)));
        NodeClient node = at.connect(console);
        // The client would repeat a request that can never succeed, so this one explains what is wrong.
        node.ask("GET", "version");
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        ChangePrinter printer = new ChangePrinter(apps, json.isWanted(), console);
        try (RegistryClient client = node.startClient(
                node.clientSettings().everyStatus().distrust(Duration.ZERO).build())) {
            client.changes().subscribe(printer);
            printer.awaitEnd();
        }
        return 0;
    }
}
