package io.rollcall.raft.entry;

/** The {@link HeapLimit} has no room for a batch or a snapshot. The table is unchanged. */
public final class HeapTooSmallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HeapTooSmallException(String why) {
        super(why);
    }
}
