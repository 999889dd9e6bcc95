package io.rollcall.replication.record;

/** Whether two registrations of an instance come from one process. See {@link InstanceRecord#process}. */
public enum ProcessMatch {
    SAME,
    OTHER,
    /** At least one registration does not name its process, so the caller must judge by timestamps. */
    UNKNOWN;

    /** The process of a registration that names none. */
    public static final long NO_PROCESS = 0;

    public static ProcessMatch of(long one, long other) {
        if (one == NO_PROCESS || other == NO_PROCESS) {
            return UNKNOWN;
        }
        return one == other ? SAME : OTHER;
    }

    /** Whether the process is another one, or {@code guess} if that is unknown. */
    public boolean isOtherOr(boolean guess) {
        return this == UNKNOWN ? guess : this == OTHER;
    }
}
