package io.rollcall.client.internal.balancing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one service that this application could not connect to. A balancer leaves them out for 10 s, or
 * until they answer or their entry changes, because the registry notices a crash later. The registry is not notified,
 * because the connection of this application may be broken instead. Thread-safe.
 *
 * <p>A connect timeout delays its call. So only one trial call goes to such an instance afterwards, and each trial
 * that times out doubles the period. A period above 10 s applies only while other instances answer.
 *
 * @param <T> an entry of the service's list
 */
public final class AvoidedInstances<T> {
    public static final int MOST_ADDRESSES = 1_000;

    private static final long FIRST_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long LONGEST_PERIOD_NANOS = Duration.ofSeconds(160).toNanos();
    private static final long TIMEOUT_MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** The retries of a refused call follow within this time, and must not meet the same instances again. */
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanos;
    private final Function<T, Address> addresses;
    private final ConcurrentMap<Address, Refusal> refusals = new ConcurrentHashMap<>();
    private volatile boolean othersAnswer = true;

    /** Identifies a called instance, because a gateway wraps the listed object. */
    public record Address(String host, int port) {}

    /** How suitable an instance is for the next call, from best to worst. */
    public enum Rank {
        USABLE,
        AVOIDED,
        JUST_FAILED
    }

    private enum State {
        REFUSED,
        TIMED_OUT,
        ON_TRIAL
    }

    /** @param entries those of the list with the refused address; a restart with a new id leaves several */
    private record Refusal(List<?> entries, State state, long atNanos, long periodNanos) {}

    public AvoidedInstances(LongSupplier nanos, Function<T, Address> addresses) {
        this.nanos = nanos;
        this.addresses = addresses;
    }

    /** A trial restarts the period only once, because Spring never reports the end of a cancelled call. */
    public void started(T called) {
        refusals.computeIfPresent(
                addresses.apply(called),
                (address, last) -> last.state == State.TIMED_OUT && isOver(last)
                        ? new Refusal(last.entries, State.ON_TRIAL, nanos.getAsLong(), last.periodNanos)
                        : last);
    }

    public void answered(T called) {
        othersAnswer = true;
        refusals.remove(addresses.apply(called));
    }

    /** Avoids the instance if the call could not connect. {@code listed} are all instances of the service. */
    public void failed(T called, Throwable failure, List<T> listed) {
        if (FailedCall.isUnconnected(failure)) {
            avoid(called, listed, FailedCall.isConnectTimeout(failure) ? State.TIMED_OUT : State.REFUSED);
        } else {
            othersAnswer = false;
        }
    }

    /** Avoids the instance as if it had refused a connection. */
    public void avoid(T called, List<T> listed) {
        avoid(called, listed, State.REFUSED);
    }

    private void avoid(T called, List<T> listed, State state) {
        Address address = addresses.apply(called);
        List<T> entries = listed.stream()
                .filter(entry -> addresses.apply(entry).equals(address))
                .toList();
        forgetOld();
        if (refusals.size() < MOST_ADDRESSES || refusals.containsKey(address)) {
            refusals.compute(
                    address,
                    (same, last) -> new Refusal(
                            entries,
                            state,
                            nanos.getAsLong(),
                            state == State.TIMED_OUT ? periodAfterTimeout(last, entries) : FIRST_PERIOD_NANOS));
        }
    }

    /** Only a trial doubles the period, so concurrent calls count as one timeout. */
    private static long periodAfterTimeout(@Nullable Refusal last, List<?> entries) {
        if (last == null || !last.entries.equals(entries)) {
            return FIRST_PERIOD_NANOS;
        }
        return last.state == State.ON_TRIAL ? Math.min(2 * last.periodNanos, LONGEST_PERIOD_NANOS) : last.periodNanos;
    }

    private boolean isOver(Refusal refusal) {
        return nanos.getAsLong() - refusal.atNanos >= (othersAnswer ? refusal.periodNanos : FIRST_PERIOD_NANOS);
    }

    private void forgetOld() {
        refusals.values()
                .removeIf(refusal -> refusal.state == State.REFUSED
                        ? isOver(refusal)
                        : nanos.getAsLong() - refusal.atNanos >= TIMEOUT_MEMORY_NANOS);
    }

    /** Forgets old failures, and returns whether some are left. Allocates nothing if there were none. */
    public boolean hasFailures() {
        if (refusals.isEmpty()) {
            return false;
        }
        forgetOld();
        return !refusals.isEmpty();
    }

    public Rank rank(T instance) {
        Refusal refusal = refusals.get(addresses.apply(instance));
        if (refusal == null || isOver(refusal) || !refusal.entries.contains(instance)) {
            return Rank.USABLE;
        }
        return nanos.getAsLong() - refusal.atNanos < RETRY_NANOS ? Rank.JUST_FAILED : Rank.AVOIDED;
    }

    /** Returns the instances that have the best rank among the given ones, so the result is empty only if they are. */
    public static <T> List<T> best(List<T> all, Function<T, Rank> ranks) {
        List<T> best = new ArrayList<>();
        Rank bestRank = Rank.JUST_FAILED;
        for (T instance : all) {
            Rank rank = ranks.apply(instance);
            if (rank.compareTo(bestRank) < 0) {
                bestRank = rank;
                best.clear();
            }
            if (rank == bestRank) {
                best.add(instance);
            }
        }
        return best;
    }
}
