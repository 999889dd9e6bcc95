package io.rollcall.server.cli.maintenance;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "off",
        description =
                "Waits until the instances have restarted and report UP, and then ends their maintenance. Select them as for maintenance on.")
final class MaintenanceOff extends MaintenanceChange {
    @Option(names = "--no-restart", description = "Accepts instances that have not restarted.")
    private boolean acceptsOld;

    @Option(names = "--force", description = "Ends the rule without a check of the instances, also if they are gone.")
    private boolean isForced;

    @Option(
            names = "--weight",
            paramLabel = "NUMBER",
            description = "Sets this weight before the instances get calls, as rollcall set does.")
    private @Nullable String weight;

    MaintenanceOff() {
        super("off");
    }

    @Override
    Query withOwnOptions(Query query) {
        return query.withFlag("no-restart", acceptsOld)
                .withFlag("force", isForced)
                .with("weight", weight);
    }
}
