package io.rollcall.server.registry.watch;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.watch.receipts.Confirmation;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A client that watches: its position, and the frames that its connection has not accepted yet. Confined to the loop of
 * {@link WatchHub}, except for the final fields.
 */
public final class Watcher {
    final WatchRequest request;
    final WatcherConnection connection;
    final Confirmation confirmation;
    /** Until when it waits for this node to receive the writes that its token names, by the loop's clock. */
    final long replicationDeadline;
    /** Replaced by the group that all watchers with this filter and format share. */
    WatcherGroup group;

    /** Ends a long poll. */
    Loop.Timer timer = () -> {};

    /** What the watcher has received once all written data arrives; null before its first snapshot. */
    private @Nullable WatchToken position;

    /** Frames that are not written yet, and the position after them; null if there are none. */
    private @Nullable Frames<?> frames;

    private @Nullable WatchToken positionAfterFrames;

    /** The index of the next frame to begin. */
    private int nextFrame;

    /** The frame that is partly written, and the number of its written bytes. */
    private byte @Nullable [] frame;

    private int written;

    /** Removes the waiting message and frame from the heap budget; null if they are not counted. */
    private @Nullable Runnable release;

    /** When the first change was made that this watcher has not received, by the hub's clock; empty if there is none. */
    private OptionalLong changedAt = OptionalLong.empty();

    /** The standing that the node last sent to this watcher. */
    Standing knownStanding = Standing.CURRENT;

    List<String> knownUnconfirmed = List.of();

    private long messages;
    private boolean joining = true;
    private boolean missedRound;
    private volatile boolean gone;

    Watcher(WatchRequest request, WatcherConnection connection, Confirmation confirmation, long replicationDeadline) {
        this.request = request;
        this.connection = connection;
        this.confirmation = confirmation;
        this.replicationDeadline = replicationDeadline;
        this.group = new WatcherGroup(request.filter(), request.isPoll() ? WatchFormat.DOCUMENT : WatchFormat.EVENTS);
        this.position = request.since();
    }

    @Nullable
    WatchToken position() {
        return position;
    }

    /** Sets the position without a message; null requests a full snapshot. */
    void moveTo(@Nullable WatchToken token) {
        position = token;
    }

    /** Whether its position is still that of its request. */
    @SuppressWarnings("ReferenceEquality") // a message replaces the token, also by an equal one
    boolean isNew() {
        return position == request.since();
    }

    /** The number of messages that were written completely. */
    long messages() {
        return messages;
    }

    boolean isCurrent() {
        return frames == null && !missedRound && !joining && !gone;
    }

    boolean isWriting() {
        return frames != null;
    }

    boolean isWithinFrame() {
        return frame != null;
    }

    boolean hasMissedRound() {
        return missedRound;
    }

    /** Thread-safe. */
    boolean isGone() {
        return gone;
    }

    /** The next round computes what it missed. */
    void join() {
        joining = true;
        missedRound = false;
    }

    void joined() {
        joining = false;
    }

    void missRound() {
        missedRound = !joining;
    }

    /** Notes that a message or a later catch-up must send a change. */
    void owe(long changed) {
        changedAt = changedAt.isPresent() ? changedAt : OptionalLong.of(changed);
    }

    /** Returns when the first change was made that the watcher has now received, and forgets it. */
    OptionalLong delivered() {
        OptionalLong delivered = changedAt;
        changedAt = OptionalLong.empty();
        return delivered;
    }

    void leave() {
        gone = true;
        frames = null;
        frame = null;
        release();
        timer.cancel();
        confirmation.cancel();
    }

    void send(Frames<?> message, WatchToken next) {
        frames = message;
        positionAfterFrames = next;
        nextFrame = 0;
    }

    enum Progress {
        DONE,
        /** The connection accepts no more data. */
        BLOCKED,
        /** The heap budget has no room for the next frame. */
        NO_ROOM
    }

    /** Writes frames until none is left, or until it must wait. */
    Progress write() {
        while (frames != null && (frame != null || frames.has(nextFrame))) {
            if (!connection.canWrite()) {
                pause(frames);
                return Progress.BLOCKED;
            }
            if (frame == null) {
                byte[] next = frames.frame(nextFrame);
                if (!connection.hasRoomFor(next)) {
                    pause(frames);
                    return Progress.NO_ROOM;
                }
                frame = next;
                written = 0;
                nextFrame++;
            }
            writePiece(frame);
        }
        if (frames != null) {
            frames = null;
            position = positionAfterFrames;
            messages++;
        }
        return Progress.DONE;
    }

    private void writePiece(byte[] whole) {
        release();
        int length = Math.min(connection.pieceBytes(), whole.length - written);
        connection.write(length == whole.length ? whole : Arrays.copyOfRange(whole, written, written + length));
        written += length;
        frame = written == whole.length ? null : whole;
    }

    private void pause(Frames<?> message) {
        if (nextFrame == 0 && position != null && !request.isPoll()) {
            // Drop the message: once it can write, the watcher catches up from its position.
            frames = null;
            missedRound = true;
        } else if (release == null) {
            Runnable pieces = connection.keep(message, message.heapBytes());
            PinnedList.Pin pin = message.pin();
            Runnable begun = frame == null ? () -> {} : connection.keep(frame, frame.length);
            release = () -> {
                pieces.run();
                pin.close();
                begun.run();
            };
        }
    }

    private void release() {
        if (release != null) {
            release.run();
            release = null;
        }
    }
}
