package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;

/**
 * One metadata entry that an operator has set for an instance. The weight is the entry {@code rollcall.weight}.
 *
 * @param setAtMillis by the writing node's clock, or greater; of two values with one name, the later counts
 * @param lingers whether it outlasts its instance by a minute, as what is set at a Nacos server does
 */
public record OperatorValue(String name, String text, String author, long setAtMillis, boolean lingers) {

    /** Readers never see this value. It says that the override of the status lingers, unless that was set later. */
    static final String LINGERING_STATUS = "rollcall.lingering-status";

    /** A {@link #removal} with this name ends all earlier values, except those that linger. */
    public static final String ALL = "rollcall.all";

    /** A value that is written only as a tombstone. It ends the earlier values of its name, also those that arrive later. */
    public static OperatorValue removal(String name, long atMillis) {
        return new OperatorValue(name, "", "", atMillis, false);
    }

    /** Whether a value can have this name. The other names that begin with {@code rollcall.} are marks of the registry. */
    public static boolean isName(String name) {
        return !name.startsWith("rollcall.")
                || name.equals(Destination.OPERATOR_WEIGHT)
                || name.equals(LINGERING_STATUS);
    }

    public OperatorValue at(long otherMillis) {
        return new OperatorValue(name, text, author, otherMillis, lingers);
    }

    public boolean isShown() {
        return !name.equals(LINGERING_STATUS);
    }
}
