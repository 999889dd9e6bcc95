package io.rollcall.client.model.internal;

import io.rollcall.client.model.InstanceStatus;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number of instances of each status, from which the "apps hash code" of Eureka is made. A server sends that code
 * with each answer. A client compares it with its own after it applied a delta.
 *
 * <p>Immutable.
 */
public final class StatusCounts {
    public static final StatusCounts ZERO = new StatusCounts(new int[InstanceStatus.values().length]);

    /** Statuses in the order of the hash code: by name. */
    private static final List<InstanceStatus> SORTED = Stream.of(InstanceStatus.values())
            .sorted(Comparator.comparing(Enum::name))
            .toList();

    private final int[] counts;

    private StatusCounts(int[] counts) {
        this.counts = counts;
    }

    /** Counts the elements of a stream. */
    public static StatusCounts of(Stream<InstanceStatus> statuses) {
        int[] counts = new int[InstanceStatus.values().length];
        statuses.forEach(status -> counts[slot(status)]++);
        return new StatusCounts(counts);
    }

    /** Returns a copy with {@code change} added to the count of one status; {@code change} may be negative. */
    public StatusCounts plus(InstanceStatus status, int change) {
        int[] next = counts.clone();
        next[slot(status)] += change;
        return new StatusCounts(next);
    }

    /** Returns these counts minus {@code before} plus {@code after}. */
    public StatusCounts replaced(StatusCounts before, StatusCounts after) {
        int[] next = counts.clone();
        for (int i = 0; i < next.length; i++) {
            next[i] += after.counts[i] - before.counts[i];
        }
        return new StatusCounts(next);
    }

    public int of(InstanceStatus status) {
        return counts[slot(status)];
    }

    @SuppressWarnings("EnumOrdinal") // index of a private array
    private static int slot(InstanceStatus status) {
        return status.ordinal();
    }

    public int total() {
        return Arrays.stream(counts).sum();
    }

    /** Returns {@code STATUS_count_} for each status that occurs, sorted by name; empty without instances. */
    public String appsHashCode() {
        StringBuilder hash = new StringBuilder();
        for (InstanceStatus status : SORTED) {
            if (of(status) > 0) {
                hash.append(status).append('_').append(of(status)).append('_');
            }
        }
        return hash.toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StatusCounts that && Arrays.equals(counts, that.counts);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(counts);
    }

    @Override
    public String toString() {
        return appsHashCode();
    }
}
