package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.InstanceFacts;
import io.rollcall.server.cli.remote.NodeClient;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall cancel}: removes an instance. */
public record CancelCommand() implements Command {
    @Override
    public CommandSpec spec() {
        return InstanceClient.addOptions(Options.command(
                        "cancel",
                        "Removes an instance. It comes back if its client still runs, and the output says so.")
                .aliases("deregister"));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        InstanceClient instance = InstanceClient.of(parsed, NodeClient.TIMEOUT);
        InstanceFacts before = InstanceFacts.ask(instance);
        instance.ask("DELETE", "");
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out()
                    .println(new ObjectMapper()
                            .createObjectNode()
                            .put("app", instance.key().app())
                            .put("id", instance.key().id())
                            .put("comesBack", before.isRenewed())
                            .toPrettyString());
            return 0;
        }
        console.out().println(instance.name() + " is removed.");
        if (before.isRenewed()) {
            String client = before.vouchedBy().isPresent()
                    ? "If its client runs, it"
                    : "Its client renewed " + PrintedText.time(before.sinceRenewal()) + " ago, so it";
            console.out()
                    .println(client + " will come back within " + PrintedText.time(before.renewalInterval())
                            + " unless you stop it.");
            console.out().println("To keep callers away from a running instance, use rollcall drain.");
        }
        return 0;
    }
}
