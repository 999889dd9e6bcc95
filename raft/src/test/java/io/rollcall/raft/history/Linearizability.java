package io.rollcall.raft.history;

import io.rollcall.raft.history.Operation.Kind;
import io.rollcall.raft.history.Operation.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for one order of a key's operations that explains all results and respects real time: an operation that
 * ended before another began comes first. This is the algorithm of Wing and Gong with a memory of visited states. An
 * operation with an unknown outcome may take effect at any time after it began, or never.
 */
public final class Linearizability {
    private static final int MOST_PLACES = 1_000_000;

    private Linearizability() {}

    /** A state of the search: the operations that are already ordered, and the value after them. */
    private record Place(BitSet done, @Nullable String stored) {}

    /**
     * The places that the search has reached. A place adds nothing if an earlier one differs only by having used fewer
     * operations of unknown outcome, because these may still take effect from there.
     */
    private static final class Visited {
        private final BitSet unknown;
        private final Map<Place, List<BitSet>> byKnown = new HashMap<>();
        private int size;

        Visited(BitSet unknown) {
            this.unknown = unknown;
        }

        boolean add(Place place) {
            BitSet known = (BitSet) place.done().clone();
            known.andNot(unknown);
            BitSet unused = (BitSet) unknown.clone();
            unused.andNot(place.done());
            List<BitSet> earlier =
                    byKnown.computeIfAbsent(new Place(known, place.stored()), first -> new ArrayList<>());
            if (earlier.stream().anyMatch(done -> !done.intersects(unused))) {
                return false;
            }
            earlier.add(place.done());
            size++;
            return true;
        }
    }

    /** Whether such an order exists. */
    public static boolean holds(List<Operation> history) {
        List<Operation> operations = new ArrayList<>(history);
        operations.sort(Comparator.comparingLong(Operation::invoked));
        BitSet unknown = new BitSet();
        IntStream.range(0, operations.size())
                .filter(i -> operations.get(i).outcome() == Outcome.UNKNOWN)
                .forEach(unknown::set);
        Visited seen = new Visited(unknown);
        Deque<Place> open = new ArrayDeque<>();
        open.push(new Place(new BitSet(operations.size()), null));
        while (!open.isEmpty()) {
            Place place = open.pop();
            if (!seen.add(place)) {
                continue;
            }
            if (seen.size > MOST_PLACES) {
                throw new IllegalStateException("undecided after " + MOST_PLACES + " places");
            }
            if (allKnownAreDone(operations, place.done())) {
                return true;
            }
            nextPlaces(operations, place).forEach(open::push);
        }
        return false;
    }

    private static boolean allKnownAreDone(List<Operation> operations, BitSet done) {
        return remaining(operations.size(), done)
                .allMatch(i -> operations.get(i).outcome() == Outcome.UNKNOWN);
    }

    /** Indexes below {@code end} of the operations that are not ordered yet. */
    private static IntStream remaining(int end, BitSet done) {
        return IntStream.iterate(done.nextClearBit(0), i -> i < end, i -> done.nextClearBit(i + 1));
    }

    private static List<Place> nextPlaces(List<Operation> operations, Place place) {
        long firstReturn = Long.MAX_VALUE;
        for (int i = place.done().nextClearBit(0);
                i < operations.size() && operations.get(i).invoked() <= firstReturn;
                i = place.done().nextClearBit(i + 1)) {
            firstReturn = Math.min(firstReturn, operations.get(i).returned());
        }
        List<Place> next = new ArrayList<>();
        for (int i = place.done().nextClearBit(0);
                i < operations.size() && operations.get(i).invoked() <= firstReturn;
                i = place.done().nextClearBit(i + 1)) {
            Operation operation = operations.get(i);
            if (isPossible(operation, place.stored()) && isWorthwhile(operations, place, i)) {
                BitSet done = (BitSet) place.done().clone();
                done.set(i);
                Place then = new Place(done, after(operation, place.stored()));
                if (operation.outcome() != Outcome.UNKNOWN && Objects.equals(then.stored(), place.stored())) {
                    // A read or failed operation that fits here changes nothing, so trying it later cannot help.
                    return List.of(then);
                }
                // The last one is tried first, so an unknown outcome is used only where no other order works.
                next.add(operation.outcome() == Outcome.UNKNOWN ? 0 : next.size(), then);
            }
        }
        return Collections.unmodifiableList(next);
    }

