package io.rollcall.raft.group;

import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.GroupState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Reconnects to members that do not answer, because the engine cannot tell a dead connection from a slow one.
 * Thread-safe; never blocks.
 */
public final class Reconnector {
    /** Minimum time between two new connections to the same member. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** Longer than the engine's own request timeout. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    /** After this number of checks in a row without a leader, the vote requests may be stuck in dead connections. */
    private static final int CHECKS_WITHOUT_LEADER = 2;

    /** How long a follower may be silent before its connection counts as dead. */
    private final Duration followerSilence;

    /** When each member was last reconnected because of a failed write. Guarded by this. */
    private final Map<RaftPeerId, Long> forWritesAtNanos = new HashMap<>();

    /** When each member was last reconnected by {@link #check}. Guarded by this. */
    private final Map<RaftPeerId, Long> forLogAtNanos = new HashMap<>();

    private int checksWithoutLeader;

    Reconnector(Duration electionTimeout) {
        // An idle follower answers only heartbeats, which are half a timeout apart. In a new term, the engine also
        // reports each follower as silent for two timeouts.
        followerSilence = Collections.max(List.of(SILENCE, electionTimeout.multipliedBy(4)));
    }

    /** Reconnects to a member after a write has failed or got no answer, at most once per {@link #PAUSE}. */
    public void renewForWrites(Engine running, RaftPeerId to, long nowNanos) {
        if (takeTurn(forWritesAtNanos, to, PAUSE, nowNanos)) {
            running.rpc().reconnect(to);
        }
    }

    /** Replaces connections in which votes or log entries seem to be stuck. One thread calls this once a second. */
    void check(Engine running, long nowNanos) {
        GroupState group = running.group();
        boolean hasLeader = group.leaderId().isPresent();
        checksWithoutLeader = group.isOpen() && !hasLeader ? checksWithoutLeader + 1 : 0;
        for (RaftPeerId silent : group.silentFor(followerSilence)) {
            // Closing a connection that works would lose the votes and questions that are on their way.
            boolean seemsDead = hasLeader
                    || (checksWithoutLeader >= CHECKS_WITHOUT_LEADER
                            && running.members().isLate(silent));
            if (seemsDead && takeTurn(forLogAtNanos, silent, SILENCE.dividedBy(2), nowNanos)) {
                running.rpc().reconnect(silent);
            }
        }
    }

    private synchronized boolean takeTurn(
            Map<RaftPeerId, Long> turns, RaftPeerId member, Duration pause, long nowNanos) {
        Long last = turns.get(member);
        boolean isDue = last == null || nowNanos - last >= pause.toNanos();
        if (isDue) {
            turns.put(member, nowNanos);
        }
        return isDue;
    }
}
