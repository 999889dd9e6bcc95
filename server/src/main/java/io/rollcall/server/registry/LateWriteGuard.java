package io.rollcall.server.registry;

import io.rollcall.replication.replica.LateWrites;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a write that names its caller's registration, if the instance has a later registration, or may have one that
 * this node lacks. A needless refusal costs one round trip: a caller that still waits repeats its write without the
 * timestamp. Thread-safe.
 */
public final class LateWriteGuard {
    private final LongAdder outdated = new LongAdder();
    private final LongAdder unverified = new LongAdder();
    private volatile BooleanSupplier isBehind = () -> false;

    LateWriteGuard() {}

    /** Sets the condition under which this node may lack registrations that its peers have. */
    public void refuseWhile(BooleanSupplier condition) {
        isBehind = condition;
    }

    @Nullable
    Outcome refusalIfBehind(Caller caller) {
        return caller.registration().isPresent() && isBehind.getAsBoolean()
                ? refuse(
                        unverified,
                        "this node was paused, is starting or is cut off, so it may lack a later registration")
                : null;
    }

    @Nullable
    Outcome refusalIfOutdated(Caller caller, @Nullable LiveInstance stored) {
        return caller.registration().isPresent()
                        && LateWrites.isLate(stored, caller.registration().getAsLong())
                ? refuse(outdated, "the instance has a later registration than the one that this write names")
                : null;
    }

    private static Outcome refuse(LongAdder count, String why) {
        count.increment();
        return new Outcome.Refused(
                Outcome.Reason.PRECONDITION_FAILED,
                why + "; if you still want the write, repeat it without the header Rollcall-Registration");
    }

    /** The number of refusals because of a later registration. */
    public long outdated() {
        return outdated.sum();
    }

    /** The number of refusals while this node may have been behind. */
    public long unverified() {
        return unverified.sum();
    }
}
