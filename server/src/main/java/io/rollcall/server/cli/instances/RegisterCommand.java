package io.rollcall.server.cli.instances;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall register}: keeps an instance registered until it is stopped or while a program runs, or stores a persistent entry. */
public record RegisterCommand() implements Command {
    private static final String ID = "--id";
    private static final String PORT = "--port";
    private static final String HOST = "--host";
    private static final String METADATA = "--metadata";
    private static final String NOW = "--now";
    private static final String IP = "--ip";
    private static final String PERSISTENT = "--persistent";

    /** A node's first persistent write waits up to 30 s for the Raft engine. */
    private static final Duration TIMEOUT_OF_ENTRY = Duration.ofMinutes(1);

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "register",
                "Registers an instance and renews it until this command is stopped. With -- COMMAND, it runs the program,"
                        + " registers once the port answers, and ends with the program's exit code. With --persistent, it stores an entry that needs no renewals, and ends.",
                "Examples:",
                "  register shop --id shop-1 --port 8000 -- python3 -m http.server",
                "  register db --id db-1 --host db.example --port 5432 --persistent");
        return NodeClient.addAddressOptions(spec)
                .addPositional(Options.argument(0, "APP", "Name of the application."))
                .addPositional(PositionalParamSpec.builder()
                        .index("1..*")
                        .arity("0..*")
                        .paramLabel("COMMAND")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .description("A program and its arguments, after --.")
                        .build())
                .addOption(Options.text(ID, "ID", "Id of the instance, unique within the application.", true))
                .addOption(Options.text(PORT, "PORT", "The port at which the instance answers.", true))
                .addOption(Options.text(
                        HOST,
                        "HOST",
                        "Where others reach it. Default: the address from which this machine asks the node."))
                .addOption(Options.text(IP, "ADDRESS", "Its IP address. Default: that of the host."))
                .addOption(OptionSpec.builder(METADATA)
                        .paramLabel("KEY=VALUE")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .description("An entry of the metadata. Repeat the option for more.")
                        .build())
                .addOption(Options.flag(NOW, "Registers at once, without waiting for the port."))
                .addOption(Options.flag(
                        PERSISTENT, "Stores or replaces a persistent entry, which stays until it is cancelled."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        InstanceKey key = InstanceClient.key(parsed.matchedPositionalValue(0, ""), parsed.matchedOptionValue(ID, ""));
        int port = port(parsed.matchedOptionValue(PORT, ""));
        Map<String, String> metadata = metadata(parsed.matchedOptionValue(METADATA, List.of()));
        List<String> command = parsed.matchedPositionalValue(1, List.of());
        boolean isPersistent = parsed.hasMatchedOption(PERSISTENT);
        if (isPersistent && !command.isEmpty()) {
            throw new CommandFailedException(
                    PERSISTENT + " runs no program, because the entry would outlast it; leave one of them out");
        }
        NodeClient node = NodeClient.of(parsed, isPersistent ? TIMEOUT_OF_ENTRY : NodeClient.TIMEOUT);
        InetAddress address = address(parsed, node);
        String host = parsed.matchedOptionValue(HOST, parsed.matchedOptionValue(IP, address.getHostAddress()));
        Instance instance = Instance.of(key.app(), key.id(), host, address.getHostAddress(), new Port(port, true))
                .withMetadata(metadata);
        if (isPersistent) {
            store(instance, node, console);
            return 0;
        }
        requirePermission(node, key, console);
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        ClientSettings settings =
                node.clientSettings().withoutLookUp().instance(instance).build();
        Sidecar sidecar = new Sidecar(settings, instance, console);
        return command.isEmpty()
                ? sidecar.run()
                : sidecar.run(command, !parsed.hasMatchedOption(NOW), new PortProbe(address, port));
    }

    private static void store(Instance instance, NodeClient node, Console console) {
        byte[] body = EurekaJson.registration(
                instance.withLastDirtyTimestamp(console.wall().millis()));
        node.ask("PUT", "instances/" + NodeClient.path(instance.app(), instance.id()) + "?ephemeral=false", body);
        console.out()
                .println(PrintedText.printable(instance.app() + " " + instance.id() + " is a persistent entry at "
                        + HostAndPort.join(instance.hostName(), instance.port().number()) + "."));
        console.out()
                .println("To remove it: rollcall cancel " + PrintedText.argument(instance.app()) + " "
                        + PrintedText.argument(instance.id()));
    }

    private static int port(String typed) {
        if (!typed.matches("[0-9]{1,5}") || Integer.parseInt(typed) < 1 || Integer.parseInt(typed) > Port.GREATEST) {
            throw new CommandFailedException(
                    PORT + ": '" + PrintedText.printable(typed) + "' is not a port; use 1 to " + Port.GREATEST);
        }
        return Integer.parseInt(typed);
    }

    private static Map<String, String> metadata(List<String> entries) {
        Map<String, String> metadata = new LinkedHashMap<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            if (equals < 1) {
                throw new CommandFailedException(
                        METADATA + ": '" + PrintedText.printable(entry) + "' is not of the form KEY=VALUE");
            }
            metadata.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        return metadata;
    }

    private static InetAddress address(ParseResult parsed, NodeClient node) {
        if (parsed.matchedOptionValue(HOST, "any").isBlank()) {
            throw new CommandFailedException(HOST + " is empty");
        }
        if (parsed.hasMatchedOption(IP)) {
            return resolve(parsed, IP, "");
        }
        return parsed.hasMatchedOption(HOST)
                ? resolve(parsed, HOST, "; if only its callers know it, add " + IP)
                : node.ownAddress();
    }

    private static InetAddress resolve(ParseResult parsed, String option, String advice) {
        String host = parsed.matchedOptionValue(option, "");
        try {
            if (host.isBlank()) {
                throw new UnknownHostException();
            }
            return InetAddress.getByName(host);
        } catch (UnknownHostException unknown) {
            throw new CommandFailedException(
                    option + ": the host '" + PrintedText.printable(host) + "' is not known" + advice);
        }
    }

    /**
     * Fails if the node does not permit this registration. If no node answers, the registration is tried until one
     * does: a service must be able to start without its registry.
     */
    private static void requirePermission(NodeClient node, InstanceKey key, Console console) {
        try {
            JsonNode caller = node.ask("GET", "identity");
            List<String> patterns = new ArrayList<>();
            caller.path("patterns").forEach(pattern -> patterns.add(pattern.asText()));
            Role role = Role.valueOf(caller.path("role").asText().toUpperCase(Locale.ROOT));
            if (!new Identity(caller.path("name").asText(), role, patterns).mayChange(key.app())) {
                throw CommandFailedException.refused(
                        "'" + PrintedText.printable(caller.path("name").asText())
                                + "' may not register " + PrintedText.printable(key.app())
                                + "; rollcall access add gives it a role that may");
            }
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            console.err().println("rollcall: not registered yet, trying again: " + failed.getMessage());
        }
    }
}
