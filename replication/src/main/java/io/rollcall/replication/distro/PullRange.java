package io.rollcall.replication.distro;

import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.wire.Cursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buckets whose parts a pull requests one after the other. Belongs to the loop of its {@link Puller}. */
final class PullRange {
    private static final Cursor FIRST = new Cursor(0, null);
    private static final Cursor END = new Cursor(Bucket.COUNT, null);

    /** Where the next part begins; null before the first part of the whole pull. */
    private @Nullable Cursor after;
    /** The first bucket after this range. The last part may reach beyond it. */
    private final int end;

    private boolean requested;

    private PullRange(@Nullable Cursor after, int end) {
        this.after = after;
        this.end = end;
    }

    static PullRange all() {
        return new PullRange(null, Bucket.COUNT);
    }

    @Nullable
    Cursor after() {
        return after;
    }

    Cursor position() {
        return after == null ? FIRST : after;
    }

    /** Counts the next part as requested. Returns false if it already was. */
    boolean request() {
        boolean isNew = !requested;
        requested = true;
        return isNew;
    }

    boolean isRequested() {
        return requested;
    }

    void failed() {
        requested = false;
    }

    /** Moves to the end of a part; null is the end of all buckets. Returns false if the part does not advance. */
    boolean advance(@Nullable Cursor next) {
        if (next != null && !next.isAfter(position())) {
            return false;
        }
        requested = false;
        after = next == null ? END : next;
        return true;
    }

    /** Number of buckets that are not complete. */
    int left() {
        return Math.max(end - position().bucket(), 0);
    }

    /** Divides what is left into up to {@code count} ranges of about the same size. */
    List<PullRange> divided(int count) {
        List<PullRange> ranges = new ArrayList<>();
        Cursor from = position();
        for (int i = 1; i <= count; i++) {
            int until = end - left() * (count - i) / count;
            if (until > from.bucket()) {
                ranges.add(new PullRange(from, until));
                from = new Cursor(until, null);
            }
        }
        return ranges;
    }
}
