package io.rollcall.server.cli.cluster;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.logging.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "retire",
        description = "Ends the outage and the alerts of an application that is no longer needed. Removes no instance.")
public final class RetireCommand extends NodeCommand {
    private static final int UNCONFIRMED = 3;

    @Parameters(index = "0", paramLabel = "APP", description = "Name of the application, in any letter case.")
    private String app = "";

    @Spec
    void describeExitCodes(CommandSpec spec) {
        spec.usageMessage()
                .exitCodeList(UsageMessageSpec.keyValuesMap(
                        "0:done",
                        "1:rejected, or not found",
                        "2:no node is available, or an argument is wrong",
                        UNCONFIRMED + ":done, but some nodes have not confirmed it"));
    }

    @Override
    public int run(Console console) {
        String name = InstanceClient.app(app);
        NodeClient node = at.connect(console);
        VerdictDocument.Retired retired = node.as(
                VerdictDocument.Retired.class, node.ask("POST", NodeClient.path("applications", name, "retire")));
        if (json.isWanted()) {
            console.printJson(retired);
        } else {
            console.out().println(Words.printable(name) + " is retired until an instance registers or is up again.");
        }
        if (retired.unconfirmed().isEmpty()) {
            return 0;
        }
        console.warn("these nodes may still report the outage: " + String.join(", ", retired.unconfirmed())
                + "; look at rollcall cluster");
        return UNCONFIRMED;
    }
}
