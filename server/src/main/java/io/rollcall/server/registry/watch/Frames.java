package io.rollcall.server.registry.watch;

import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.format.JsonBytes;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A message in frames of bounded size, at least one, shared by several watchers. A frame is rendered when a watcher
 * reaches it, and again if the JVM reclaimed it: slow readers must not keep a whole snapshot in memory. Confined to the
 * hub's loop.
 *
 * @param <T> a piece that is rendered as a whole
 */
final class Frames<T> {
    /** A frame ends after the piece with which it reaches this size. */
    private static final int FRAME_BYTES = 262_144;

    /** The object of a piece, and the reference to it. */
    private static final int PIECE_BYTES = 32;

    private final List<T> pieces;
    private final BiConsumer<T, JsonBytes> rendering;
    private final Framing framing;
    private final int overviewBytes;
    private final List<SoftReference<byte[]>> frames = new ArrayList<>();
    /** Index of the first piece of each rendered frame, and of the frame after them. */
    private final List<Integer> starts = new ArrayList<>(List.of(0));

    /** Adds head and tail to the rendered pieces of a frame. */
    @FunctionalInterface
    interface Framing {
        byte[] frame(byte[] pieces, boolean first, boolean last);
    }

    /**
     * @param pieces a {@link PinnedList} if they contain instances
     * @param rendering appends a piece, always with the same output except for a few digits
     */
    Frames(List<T> pieces, BiConsumer<T, JsonBytes> rendering, Framing framing) {
        this(pieces, rendering, framing, 0);
    }

    private Frames(List<T> pieces, BiConsumer<T, JsonBytes> rendering, Framing framing, int overviewBytes) {
        this.overviewBytes = overviewBytes;
        this.pieces = pieces;
        this.rendering = rendering;
        this.framing = framing;
    }

    /** The same message, which begins with an overview unless that is null. */
    Frames<T> after(byte @Nullable [] overview, WatchFormat format) {
        if (overview == null) {
            return this;
        }
        Framing extended = (rendered, first, last) -> {
            byte[] frame = framing.frame(rendered, first, last);
            return first ? format.withOverview(overview, frame) : frame;
        };
        return new Frames<>(pieces, rendering, extended, overview.length);
    }

    boolean areEmpty() {
        return pieces.isEmpty();
    }

    /** A message of one frame that is rendered already. */
    static Frames<?> of(byte[] frame) {
        return new Frames<>(List.of(), (piece, to) -> {}, (pieces, first, last) -> frame);
    }

    /** The heap that the message keeps without its frames. */
    long heapBytes() {
        return (long) PIECE_BYTES * pieces.size() + overviewBytes;
    }

    /** Makes the budget count the replaced instances of this message, which it may revoke. */
    PinnedList.Pin pin() {
        return pieces instanceof PinnedList<T> list ? list.pin() : () -> {};
    }

    boolean isRevoked() {
        return pieces instanceof PinnedList<T> list && list.isRevoked();
    }

    /** Whether a frame exists. All frames before it must have been requested. */
    boolean has(int index) {
        return index == 0 || index < frames.size() || starts.get(frames.size()) < pieces.size();
    }

    /** Throws {@link NoRoomException} if the frame must be rendered and the message is revoked. */
    byte[] frame(int index) {
        boolean known = index < frames.size();
        byte[] kept = known ? frames.get(index).get() : null;
        if (kept != null) {
            return kept;
        }
        JsonBytes body = new JsonBytes(8_192);
        int next = starts.get(index);
        // A frame that is rendered again ends at the same piece, whatever its size: the next frame starts there.
        int end = known ? starts.get(index + 1) : pieces.size();
        while (next < end && (known || body.length() < FRAME_BYTES)) {
            rendering.accept(pieces.get(next), body);
            next++;
        }
        byte[] frame = framing.frame(body.toArray(), index == 0, next == pieces.size());
        if (known) {
            frames.set(index, new SoftReference<>(frame));
        } else {
            frames.add(new SoftReference<>(frame));
            starts.add(next);
        }
        return frame;
    }
}
