package io.rollcall.server.cli.doctor;

import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.cli.remote.ClockReading;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Compares the clocks of nodes. {@code clock.max-skew} says how far a timestamp may be ahead. */
record ClockCheck(Config config, List<ClockReading> clocks) implements Check {
    @Override
    public List<Finding> run() {
        if (clocks.size() < 2) {
            return List.of();
        }
        Comparator<ClockReading> order = Comparator.comparing(ClockReading::ahead);
        ClockReading first = clocks.stream().max(order).orElseThrow();
        ClockReading last = clocks.stream().min(order).orElseThrow();
        Duration apart = first.ahead().minus(last.ahead());
        Duration allowed = config.get(ReplicaSettings.class).maxClockSkew();
        String clock = "The clock of " + first.node() + " is " + apart.toSeconds() + " s ahead of that of ";
        return List.of(
                apart.compareTo(allowed) > 0
                        ? Finding.problem(
                                clock + last.node() + ", and clock.max-skew allows " + allowed.toSeconds() + " s.",
                                "timedatectl set-ntp true   (on both hosts)")
                        : Finding.ok("The clocks of " + clocks.size() + " nodes differ by " + apart.toSeconds()
                                + " s at most."));
    }
}
