package io.rollcall.server.maintenance.rules;

import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Duration;

/** The two tables of rules. Each has its own file and its own question between peers, as release 8 expects. */
public enum RuleTable {
    /** The rules that name only a host. */
    HOSTS(30),
    /** All other rules, and a second row with the {@link Baseline} of each host rule. That row covers no instance. */
    MAINTENANCE(7);

    /** How long nodes keep an ended rule, so that a peer that missed the end cannot bring the rule back. */
    final long endKeptMillis;

    RuleTable(int endKeptDays) {
        endKeptMillis = Duration.ofDays(endKeptDays).toMillis();
    }

    /** The table whose row decides whether a rule applies. */
    static RuleTable of(RuleTarget target) {
        return target.isWholeHost() ? HOSTS : MAINTENANCE;
    }
}
