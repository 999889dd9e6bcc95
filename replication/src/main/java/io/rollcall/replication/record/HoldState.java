package io.rollcall.replication.record;

import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a live record that says whether its instance seems dead. It belongs to the record's {@link Version}, so a
 * registration, a takeover or a removal ends it. Release 8 drops it.
 *
 * <p>Its <i>owner</i> is the home, or a later run of that node. Only the owner raises the number, and so overrules what
 * other nodes have concluded.
 *
 * @param reason the owner's finding; null if it has none
 * @param origin the write that created the version; null if that is the record's own dot. A node that has merged it, and
 *     lacks the instance, has removed the instance
 */
public record HoldState(
        long number,
        @Nullable HoldReason reason,
        Port port,
        Conclusion conclusion,
        @Nullable Dot origin) {
    public static final HoldState NONE = new HoldState(0, null, Port.UNKNOWN, Conclusion.NONE, null);

    static final Comparator<HoldState> ORDER =
            Comparator.comparingLong(HoldState::number).thenComparing(HoldState::conclusion);

    /** What the owner knows about the instance's port. Nodes exchange and save these names. */
    public enum Port {
        UNKNOWN,

        /** The home may connect to it, and it has accepted. Other nodes may probe it if the home is gone. */
        COVERED,

        /** The instance is remembered, and its port has accepted the last connect since the restart. */
        OPEN_AFTER_RESTART;

        /** Reads a name of a later release as {@link #UNKNOWN}. */
        public static Port named(String name) {
            return Stream.of(values())
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    /** What any node has concluded about a held instance. A later constant wins. Nodes exchange and save these names. */
    public enum Conclusion {
        NONE,

        /** It is remembered, its stay is over, and it gets calls because it may still run. */
        MAY_RUN,

        /** See {@link HoldReason#NOT_RETURNED}. */
        NOT_RETURNED,

        /** The wait before its skip is over. */
        WAITED;

        /** Reads a name of a later release as {@link #NONE}. */
        public static Conclusion named(String name) {
            return Stream.of(values())
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElse(NONE);
        }
    }

    /** Whether no node has found or concluded that the instance seems dead. */
    public boolean isClear() {
        return reason == null && conclusion == Conclusion.NONE;
    }

    public boolean saysTheSameAs(HoldState other) {
        return reason == other.reason && port == other.port && conclusion == other.conclusion;
    }

    /** Returns the owner's next state. */
    public HoldState next(@Nullable HoldReason found, Port seen, Conclusion kept) {
        return new HoldState(number + 1, found, seen, kept, origin);
    }

    public HoldState with(Conclusion concluded) {
        return new HoldState(number, reason, port, concluded, origin);
    }

    /** Returns the state for a write that is its own origin, such as an operator's change. It may name another port. */
    public HoldState carriedOver() {
        return equals(NONE)
                ? NONE
                : new HoldState(number, reason, port == Port.COVERED ? Port.UNKNOWN : port, conclusion, null);
    }
}
