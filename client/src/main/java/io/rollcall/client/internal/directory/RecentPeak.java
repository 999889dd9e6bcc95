package io.rollcall.client.internal.directory;

import java.time.Duration;

/** The largest value of a size in the recent past: over at least one window, and at most two. Confined to the loop. */
public final class RecentPeak {
    private final long windowNanos;
    private long sinceNanos;
    private int size;
    /** The largest value since {@link #sinceNanos}, and that of the window before. */
    private int peak;

    private int peakBefore;

    public RecentPeak(Duration window, long nowNanos) {
        this.windowNanos = window.toNanos();
        this.sinceNanos = nowNanos;
    }

    public void note(int next, long nowNanos) {
        advanceWindow(nowNanos);
        size = next;
        peak = Math.max(peak, next);
    }

    public int at(long nowNanos) {
        advanceWindow(nowNanos);
        return Math.max(peak, peakBefore);
    }

    /** Records a new size and discards earlier ones. */
    public void reset(int next) {
        size = next;
        peak = next;
        peakBefore = next;
    }

    private void advanceWindow(long nowNanos) {
        long past = nowNanos - sinceNanos;
        if (past >= windowNanos) {
            peakBefore = past >= 2 * windowNanos ? size : peak;
            peak = size;
            sinceNanos = nowNanos - past % windowNanos;
        }
    }
}
