package io.rollcall.server.platform.memory;

import java.io.IOException;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pieces of the registry at one moment, for a read that may wait for its client. They cost nothing while the registry has
 * them too. Once it has replaced them, only this list keeps them in the heap, so {@link Pins} counts them, and revokes the
 * list if they take too much. A reader must therefore keep its pieces nowhere else. Thread-safe.
 */
public final class PinnedList<T> extends AbstractList<T> implements RandomAccess {

    private final Pins pins;
    private final long number;
    private final Measure<T> measure;
    private final int size;

    private volatile @Nullable List<T> pieces;

    /** Finds the objects of a piece that the registry no longer has. */
    @FunctionalInterface
    public interface Measure<T> {
        void addReplaced(T piece, Tally tally);
    }

    /** Adds up the heap of objects. An object that several lists share counts once. */
    @FunctionalInterface
    public interface Tally {
        void add(Object replaced, long bytes);
    }

    /** One reader's use of a list. */
    @FunctionalInterface
    public interface Pin {
        /** Must be called once. */
        void close();
    }

    /** Code that sends the pieces to a client. */
    @FunctionalInterface
    public interface Sending {
        void run() throws IOException;
    }

    PinnedList(Pins pins, long number, List<T> pieces, Measure<T> measure) {
        this.pins = pins;
        this.number = number;
        this.pieces = pieces;
        this.size = pieces.size();
        this.measure = measure;
    }

    /** Makes the budget count this list until the pin is closed. A reader calls this before it waits. */
    public Pin pin() {
        return pins.add(this);
    }

    public void whilePinned(Sending sending) throws IOException {
        Pin pin = pin();
        try {
            sending.run();
        } finally {
            pin.close();
        }
    }

    /** Returns a piece, or throws {@link NoRoomException} if the list is revoked. */
    @Override
    public T get(int index) {
        List<T> kept = pieces;
        if (kept == null) {
            throw new NoRoomException("the registry has replaced too much of this response while it was sent");
        }
        return kept.get(index);
    }

    @Override
    public int size() {
        return size;
    }

    public boolean isRevoked() {
        return pieces == null;
    }

    /** Rises with each new list. */
    long number() {
        return number;
    }

    void addReplaced(Predicate<Object> isUnseen, Tally tally) {
        List<T> kept = pieces;
        if (kept != null) {
            kept.stream().filter(isUnseen).forEach(piece -> measure.addReplaced(piece, tally));
        }
    }

    void revoke() {
        pieces = null;
    }
}
