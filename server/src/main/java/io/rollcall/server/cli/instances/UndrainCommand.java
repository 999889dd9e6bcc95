package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.HostClient;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import java.util.List;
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
        Placement place = new Placement(
                before.instance().path("hostName").asText(),
                before.instance().path("ipAddr").asText(),
                "");
        List<LastingDrainDocument> drains = HostClient.lastingDrains(instance.node()).stream()
                .filter(drain -> place.isOn(drain.host()))
                .toList();
        drains.forEach(drain ->
                console.err().println("rollcall: host " + drain.describe() + "; to end it: " + drain.undrainCommand()));
        if (override == null && drains.isEmpty()) {
            console.err().println("rollcall: " + instance.name() + " is not drained at this node");
        } else if (override != null && !override.equals(InstanceStatus.OUT_OF_SERVICE.name())) {
            throw CommandFailedException.refused(instance.name() + " is not drained, but has the override "
                    + Words.words(override) + ". To remove that: " + at.suggest("override", instance, "none"));
        }
        // Send the request even if this node has no override, because a partitioned node may have the drain.
        return new StatusChange(at, json).removeOverride(instance, before, console);
    }
}
