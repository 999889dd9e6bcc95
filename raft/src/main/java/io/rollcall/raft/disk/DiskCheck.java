package io.rollcall.raft.disk;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Does the disk work that a running member needs once a second. The engine's own writes cannot be timed, so this class
 * times a test write whenever one of them may be stuck. An idle member with a leader writes nothing. Belongs to one
 * thread.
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
     * Blocks while the disk hangs.
     *
     * @param leader null if none is known, as while the engine writes a new term or a vote
     * @param unwritten the first log index that waits for the disk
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
