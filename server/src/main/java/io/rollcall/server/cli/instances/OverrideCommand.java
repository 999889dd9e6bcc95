package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.platform.logging.Words;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "override", description = "Overrides the status that an instance reports, or removes the override.")
public final class OverrideCommand extends InstanceCommand {
    private static final String NONE = "NONE";

    @Parameters(
            index = "2",
            paramLabel = "STATUS",
            description = "up, down, starting or out-of-service; none removes the override.")
    private String typedStatus = "";

    @Override
    public int run(Console console) {
        String status = status(typedStatus);
        InstanceClient instance = connect(console);

        StatusChange change = new StatusChange(at, json);
        int exitCode;
        if (status.equals(NONE)) {
            exitCode = change.removeOverride(instance, instance.document(), console);
        } else {
            instance.ask("PUT", "/override?status=" + status);
            exitCode = change.report(
                    instance, now -> " now. To undo this: " + at.suggest("override", instance, "none"), console);
        }
        instance.maintenance().warn(console);
        return exitCode;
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
