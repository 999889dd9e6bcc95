package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Hardware;
import io.rollcall.benchmarks.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Measures one kind of load, or compares Rollcall with a bare server. */
public final class LoadCommand {
    /** A short retention: otherwise each delta would contain all the registrations that were just made. */
    static final String[] SHORT_DELTAS = {"--delta.retention", "2s"};

    private static final String[] MODES = {
        "renew", "register", "full", "full-changing", "delta", "compare", "ways", "credentials", "builds", "maintenance"
    };

    private LoadCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        LoadSettings settings = Flags.readAfterMode(LoadSettings.class, arguments, MODES);
        System.out.println(Hardware.describe());
        if (List.of("compare", "ways", "credentials", "builds", "maintenance").contains(arguments[0])) {
            try (Comparison comparison = new Comparison(settings)) {
                switch (arguments[0]) {
                    case "compare" -> comparison.withBareServer();
                    case "ways" -> comparison.ofWays();
                    case "builds" -> comparison.ofBuilds();
                    case "maintenance" -> comparison.ofMaintenance();
                    default -> comparison.ofCredentials();
                }
            }
        } else if (settings.port() > 0) {
            one(arguments[0], settings, settings.port());
        } else {
            try (Server server = Server.rollcall(settings.server(), settings.jvm(), SHORT_DELTAS)) {
                one(arguments[0], settings, server.port());
                Figures.say("server: %d ms of processor time in all", server.cpuMillis());
            }
        }
    }

    private static void one(String what, LoadSettings settings, int port) throws IOException {
        Fleet fleet = settings.fleet();
        Load.send(port, settings.connections(), LoadRequest.registrations(fleet));
        LoadRequest[] requests = LoadRequest.ofKind(what, fleet);
        try (Load load = new Load(port, settings.connections(), Load.inTurns(requests))) {
            Duration time = Duration.ofSeconds(settings.seconds());
            Load.Result warm = load.throughput(time);
            Figures.say("%s: warm-up of %d s, %.0f requests/s", what, settings.seconds(), warm.perSecond());
            report(what + ", closed loop", settings, load.throughput(time));
            double rate = settings.rate() > 0 ? settings.rate() : warm.perSecond() / 4;
            report(String.format(Locale.ROOT, "%s, %.0f/s", what, rate), settings, load.atRate(rate, time));
        }
    }

    private static void report(String what, LoadSettings settings, Load.Result result) {
        Figures.say(
                "%s, %d connections, %d instances: %d requests, all answered as expected, %.0f/s, %.1f MB/s;"
                        + " latency in ms: %s",
                what,
                settings.connections(),
                settings.fleet().size(),
                result.requests(),
                result.perSecond(),
                result.bytes() / result.seconds() / 1e6,
                Figures.percentiles(result.latency()));
    }
}
