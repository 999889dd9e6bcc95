package io.rollcall.raft.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sessions of the proposers, in the order of their last batch. They are the same on every member, because only the log
 * changes them. Guarded by the lock of the {@link EntryTable}.
 */
final class ProposerSessions {
    /** Maximum number of sessions. Each start of a member makes a new one. */
    static final int MAX = 256;

    private final Map<Long, ProposerSession> byProposer = new LinkedHashMap<>();

    /** Results of a batch that was applied already, or none if its proposer no longer waits for them. */
    Optional<List<ProposeResult>> before(BatchId id) {
        ProposerSession session = byProposer.get(id.proposer());
        if (session == null || id.number() > session.last().number()) {
            return Optional.empty();
        }
        return Optional.of(id.equals(session.last()) ? session.results() : List.of());
    }

    void remember(BatchId id, List<ProposeResult> results) {
        if (id.equals(BatchId.NONE)) {
            return;
        }
        // Removed first, so that the session moves to the end of the order.
        byProposer.remove(id.proposer());
        byProposer.put(id.proposer(), new ProposerSession(id, results));
        if (byProposer.size() > MAX) {
            byProposer.remove(byProposer.keySet().iterator().next());
        }
    }

    List<BatchId> lastBatches() {
        return byProposer.values().stream().map(ProposerSession::last).toList();
    }

    List<ProposerSession> copy() {
        return List.copyOf(byProposer.values());
    }

    void replace(List<ProposerSession> sessions) {
        byProposer.clear();
        sessions.forEach(session -> byProposer.put(session.last().proposer(), session));
    }
}
