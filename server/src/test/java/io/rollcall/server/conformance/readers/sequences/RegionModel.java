package io.rollcall.server.conformance.readers.sequences;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The ranking of docs/regions.md, for one service in one of two regions. It shares no code with the product. */
final class RegionModel {
    enum State {
        LIVING,
        DRAINED,
        HELD,
        /** Dead, but in the last list of a restarted node. */
        REMEMBERED
    }

    /** By IP address. */
    final Map<String, State> own = new TreeMap<>();

    /** The nodes that can read the other region. */
    final Set<String> linked = new TreeSet<>();

    final boolean joins;

    boolean isDown;

    /** Whether the nodes have ended their wait, so that held instances get no calls. */
    boolean isSkipping;

    /** The addresses that were UP in the other region at the last reading. */
    private Set<String> copy = Set.of();

    private boolean isCurrent = true;

    RegionModel(boolean joins) {
        this.joins = joins;
    }

    /** A region that borrows the service hides its own instances, and does not pass the borrowed ones on. */
    void read(RegionModel other) {
        isCurrent = !linked.isEmpty() && !other.isDown;
        if (isCurrent && !isDown) {
            copy = other.borrows() ? Set.of() : other.ownCallable();
        }
    }

    /** Whether some instances are held, and at least as many renew. */
    boolean canSkip() {
        return !with(State.HELD).isEmpty()
                && with(State.LIVING).size()
                        >= with(State.HELD, State.REMEMBERED).size();
    }

    Set<String> callable() {
        Set<String> callable = borrows() ? new TreeSet<>() : ownCallable();
        callable.addAll(listsCopies() ? offered() : Set.of());
        return callable;
    }

    private Set<String> ownCallable() {
        return isSkipping ? with(State.LIVING, State.REMEMBERED) : with(State.LIVING, State.REMEMBERED, State.HELD);
    }

    boolean listsCopies() {
        return joins || borrows();
    }

    boolean borrows() {
        return with(State.LIVING, State.REMEMBERED).isEmpty()
                && !offered().isEmpty()
                && (isCurrent || with(State.HELD).isEmpty());
    }

    private Set<String> offered() {
        Set<String> offered = new TreeSet<>(copy);
        offered.removeAll(with(State.DRAINED));
        return offered;
    }

    Set<String> with(State... states) {
        Set<String> found = new TreeSet<>(own.keySet());
        found.removeIf(address -> !List.of(states).contains(own.get(address)));
        return found;
    }
}
