package io.rollcall.raft.disk;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The once-a-second disk check of a running member. It calls {@link AppliedMark#settle}, and detects a hanging disk.
 * The engine's own writes cannot be timed, so this class times a test write whenever the engine may be stuck in a
 * write. An idle member with a leader writes nothing. Belongs to one thread.
 */
public final class DiskCheck {
    private final DiskWatch disk;
    private final AppliedMark mark;
    private OptionalLong unwrittenBefore = OptionalLong.empty();

    public DiskCheck(DiskWatch disk, AppliedMark mark) {
        this.disk = disk;
        this.mark = mark;
    }

    /**
     * Runs one check. Blocks while the disk hangs.
     *
     * @param leader null if none is known, as while the engine writes a new term or a vote
     * @param unwritten the index of the first log entry that is not on disk yet; empty if all are
     */
    public void run(@Nullable String leader, OptionalLong unwritten) {
        boolean mayHang = leader == null || (unwritten.isPresent() && unwritten.equals(unwrittenBefore));
        unwrittenBefore = unwritten;
        disk.timed(mark::settle);
        if (mayHang) {
            disk.timed(mark::probeDisk);
        }
    }
}
