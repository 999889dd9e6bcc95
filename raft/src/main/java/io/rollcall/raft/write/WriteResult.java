package io.rollcall.raft.write;

import io.rollcall.raft.entry.ProposeResult;
import java.util.List;

/** The result of writing one entry to the log. */
sealed interface WriteResult {
    /** The entry is committed. This member has {@code applied} it too unless it lags behind the others. */
    record Committed(List<ProposeResult> results, boolean applied) implements WriteResult {}

    /** The entry is not known to be committed. Each command in it gets this answer. */
    record Failed(ProposeResult answer) implements WriteResult {}
}