    /**
     * Whether to try an operation with an unknown outcome at this place. All written values differ. A value that no
     * remaining operation sees is useful only if replacing the current value makes another operation possible. Any such
     * value will do, so only the first one is tried, and likewise only the first of several cancels. Without this rule,
     * each unknown outcome doubles the search.
     */
    private static boolean isWorthwhile(List<Operation> operations, Place place, int index) {
        Operation unknown = operations.get(index);
        if (unknown.outcome() != Outcome.UNKNOWN) {
            return true;
        }
        @Nullable String then = after(unknown, place.stored());
        if (Objects.equals(then, place.stored())) {
            return false;
        }
        boolean explains = false;
        for (int i = place.done().nextClearBit(0);
                i < operations.size();
                i = place.done().nextClearBit(i + 1)) {
            Operation other = operations.get(i);
            if (i == index) {
                continue;
            }
            if (then == null) {
                if (i < index && other.kind() == Kind.CANCEL && other.outcome() == Outcome.UNKNOWN) {
                    return false;
                }
            } else if (sees(other, then)) {
                return true;
            } else {
                explains |= makesPossible(other, place.stored(), then);
            }
        }
        return then == null || (explains && isFirstUnseen(operations, place, index));
    }

    /** Whether the operation's result is impossible with the value {@code stored}, but possible with {@code then}. */
    private static boolean makesPossible(Operation operation, @Nullable String stored, String then) {
        return operation.outcome() != Outcome.UNKNOWN && !isPossible(operation, stored) && isPossible(operation, then);
    }

    private static boolean isFirstUnseen(List<Operation> operations, Place place, int index) {
        Operation unknown = operations.get(index);
        return remaining(index, place.done())
                .mapToObj(operations::get)
                .filter(earlier -> earlier.kind() == unknown.kind() && earlier.outcome() == Outcome.UNKNOWN)
                .filter(earlier -> Objects.equals(earlier.expected(), unknown.expected()))
                .allMatch(earlier -> isSeen(operations, place, String.valueOf(earlier.value())));
    }

    private static boolean isSeen(List<Operation> operations, Place place, String value) {
        return remaining(operations.size(), place.done()).anyMatch(i -> sees(operations.get(i), value));
    }

    private static boolean sees(Operation operation, String value) {
        return switch (operation.kind()) {
            case READ -> value.equals(operation.value());
            case SWAP -> value.equals(operation.expected()) && operation.outcome() != Outcome.NOT_DONE;
            default -> false;
        };
    }

    private static boolean isPossible(Operation operation, @Nullable String stored) {
        if (operation.outcome() == Outcome.UNKNOWN) {
            return true;
        }
        boolean done = operation.outcome() == Outcome.DONE;
        return switch (operation.kind()) {
            case READ -> Objects.equals(stored, operation.value());
            case WRITE -> done;
            case SWAP -> Objects.equals(stored, operation.expected()) == done;
            case CANCEL -> (stored != null) == done;
        };
    }

    private static @Nullable String after(Operation operation, @Nullable String stored) {
        if (operation.outcome() == Outcome.NOT_DONE || operation.kind() == Kind.READ) {
            return stored;
        }
        return switch (operation.kind()) {
            case SWAP -> Objects.equals(stored, operation.expected()) ? operation.value() : stored;
            case CANCEL -> null;
            default -> operation.value();
        };
    }
}
