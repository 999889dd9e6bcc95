package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.HostClient;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that takes either {@code APP ID} or {@code --host}. */
abstract class InstanceOrHostCommand extends NodeCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "Name of the application, in any letter case.")
    private @Nullable String app;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "Id of the instance, as rollcall ls APP shows it.")
    private @Nullable String id;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Changes all instances with this host name or IP address, in place of APP ID.")
    private @Nullable String host;

    @Option(names = "--all-namespaces", description = "With --host: changes the instances of all namespaces.")
    private boolean allNamespaces;

    @Option(names = "--dry-run", description = "With --host: shows the changes, and makes none.")
    private boolean isDryRun;

    /** Sets the exit codes in the help text. An annotation cannot override the exit codes that the mixin declares. */
    @Spec
    void describeExitCodes(CommandSpec spec) {
        spec.usageMessage()
                .exitCodeList(UsageMessageSpec.keyValuesMap(
                        "0:done",
                        "1:refused, not found, or failed in part",
                        "2:no node can be asked, or an argument is wrong",
                        HostChange.OTHERS_REMAIN + ":done, but the host has other instances that need the change"));
    }

    abstract int run(InstanceClient instance, Console console);

    abstract int run(HostChange change);

    @Override
    public final int run(Console console) {
        if (host != null && app == null) {
            NodeClient node = at.connect(console, HostClient.TIMEOUT);
            return run(new HostChange(new HostClient(node, host, allNamespaces), at, json, console, isDryRun));
        }
        if (host != null || app == null || id == null) {
            throw new CommandFailedException("name either an instance with APP ID, or a host with --host");
        }
        if (isDryRun || allNamespaces) {
            throw new CommandFailedException((isDryRun ? "--dry-run" : "--all-namespaces") + " needs --host");
        }
        InstanceKey key = InstanceClient.key(app, id);
        return run(new InstanceClient(at.connect(console), key), console);
    }
}
