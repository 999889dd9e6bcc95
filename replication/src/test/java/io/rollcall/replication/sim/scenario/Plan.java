package io.rollcall.replication.sim.scenario;

import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Network.Weather;
import io.rollcall.replication.sim.SimSettings;
import java.time.Duration;

/**
 * The random decisions that apply to a whole run.
 *
 * @param bias the condition that the run always has
 * @param partBytes size of a part of a pull; small parts make many of them
 * @param chaosSeconds how long there are faults
 * @param faultSeconds mean time between two events in the cluster or the fleet
 * @param aliases whether one node has two addresses
 * @param selfPreservation whether nodes hold back evictions
 * @param broken whether nodes may restart with their previous incarnation, or lose a record
 * @param apartFrom when the first node is cut off from the others, in seconds
 * @param apartSeconds for how long it is cut off; 0 if it is not
 * @param longRun whether the run continues until orphans and tombstones have expired
 * @param moving number of keys whose entries move to another store while their instances are here
 * @param silentHosts whether hosts lose power and calls fail; clients then wait for silent hosts, and nodes hold the
 *     instances of those hosts
 * @param disks whether nodes keep last lists
 */
record Plan(
        Bias bias,
        int nodes,
        int clients,
        Weather weather,
        double answerLoss,
        int partBytes,
        int chaosSeconds,
        double faultSeconds,
        boolean aliases,
        boolean selfPreservation,
        boolean broken,
        int apartFrom,
        int apartSeconds,
        boolean longRun,
        int moving,
        boolean silentHosts,
        boolean disks) {
    /** Time after the faults: two leases, and the duration of the checks that follow. */
    static final int CALM_SECONDS = 260;

    static Plan of(Chance chance, Bias bias) {
        Weather weather = new Weather(
                chance.oneOf(0.0, 0.05, 0.3),
                0.05,
                chance.oneOf(0.0, 0.02),
                chance.oneOf(0.01, 0.3, 1.5),
                Duration.ofMillis(chance.oneOf(1_500, 3_000, 5_000)));
        boolean selfPreservation = chance.of(0.15);
        int nodes = chance.oneOf(2, 3, 3, 4, 5);
        int clients = selfPreservation ? 10 : chance.oneOf(1, 4, 10);
        double answerLoss = chance.oneOf(0.0, 0.05);
        int partBytes = chance.oneOf(192 * 1024, 600);
        int chaosSeconds = chance.oneOf(640, 700, 760);
        double faultSeconds = chance.oneOf(0.4, 2.0, 8.0);
        boolean aliases = chance.of(0.1);
        boolean broken = chance.of(0.06);
        int apartSeconds = apartSeconds(chance, bias);
        boolean longRun = bias != Bias.APART && chance.of(0.08);
        int moving = longRun || chance.of(0.2) ? chance.oneOf(1, 3) : 0;
        boolean silentHosts = bias == Bias.SILENT || (bias == Bias.NONE && chance.of(0.25));
        return new Plan(
                bias,
                nodes,
                clients,
                weather,
                answerLoss,
                partBytes,
                chaosSeconds,
                faultSeconds,
                aliases,
                selfPreservation,
                broken,
                bias == Bias.FORGOTTEN ? chaosSeconds - 360 : 30,
                apartSeconds,
                longRun,
                moving,
                silentHosts && !selfPreservation,
                bias == Bias.NONE && chance.of(0.6));
    }

    /** How long the instances of a silent home stay listed. */
    Duration silentHome() {
        return silentHosts ? SimSettings.SILENT_HOME : Duration.ZERO;
    }

    private static int apartSeconds(Chance chance, Bias bias) {
        return switch (bias) {
            case APART, BURIED_APART -> chance.oneOf(300, 420, 600);
            case FORGOTTEN -> 360;
            case NONE, NARROW, SILENT, RESTARTS -> chance.of(0.15) ? chance.oneOf(530, 600) : 0;
        };
    }
}
