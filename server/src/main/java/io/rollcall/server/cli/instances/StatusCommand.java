package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.cluster.ClusterCommand;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.NodeClient;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall status}: runs {@code cluster}, {@code ls} or {@code get}, by the number of arguments. */
public record StatusCommand() implements Command {
    @Override
    public CommandSpec spec() {
        return NodeClient.addOptions(Options.command(
                        "status", "Shows the cluster, an application or an instance, as cluster, ls and get do."))
                .addPositional(Options.optionalArgument(0, "APP", "Name of an application, in any letter case."))
                .addPositional(Options.optionalArgument(1, "ID", "Id of one of its instances."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        Command meant =
                switch (parsed.matchedPositionals().size()) {
                    case 0 -> new ClusterCommand();
                    case 1 -> new ListCommand();
                    default -> new GetCommand();
                };
        return meant.run(parsed, console);
    }
}
