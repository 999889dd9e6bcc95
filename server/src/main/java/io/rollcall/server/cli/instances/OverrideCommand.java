package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "override",
        description = "Sets a status that counts more than what the instance says, or removes it again.")
public final class OverrideCommand extends InstanceCommand {
    private static final String NONE = "NONE";
    private static final String UNKNOWN = InstanceStatus.UNKNOWN.name();

    @Parameters(
            index = "2",
            paramLabel = "STATUS",
            description = "up, down, starting or out-of-service; none removes what was set.")
    private String typedStatus = "";

    @Override
    public int run(Console console) {
        String status = status(typedStatus);
        InstanceClient instance = connect(console);
        if (status.equals(NONE)) {
            instance.clearOverride(ownStatus(instance.document()));
        } else {
            instance.ask("PUT", "/override?status=" + status);
        }

        if (json.isWanted()) {
            console.printJson(instance.ask("GET", ""));
            return 0;
        }
        String now = instance.document().status();
        String result = instance.name() + " is " + PrintedText.status(now);
        if (!status.equals(NONE)) {
            console.out().println(result + " now. To undo this, set the status none.");
        } else {
            console.out().println(result + (now.equals(UNKNOWN) ? " until its next renewal." : ", as it says itself."));
        }
        return 0;
    }

    /** An override replaces the registered status of an instance that is down. UNKNOWN makes it register again. */
    private static String ownStatus(InstanceDocument instance) {
        boolean isReplaced = instance.stated().equals(instance.overriddenStatus())
                && !instance.stated().equals("UP");
        return isReplaced ? UNKNOWN : instance.stated();
    }

    private static String status(String typed) {
        String name = typed.strip().toUpperCase(Locale.ROOT).replaceAll("[- ]", "_");
        if (!name.equals(NONE)
                && InstanceStatus.exact(name)
                        .filter(known -> known != InstanceStatus.UNKNOWN)
                        .isEmpty()) {
            throw new CommandFailedException("STATUS: '" + Words.printable(typed)
                    + "' is none; use up, down, starting, out-of-service, or none to remove what was set");
        }
        return name;
    }
}
