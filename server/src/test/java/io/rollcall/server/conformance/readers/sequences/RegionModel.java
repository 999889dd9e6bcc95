package io.rollcall.server.conformance.readers.sequences;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The ranking of docs/internals/remotes.md, for one service in one of two regions. It shares no code with the product.
 */
final class RegionModel {
    enum State {
        LIVING,
        DRAINED,
        HELD,
        /** Held, and skipped even as the last instance: it was killed, or has not returned after a restart. */
        DEAD
    }

    /** By IP address. */
    final Map<String, State> own = new TreeMap<>();

    /** The nodes that can read the other region. */
    final Set<String> linked = new TreeSet<>();

    final boolean joins;

    boolean isDown;

    /** The held instances whose wait for a skip is over. */
    private final Set<String> waited = new TreeSet<>();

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
        waited.retainAll(with(State.HELD));
        if (borrows()) {
            // Otherwise the first instance that returns would bring calls to the dead ones.
            waited.addAll(with(State.HELD));
        }
    }

    /** Ends the waits if at least as many instances renew as are held. Returns whether any has ended. */
    boolean endWaits() {
        return !isDown && with(State.LIVING).size() >= with(State.HELD).size() && waited.addAll(with(State.HELD));
    }

    boolean isSkipped(String address) {
        return own.get(address) == State.DEAD
                || (own.get(address) == State.HELD
                        && waited.contains(address)
                        && !with(State.LIVING).isEmpty());
    }

    Set<String> callable() {
        Set<String> callable = borrows() ? new TreeSet<>() : ownCallable();
        callable.addAll(listsCopies() ? offered() : Set.of());
        return callable;
    }

    private Set<String> ownCallable() {
        Set<String> callable = with(State.LIVING, State.HELD);
        callable.removeIf(this::isSkipped);
        return callable;
    }

    boolean listsCopies() {
        return joins || borrows();
    }

    boolean borrows() {
        return with(State.LIVING).isEmpty()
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
