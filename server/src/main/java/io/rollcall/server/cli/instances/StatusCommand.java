package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.cluster.ClusterCommand;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rollcall status}: runs {@code cluster}, {@code ls} or {@code get}, by the number of arguments. */
@Command(name = "status", description = "Shows the cluster, an application or an instance, as cluster, ls and get do.")
public final class StatusCommand extends NodeCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "Name of an application, in any letter case.")
    private @Nullable String app;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "Id of one of its instances.")
    private @Nullable String id;

    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        if (app == null) {
            return ClusterCommand.show(node, json, console);
        }
        return id == null
                ? ListCommand.show(node, app, console.terminal().get().isPresent(), json, console)
                : GetCommand.show(new InstanceClient(node, InstanceClient.key(app, id)), json, console);
    }
}
