package io.rollcall.server.cli.maintenance;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "maintenance",
        description =
                "Takes instances out of service for a deployment or a reboot, and puts them back. The exit code 0 "
                        + "means that it is safe to continue.",
        subcommands = {MaintenanceOn.class, MaintenanceOff.class, MaintenanceList.class})
public final class MaintenanceCommand {
    @Spec
    void setSpec(CommandSpec spec) {
        MaintenanceChange.describeExitCodes(spec);
    }
}
