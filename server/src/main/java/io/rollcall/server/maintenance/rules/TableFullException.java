package io.rollcall.server.maintenance.rules;

import java.time.Duration;

/** Thrown if a rule does not fit into its table. Nothing has changed, and the message is for the operator. */
public final class TableFullException extends Exception {
    private static final long serialVersionUID = 1L;

    TableFullException(RuleTable table, String owner) {
        super("the rules of the last " + Duration.ofMillis(table.endKeptMillis).toDays()
                + " days fill their memory for " + owner);
    }
}
