package io.rollcall.server.cli.maintenance;

import io.rollcall.server.cli.console.OptionValue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "off",
        description =
                "Waits until the instances have restarted and stayed UP, and then ends their maintenance. Select them as for maintenance on.")
final class MaintenanceOff extends MaintenanceChange {
    @Option(names = "--no-restart", description = "Accepts instances that have not restarted.")
    private boolean acceptsOld;

    @Option(names = "--force", description = "Ends the rule without checking the instances, even if they are gone.")
    private boolean isForced;

    @Option(
            names = "--weight",
            paramLabel = "NUMBER",
            description = "Sets this weight before the instances receive traffic; none removes it.")
    private @Nullable String weight;

    private @Nullable Duration stable;

    MaintenanceOff() {
        super("off");
    }

    @Option(
            names = "--stable",
            paramLabel = "TIME",
            description =
                    "How long the same processes must stay UP. Unless it is 0s, each must then pass a probe or send a "
                            + "heartbeat. Default: 10s, or 0s with --no-restart.")
    void setStable(String typed) {
        stable = OptionValue.duration("stable", typed, "0s", "1h");
    }

    @Override
    RequestPath withOwnOptions(RequestPath query) {
        return query.withFlag("no-restart", acceptsOld)
                .withFlag("force", isForced)
                .withTime("stable", stable)
                .with("weight", weight);
    }
}
