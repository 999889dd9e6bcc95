package io.rollcall.server.registry.watch;

import io.rollcall.replication.replica.ReaderPosition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * The position of a watcher: which writes it has seen. Clients send it to any node to resume.
 *
 * <p>The text form is opaque to clients. It has a checksum against damage, but no signature: a forged token affects
 * only the client that sends it.
 *
 * @param filter hash of the filter that the watcher used
 * @param minute creation time in minutes since the epoch, by the clock of the node that made it
 * @param raftAll the watcher has seen all changes of persistent entries up to this log position
 * @param raftMost the highest log position that it may have seen
 * @param content a hash of the instances of a follower; 0 for other watchers, and within a message
 * @param skips a hash of the skipped instances; 0 if there are none, or if the list is derived
 */
public record WatchToken(
        int filter, long minute, ReaderPosition position, long raftAll, long raftMost, long content, long skips) {
    /** Most characters. A token has to fit into a request head of 8 KB with the other headers. */
    static final int LONGEST = 6_000;

    private static final int VERSION = 1;
    /** Also has the {@link #content}. */
    private static final int FOLLOWER_VERSION = 2;

    /** Also has the {@link #content} and the {@link #skips}. Releases up to 6 answer it with a snapshot. */
    private static final int SKIPS_VERSION = 3;

    /** Matches no list, because their hashes have 63 bits. */
    private static final long UNKNOWN_SKIPS = -1;

    /** A token without content, for clusters that are too large for one. Its holder gets a full snapshot. */
    private static final int EMPTY_VERSION = 0;

    private static final int CHECKSUM_BYTES = 4;
    /** All releases reject a token with more writers. */
    private static final int MAX_WRITERS = 256;

    private static final int MAX_VARINT_SHIFT = 56;

    public WatchToken(int filter, long minute, ReaderPosition position, long raftAll, long raftMost) {
        this(filter, minute, position, raftAll, raftMost, 0, 0);
    }

    WatchToken withContent(long digest) {
        return new WatchToken(filter, minute, position, raftAll, raftMost, digest | 1, skips);
    }

    /**
     * Creates the token of a derived list, which is the list of a remote or of a namespace with fallbacks. No write
     * stream describes such a list, so the token stores a hash of the content in place of the Raft positions. The
     * inverted filter hash marks this kind of token, so a node at which the list is not derived sends a snapshot.
     */
    static WatchToken ofContent(int filter, long minute, long digest) {
        ReaderPosition none = new ReaderPosition(0, 0, new TreeMap<>(), new TreeSet<>(), 0);
        return new WatchToken(~filter, minute, none, digest >>> 1, digest >>> 1);
    }

    /**
     * Adds the hash of the whole derived list, which the {@link ChangeLog} needs for a catch-up. The hash goes into the
     * position's field {@code retired}, which derived lists do not use, so earlier releases can still parse the token.
     * The XOR makes that field 0 for a watcher without a filter, whose token thus equals that of earlier releases.
     */
    WatchToken withListHash(long hash) {
        var marked = new ReaderPosition(
                position.node(), position.unnamed(), position.writers(), position.silent(), hash ^ raftAll ^ content);
        return new WatchToken(filter, minute, marked, raftAll, raftMost, content, skips);
    }

    long listHash() {
        return position.retired() ^ raftAll ^ content;
    }

    public String text() {
        SortedMap<Long, ReaderPosition.Reach> writers = position.writers();
        if (writers.size() > MAX_WRITERS || position.silent().size() > MAX_WRITERS) {
            return emptyText();
        }
        ByteBuffer to = ByteBuffer.allocate(
                110 + 28 * writers.size() + 8 * position.silent().size());
        to.put((byte) (skips != 0 ? SKIPS_VERSION : content == 0 ? VERSION : FOLLOWER_VERSION))
                .putLong(position.node())
                .putLong(position.retired());
        putVarints(to, position.unnamed(), filter & 0xffff_ffffL, minute, raftAll, raftMost - raftAll, writers.size());
        writers.forEach((writer, reach) -> putVarints(to.putLong(writer), reach.all(), reach.most() - reach.all()));
        putVarints(to, position.silent().size());
        position.silent().forEach(to::putLong);
        if (skips != 0) {
            to.putLong(content).putLong(skips);
        } else if (content != 0) {
            to.putLong(content);
        }
        String text = withChecksum(to);
        return text.length() > LONGEST ? emptyText() : text;
    }

    private static String emptyText() {
        return withChecksum(ByteBuffer.allocate(1).put((byte) EMPTY_VERSION));
    }

    private static String withChecksum(ByteBuffer content) {
        int length = content.position();
        byte[] bytes = new byte[length + CHECKSUM_BYTES];
        content.flip().get(bytes, 0, length);
        ByteBuffer.wrap(bytes).putInt(length, checksum(bytes, length));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Seven bits a byte, the lowest first; the highest bit says that more follow. */
    private static void putVarints(ByteBuffer to, long... values) {
        for (long value : values) {
            long left = value;
            while (left > 0x7f) {
                to.put((byte) ((left & 0x7f) | 0x80));
                left >>>= 7;
            }
            to.put((byte) left);
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 sum = new CRC32();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /**
     * Decodes a token.
     *
     * @return empty if the token has another version: its holder needs a full snapshot
     * @throws IllegalArgumentException if the text is not a token
     */
    public static Optional<WatchToken> read(String text) {
        if (text.length() > LONGEST) {
            throw new IllegalArgumentException("a token has at most " + LONGEST + " characters");
        }
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException other) {
            throw new IllegalArgumentException("a token has letters, digits, dashes and underscores only", other);
        }
        int length = bytes.length - CHECKSUM_BYTES;
        if (length < 1 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length)) {
            throw new IllegalArgumentException("the token is damaged: its checksum is wrong");
        }
        if (bytes[0] < VERSION || bytes[0] > SKIPS_VERSION) {
            return Optional.empty();
        }
        ByteBuffer content = ByteBuffer.wrap(bytes, 1, length - 1);
        try {
            WatchToken token = read(content, bytes[0]);
            if (!content.hasRemaining()) {
                return Optional.of(token);
            }
        } catch (BufferUnderflowException | ArithmeticException | IllegalArgumentException forged) {
            throw new IllegalArgumentException("the content of the token is invalid", forged);
        }
        throw new IllegalArgumentException("the token is too long for its content");
    }

    private static WatchToken read(ByteBuffer from, int version) {
        long node = from.getLong();
        long retired = from.getLong();
        long unnamed = varint(from);
        int filter = (int) varint(from);
        long minute = varint(from);
        long raftAll = varint(from);
        long raftMost = Math.addExact(raftAll, varint(from));
        TreeMap<Long, ReaderPosition.Reach> writers = new TreeMap<>();
        for (long left = count(from); left > 0; left--) {
            long writer = from.getLong();
            long all = varint(from);
            writers.put(writer, new ReaderPosition.Reach(all, Math.addExact(all, varint(from))));
        }
        TreeSet<Long> silent = new TreeSet<>();
        for (long left = count(from); left > 0; left--) {
            silent.add(from.getLong());
        }
        ReaderPosition position = new ReaderPosition(node, unnamed, writers, silent, retired);
        long content = version == VERSION ? 0 : from.getLong();
        long skips = version == SKIPS_VERSION ? from.getLong() : 0;
        return new WatchToken(filter, minute, position, raftAll, raftMost, content, skips);
    }

    private static long count(ByteBuffer from) {
        long count = varint(from);
        if (count > MAX_WRITERS) {
            throw new IllegalArgumentException(count + " writers; no node names more than " + MAX_WRITERS);
        }
        return count;
    }

    private static long varint(ByteBuffer from) {
        long value = 0;
        for (int shift = 0; shift <= MAX_VARINT_SHIFT; shift += 7) {
            byte next = from.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number has more than 63 bits");
    }

    boolean hasSamePosition(WatchToken other) {
        return content == other.content
                && skips == other.skips
                && raftAll == other.raftAll
                && raftMost == other.raftMost
                && position.equals(other.position);
    }

    /** Whether both tokens are of followers that have the same instances. */
    boolean hasSameContent(WatchToken other) {
        return content != 0 && content == other.content && filter == other.filter;
    }

    /** Whether this token contains writes that the other one lacks. */
    boolean isAheadOf(WatchToken other) {
        return raftMost > other.raftMost
                || position.writers().entrySet().stream()
                        .anyMatch(writer -> writer.getValue().most()
                                > other.position.of(writer.getKey()).most());
    }

    /** The token of a watcher that received only some of the changes between this token and {@code next}. */
    WatchToken onTheWayTo(WatchToken next) {
        return new WatchToken(
                filter,
                minute,
                position.onTheWayTo(next.position),
                raftAll,
                Math.max(raftMost, next.raftMost),
                0,
                skips == next.skips ? skips : UNKNOWN_SKIPS);
    }
}
