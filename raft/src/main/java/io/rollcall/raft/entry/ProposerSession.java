package io.rollcall.raft.entry;

import java.util.List;

/**
 * The last batch of one proposer and its results (the client session of Raft, Ongaro 2014, chapter 6.3). A proposer
 * sends one batch at a time, so it can only wait for the results of its last batch.
 */
public record ProposerSession(BatchId last, List<ProposeResult> results) {
    public ProposerSession {
        results = List.copyOf(results);
    }
}
