package io.rollcall.server.cli.register;

import ch.qos.logback.classic.Level;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.IdentityDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.instances.MetadataOption;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeOptions;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.logging.Words;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "register",
        description = {
            "Registers an instance, and sends its heartbeats until you stop the command.",
            "With -- COMMAND, it starts the program even if no node responds, and registers it once its port "
                    + "accepts connections. On SIGTERM, SIGINT or SIGHUP, it deregisters and then stops the program. It "
                    + "returns the program's exit code."
        })
public final class RegisterCommand implements Subcommand {
    /** A node's first persistent write waits up to 30 s for the Raft engine. */
    private static final Duration TIMEOUT_OF_ENTRY = Duration.ofMinutes(1);

    @Parameters(index = "0", paramLabel = "APP", description = "Name of the application.")
    private String app = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "A program and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "ID of the instance, unique within the application. Default: HOST:PORT.")
    private @Nullable String id;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "The host at which callers reach the instance. Default: the address from which this machine calls the node.")
    private @Nullable String host;

    @Option(
            names = "--ip",
            paramLabel = "ADDRESS",
            description =
                    "The instance's IP address, for a host name that this machine cannot resolve. Default: that of the "
                            + "host; a persistent entry keeps the name.")
    private @Nullable String ip;

    @Option(names = "--metadata", paramLabel = "KEY=VALUE", description = "A metadata entry. Repeatable.")
    private List<String> entries = new ArrayList<>();

    @Option(
            names = "--now",
            description = "Registers at once, and starts the program even if its port is already in use.")
    private boolean now;

    @Option(
            names = "--persistent",
            description = "Stores or replaces a persistent entry, and exits. The entry stays until it is deregistered.")
    private boolean isPersistent;

    @Mixin
    private final NodeOptions at = new NodeOptions();

    private int port;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            required = true,
            description = "The port on which the instance listens.")
    void setPort(String typed) {
        port = typed.matches("[0-9]{1,5}") ? Integer.parseInt(typed) : 0;
        if (port < 1 || port > Port.GREATEST) {
            throw new CommandFailedException(
                    "--port: '" + Words.printable(typed) + "' is not a port; use 1 to " + Port.GREATEST);
        }
    }

    @Override
    public int run(Console console) {
        Map<String, String> metadata = MetadataOption.parse(entries, console);
        if (isPersistent && !command.isEmpty()) {
            throw new CommandFailedException(
                    "--persistent runs no program, because the entry would outlast it; leave one of them out");
        }
        NodeClient node = at.connect(console, isPersistent ? TIMEOUT_OF_ENTRY : NodeClient.TIMEOUT);
        InetAddress address = address(node);
        String hostName = host != null ? host : ip != null ? ip : address.getHostAddress();
        InstanceKey key = InstanceClient.key(app, id != null ? id : HostAndPort.join(hostName, port));
        // A persistent entry outlasts a move of its host, so it keeps the name.
        boolean keepsName =
                isPersistent && ip == null && HostAndPort.ipAddress(hostName).isEmpty();
        String ipAddr = keepsName ? hostName : address.getHostAddress();
        Instance instance = Instance.of(key.app(), key.id(), hostName, ipAddr, new Port(port, true))
                .withMetadata(metadata);
        if (isPersistent) {
            store(instance, node, console);
            new CheckWarnings(console).ofEntry(node, instance);
            return 0;
        }
        new CheckWarnings(console).ofEphemeral(metadata);
        requirePermission(node, key, console);
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        ClientSettings settings =
                node.clientSettings().withoutLookUp().instance(instance).build();
        Sidecar sidecar = new Sidecar(() -> node.startClient(settings), instance, console);
        return command.isEmpty() ? sidecar.run() : sidecar.run(command, !now, new PortProbe(address, port));
    }

    private void store(Instance instance, NodeClient node, Console console) {
        byte[] body = EurekaJson.registration(
                instance.withLastDirtyTimestamp(console.wall().millis()));
        node.ask("PUT", "instances/" + NodeClient.path(instance.app(), instance.id()) + "?ephemeral=false", body);
        console.out()
                .println(Words.printable(instance.app() + " " + instance.id() + " is a persistent entry at "
                        + HostAndPort.join(instance.hostName(), instance.port().number()) + "."));
        console.out().println("To remove it: " + at.suggest("cancel", new InstanceClient(node, instance.key())));
    }

    private InetAddress address(NodeClient node) {
        if (host != null && host.isBlank()) {
            throw new CommandFailedException("--host is empty");
        }
        if (host != null && HostAndPort.hasPort(host)) {
            throw new CommandFailedException("--host must not include a port; give the port with --port");
        }
        if (ip != null) {
            return resolve("--ip", ip, "");
        }
        return host == null ? node.ownAddress() : resolve("--host", host, "; if only its callers know it, add --ip");
    }

    private static InetAddress resolve(String option, String host, String advice) {
        try {
            if (host.isBlank()) {
                throw new UnknownHostException();
            }
            return InetAddress.getByName(host);
        } catch (UnknownHostException unknown) {
            throw new CommandFailedException(
                    option + ": the host '" + Words.printable(host) + "' is not known" + advice);
        }
    }

    /**
     * Fails if the node does not permit this registration. If no node answers, the registration is tried until one
     * does: a service must be able to start without its registry.
     */
    private static void requirePermission(NodeClient node, InstanceKey key, Console console) {
        try {
            IdentityDocument caller = node.get("identity", IdentityDocument.class);
            String name = Objects.requireNonNullElse(caller.name(), "");
            Role role = Role.valueOf(caller.role().toUpperCase(Locale.ROOT));
            if (!new Identity(name, role, caller.patterns()).mayChange(StoredName.of(Namespace.PUBLIC, key.app()))) {
                throw CommandFailedException.refused("'" + Words.printable(name)
                        + "' may not register " + Words.printable(key.app())
                        + "; rollcall access add gives it a role that may");
            }
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            console.warn("not registered yet, trying again: " + failed.getMessage());
        }
    }
}
