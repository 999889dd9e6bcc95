package io.rollcall.raft.entry;

import java.util.List;

/**
 * All persistent entries at one moment.
 *
 * @param seq number of changes that led to this state
 * @param sessions in the order of their last batch
 */
public record StoreCopy(long seq, List<PersistentEntry> entries, List<ProposerSession> sessions) {
    public StoreCopy {
        if (seq < 0) {
            throw new IllegalArgumentException("seq " + seq + " is negative");
        }
    }
}
