package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import picocli.CommandLine.Command;

@Command(
        name = "undrain",
        description = "Ends the drain of an instance or a host. Each instance gets the status that it reports itself.")
public final class UndrainCommand extends InstanceOrHostCommand {
    @Override
    int run(HostChange change) {
        return change.undrain();
    }

    @Override
    int run(InstanceClient instance, Console console) {
        InstanceDocument before = instance.document();
        String override = before.overriddenStatus();
        if (override == null) {
            console.err().println("rollcall: " + instance.name() + " is not drained at this node");
        } else if (!override.equals(InstanceStatus.OUT_OF_SERVICE.name())) {
            throw CommandFailedException.refused(instance.name() + " is not drained, but has the override "
                    + Words.words(override) + ". To remove that: " + at.suggest("override", instance, "none"));
        }
        // Send the request even if this node has no override, because a partitioned node may have the drain.
        return new StatusChange(at, json).removeOverride(instance, before, console);
    }
}
