package io.rollcall.replication.sim.scenario;

import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.RuleBroken;

/**
 * Runs seeds one after another until one breaks a rule. It runs in a process of its own, because the code may contain a
 * planted fault.
 */
final class FirstFailure {
    private FirstFailure() {}

    /**
     * Arguments: the first seed, the last seed, and the bias of the runs. Prints the seed and the broken rule, or that
     * all rules held.
     */
    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        long last = Long.parseLong(arguments[1]);
        Bias bias = Bias.valueOf(arguments[2]);
        for (long seed = first; seed <= last; seed++) {
            try {
                if (bias == Bias.RESTARTS) {
                    RestartScenario.run(seed, Trace.off());
                } else {
                    Scenario.run(seed, bias, Trace.off());
                }
            } catch (RuleBroken broken) {
                System.out.println("broken " + seed + " " + broken.rule() + " ("
                        + broken.rule().invariant() + ")");
                return;
            }
        }
        System.out.println("held");
    }
}
