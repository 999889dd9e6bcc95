package io.rollcall.server.cli.maintenance;

import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.NodeClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "on",
        description =
                "Takes the matching instances out of service, and waits until they receive no traffic. The rule also "
                        + "covers later instances, and survives restarts.")
final class MaintenanceOn extends MaintenanceChange {
    @Option(
            names = "--expect",
            paramLabel = "N",
            description =
                    "Announces N instances of APP, for which maintenance off waits. They need not run yet. 0 permits a "
                            + "rule that matches nothing, also without APP.")
    private @Nullable Integer expected;

    @Option(
            names = "--take-last",
            description = "Confirms that an application or a virtual address may lose its last healthy instance.")
    private boolean takesLast;

    private @Nullable Duration length;
    private @Nullable Duration delay;

    MaintenanceOn() {
        super("on");
    }

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description =
                    "Ends the rule after this time, such as 2h, without checking the instances. Use it with an IP address"
                            + " that another machine may get later.")
    void setLength(String typed) {
        length = OptionValue.duration("for", typed, "1s", "365d");
    }

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            description = "How long callers may use a cached list. Default: the node's maintenance.delay, usually 70s.")
    void setDelay(String typed) {
        delay = OptionValue.duration("delay", typed, "0s", "1h");
    }

    @Override
    RequestPath withOwnOptions(RequestPath query) {
        return query.with("expect", expected)
                .withFlag("take-last", takesLast)
                .withTime("for", length)
                .withTime("delay", delay);
    }

    @Override
    Optional<String> nextStep(NodeClient node) {
        List<String> off = selector.command("off");
        if (reason != null) {
            off.add("--reason=" + reason);
        }
        return Optional.of("To end the maintenance: " + at.suggest(off, node));
    }

    /** A waiting command must not bring back a rule that someone has ended meanwhile. */
    @Override
    RequestPath repetition(RequestPath first) {
        return first.withFlag("resume", true);
    }
}
