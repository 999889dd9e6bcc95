package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall override}: sets or removes the status that an operator gives an instance. */
public record OverrideCommand() implements Command {
    private static final String NONE = "NONE";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "override", "Sets a status that counts more than what the instance says, or removes it again.");
        return InstanceClient.addOptions(spec)
                .addPositional(Options.argument(
                        2, "STATUS", "up, down, starting or out-of-service; none removes what was set."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        String status = status(parsed.matchedPositionalValue(2, ""));
        InstanceClient instance = InstanceClient.of(parsed, NodeClient.TIMEOUT);
        if (status.equals(NONE)) {
            instance.clearOverride(instance.ask("GET", "").path("stated").asText());
        } else {
            instance.ask("PUT", "/override?status=" + status);
        }
        var now = instance.ask("GET", "");
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out().println(now.toPrettyString());
            return 0;
        }
        console.out()
                .println(instance.name() + " is "
                        + PrintedText.status(now.path("status").asText())
                        + (status.equals(NONE) ? ", as it says itself." : " now. To undo this, set the status none."));
        return 0;
    }

    private static String status(String typed) {
        String name = typed.strip().toUpperCase(Locale.ROOT).replaceAll("[- ]", "_");
        if (!name.equals(NONE)
                && InstanceStatus.exact(name)
                        .filter(known -> known != InstanceStatus.UNKNOWN)
                        .isEmpty()) {
            throw new CommandFailedException("STATUS: '" + PrintedText.printable(typed)
                    + "' is none; use up, down, starting, out-of-service, or none to remove what was set");
        }
        return name;
    }
}
