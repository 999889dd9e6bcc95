package io.rollcall.raft.history;

import org.jspecify.annotations.Nullable;

/**
 * One operation of a client on one key. All values written to a key differ.
 *
 * @param invoked time of the request
 * @param returned time of the answer; {@link Long#MAX_VALUE} if there was none, or if it left the outcome unknown
 * @param value the value written, or the result of a read; null if the key had no value
 * @param expected the value that a swap expected
 */
public record Operation(
        long invoked,
        long returned,
        Kind kind,
        @Nullable String value,
        @Nullable String expected,
        Outcome outcome) {
    public enum Kind {
        READ,
        WRITE,
        /** Writes the value if the key has the expected one. */
        SWAP,
        /** Removes any value. */
        CANCEL
    }

    /** The outcome as the client knows it. */
    public enum Outcome {
        DONE,
        /** A swap found another value than expected, or a cancel found none. */
        NOT_DONE,
        /** The operation may have taken effect, or may do so later. */
        UNKNOWN
    }

    public static Operation read(long invoked, long returned, @Nullable String value) {
        return new Operation(invoked, returned, Kind.READ, value, null, Outcome.DONE);
    }

    public static Operation write(long invoked, long returned, String value) {
        return new Operation(invoked, returned, Kind.WRITE, value, null, Outcome.DONE);
    }

    public static Operation lostWrite(long invoked, String value) {
        return new Operation(invoked, Long.MAX_VALUE, Kind.WRITE, value, null, Outcome.UNKNOWN);
    }
}
