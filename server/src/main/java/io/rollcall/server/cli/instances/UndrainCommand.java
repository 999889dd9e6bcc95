package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.platform.logging.Words;
import picocli.CommandLine.Command;

@Command(
        name = "undrain",
        description = {
            "Ends the drain of an instance.",
            "The instance gets the status that it reports. A standby gets its override up again, unless the node "
                    + "has restarted. For a host, use maintenance off --host."
        })
public final class UndrainCommand extends InstanceCommand {
    @Override
    public int run(Console console) {
        InstanceClient instance = connect(console);
        InstanceDocument before = instance.document();
        String override = before.overriddenStatus();
        MaintenanceNotes rules = instance.maintenance();
        rules.warn(console);
        StatusChange change = new StatusChange(at, json);
        if (before.promoted()) {
            instance.ask("PUT", "/override?status=UP");
            return change.report(instance, now -> ", with the override up that it had before.", console);
        }
        if (override == null && rules.rules().isEmpty()) {
            console.warn(instance.name() + " is not drained at this node");
        } else if (override != null && !override.equals(InstanceStatus.OUT_OF_SERVICE.name())) {
            throw CommandFailedException.refused(instance.name() + " is not drained, but has the override "
                    + Words.words(override) + ". To remove that: " + at.suggest("override", instance, "none"));
        }
        // Send the request even if this node has no override, because a partitioned node may have the drain.
        int exitCode = change.removeOverride(instance, before, console);
        instance.node()
                .findDetail(instance.path(), InstanceDocument.class)
                .filter(now -> !now.status().equals("UP") || now.holdReason() != null)
                .ifPresent(now -> new DeploymentWarnings(console).notInService(instance.name()));
        return exitCode;
    }
}
