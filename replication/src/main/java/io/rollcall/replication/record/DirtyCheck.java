package io.rollcall.replication.record;

import java.util.OptionalLong;

/** Compares the {@code lastDirtyTimestamp} that was sent with the one that is stored, as a Eureka server does. */
public enum DirtyCheck {
    /** Both sides have the same registration. */
    SAME,
    /** The sender has a newer registration. The answer 404 makes it send that registration. */
    NEWER_404,
    /**
     * The sender has an older registration. The answer 409 makes the sender adopt the registration that is stored here.
     */
    OLDER_409;

    public static DirtyCheck of(long sent, long stored) {
        if (sent == stored) {
            return SAME;
        }
        return sent > stored ? NEWER_404 : OLDER_409;
    }

    /** A request without a timestamp conflicts with nothing. */
    public static DirtyCheck of(OptionalLong sent, long stored) {
        return of(sent.orElse(stored), stored);
    }
}
