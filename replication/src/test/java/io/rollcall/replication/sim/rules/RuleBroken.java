package io.rollcall.replication.sim.rules;

/** Thrown when a run breaks a rule. */
public final class RuleBroken extends AssertionError {
    private static final long serialVersionUID = 1;

    private final Rule rule;

    public RuleBroken(Rule rule, String what) {
        super(rule + " (invariant " + rule.invariant() + "): " + what);
        this.rule = rule;
    }

    public Rule rule() {
        return rule;
    }
}
