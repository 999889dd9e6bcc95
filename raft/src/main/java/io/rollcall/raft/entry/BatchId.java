package io.rollcall.raft.entry;

/**
 * Identifies a batch that gets into the log twice, so that it is applied once. That happens when a proposer retries
 * with a leader that knows the first copy only from a snapshot.
 *
 * @param proposer random number of one run of one member's store; 0 for a batch that is never retried
 * @param number counts the proposer's batches from 1. A proposer that sends this number retries no earlier batch
 */
public record BatchId(long proposer, long number) {
    public static final BatchId NONE = new BatchId(0, 0);

    static final int BYTES = 2 * Long.BYTES;

    public BatchId {
        if (proposer == 0 ? number != 0 : number < 1) {
            throw new IllegalArgumentException("batch " + number + " of the proposer " + proposer);
        }
    }
}
