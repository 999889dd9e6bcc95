package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data that waits in the heap for clients to read it, within one share of the budget. An array that several clients
 * read counts once, with its whole size, until the last of them has read it. Thread-safe.
 *
 * <p>Writers ask for room before they begin large data. Small data is always written. If it exceeds the capacity, the
 * clients that have read nothing for the longest time are disconnected.
 */
public final class UnreadData {
    private static final Logger log = LoggerFactory.getLogger(UnreadData.class);

    /** Time without progress until a client must give way. At 50 KB/s, a client seems to pause for 8 s. */
    static final long CHANCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Time without progress until a client is disconnected in any case. Grizzly's idle timeout waits for it to read. */
    static final long ABANDONED_NANOS = TimeUnit.MINUTES.toNanos(6);

    /** Grizzly's and this class's objects for one queued write. */
    static final int CLAIM_BYTES = 512;

    /** The same for each further array of a write or of an answer. */
    private static final int PART_BYTES = 100;

    private final HeapBudget budget;
    private final Share share;
    private final LongSupplier nanos;
    private final Consumer<NIOConnection> disconnect;

    /** In the order of their last progress. */
    private final Map<NIOConnection, Reader> readers = new LinkedHashMap<>();

    /** The number of claims on each piece of data. */
    private final IdentityHashMap<Object, Integer> claims = new IdentityHashMap<>();

    /** The number of pieces of each size. */
    private final TreeMap<Long, Integer> sizes = new TreeMap<>();

    /**
     * @param bytes the size with all parts
     * @param parts arrays that other pieces may share; empty if the data is one object
     */
    private record Piece(Object data, long bytes, List<byte[]> parts) {

        Piece(byte[] array) {
            this(array, array.length, List.of());
        }

        long ownBytes() {
            return parts.isEmpty() ? bytes : (long) PART_BYTES * parts.size();
        }
    }

    private static final class Reader {
        final Set<Claim> claims = new HashSet<>();
        long progressNanos;

        Reader(long nowNanos) {
            progressNanos = nowNanos;
        }
    }

    /** @param disconnect closes a connection later, on another thread */
    UnreadData(HeapBudget budget, Share share, LongSupplier nanos, Consumer<NIOConnection> disconnect) {
        this.budget = budget;
        this.share = share;
        this.nanos = nanos;
        this.disconnect = disconnect;
    }

    /** Data that one connection keeps in the heap. */
    public final class Claim {
        private final NIOConnection connection;
        private final List<Piece> pieces;

        private Claim(NIOConnection connection, List<Piece> pieces) {
            this.connection = connection;
            this.pieces = pieces;
        }

        private long ownBytes() {
            return CLAIM_BYTES + (long) PART_BYTES * Math.max(0, pieces.size() - 1);
        }

        /** Notes that the client has read something. A new request is not progress. */
        void progress() {
            synchronized (UnreadData.this) {
                Reader reader = readers.remove(connection);
                if (reader != null) {
                    reader.progressNanos = nanos.getAsLong();
                    readers.put(connection, reader);
                }
            }
        }

        /** Idempotent. */
        public void release() {
            synchronized (UnreadData.this) {
                Reader reader = readers.get(connection);
                if (reader != null && reader.claims.remove(this)) {
                    uncount(this);
                    if (reader.claims.isEmpty()) {
                        readers.remove(connection);
                    }
                }
            }
        }
    }

    /** Counts an object until the claim is released or the connection closes. Its size must be the same in all claims. */
    public Claim claim(NIOConnection connection, Object data, long bytes) {
        return count(new Claim(connection, List.of(new Piece(data, bytes, List.of()))));
    }

    /** The same for an answer in pieces. Only the first claim of a list visits its arrays. */
    public Claim claimPieces(NIOConnection connection, List<byte[]> pieces, long length) {
        return count(new Claim(connection, List.of(new Piece(pieces, length, pieces))));
    }

    Claim claim(NIOConnection connection, List<byte[]> arrays) {
        List<Piece> pieces = new ArrayList<>(arrays.size());
        arrays.forEach(array -> pieces.add(new Piece(array)));
        return count(new Claim(connection, pieces));
    }

    private synchronized Claim count(Claim claim) {
        if (!claim.connection.isOpen()) {
            return claim;
        }
        while (hasStalledFor(ABANDONED_NANOS)) {
            disconnectSlowest();
        }
        readers.computeIfAbsent(claim.connection, first -> new Reader(nanos.getAsLong()))
                .claims
                .add(claim);
        budget.take(share, claim.ownBytes());
        claim.pieces.forEach(this::add);
        // The largest piece may exceed the capacity. Otherwise a very large answer could never be sent.
        while (!sizes.isEmpty() && budget.room(share) + sizes.lastKey() < 0) {
            makeRoom();
        }
        return claim;
    }

    private void add(Piece piece) {
        if (claims.merge(piece.data, 1, Integer::sum) == 1) {
            sizes.merge(piece.bytes, 1, Integer::sum);
            budget.take(share, piece.ownBytes());
            piece.parts.forEach(part -> add(new Piece(part)));
        }
    }

    private void uncount(Claim claim) {
        budget.giveBack(share, claim.ownBytes());
        claim.pieces.forEach(this::remove);
    }

    private void remove(Piece piece) {
        if (claims.computeIfPresent(piece.data, (data, count) -> count == 1 ? null : count - 1) == null) {
            sizes.computeIfPresent(piece.bytes, (size, count) -> count == 1 ? null : count - 1);
            budget.giveBack(share, piece.ownBytes());
            piece.parts.forEach(part -> remove(new Piece(part)));
        }
    }

    /** Releases all claims of a connection. */
    synchronized void forget(NIOConnection connection) {
        Reader reader = readers.remove(connection);
        if (reader != null) {
            reader.claims.forEach(this::uncount);
        }
    }

    /**
     * Whether a writer may begin large data. If not, clients that have read nothing for 10 s are disconnected first. The
     * last quarter of the capacity is for small data.
     *
     * @param data needs no room if another client reads it already; null if it is not rendered yet
     */
    public boolean hasRoomFor(byte @Nullable [] data) {
        return hasRoomFor(data, data == null ? 0 : data.length);
    }

    /** The same for any object that {@link #claim} or {@link #claimPieces} counts with this size. */
    public synchronized boolean hasRoomFor(@Nullable Object data, long bytes) {
        while (!fits(data, bytes) && hasStalledFor(CHANCE_NANOS)) {
            makeRoom();
        }
        return fits(data, bytes);
    }

    private boolean fits(@Nullable Object data, long bytes) {
        long shared = data != null && claims.containsKey(data) ? bytes : 0;
        return budget.used(share) - shared < budget.capacity(share) / 4 * 3;
    }

    /** Whether a writer may render more than its client has read, without causing the refusal of others. */
    boolean hasRoomToWriteAhead() {
        return budget.used(share) < budget.capacity(share) / 2;
    }

    /** Counts a refusal, and returns the message for the caller. */
    public String refuse() {
        return budget.refuse(share);
    }

    private boolean hasStalledFor(long stalledNanos) {
        return !readers.isEmpty()
                && nanos.getAsLong() - readers.values().iterator().next().progressNanos >= stalledNanos;
    }

    private void makeRoom() {
        log.warn("disconnected a client that does not read: {}", budget.refuse(share));
        disconnectSlowest();
    }

    private void disconnectSlowest() {
        NIOConnection connection = readers.keySet().iterator().next();
        forget(connection);
        disconnect.accept(connection);
    }
}
