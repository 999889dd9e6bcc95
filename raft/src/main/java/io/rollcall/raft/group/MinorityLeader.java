package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.GroupState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down if no majority answers it. The engine checks that only while no write arrives, so clients
 * that retry would keep the status and the alerts from showing the fault. Belongs to the loop of the
 * {@link EngineSupervisor}.
 */
final class MinorityLeader {
    private static final Logger log = LoggerFactory.getLogger(MinorityLeader.class);

    /** The number of checks in a row, because all followers seem silent just after a pause of this process. */
    private static final int PATIENCE = 5;

    private final Duration silence;
    private final Loop requests;
    private int checksWithoutMajority;

    MinorityLeader(Duration electionTimeout, Loop requests) {
        this.silence = electionTimeout.multipliedBy(2);
        this.requests = requests;
    }

    /** Called once a second. Never blocks. */
    void check(Engine running) {
        checksWithoutMajority = leadsMinority(running.group()) ? checksWithoutMajority + 1 : 0;
        if (checksWithoutMajority == PATIENCE) {
            checksWithoutMajority = 0;
            requests.execute(() -> stepDown(running));
        }
    }

    private boolean leadsMinority(GroupState group) {
        if (!group.leads()) {
            return false;
        }
        List<RaftPeerId> silent = group.silentFor(silence);
        List<RaftPeer> members = group.members();
        return members.stream()
                        .filter(member -> !silent.contains(member.getId()))
                        .count()
                <= members.size() / 2;
    }

    private void stepDown(Engine running) {
        // The majority may have returned while this task waited.
        if (leadsMinority(running.group())) {
            try {
                running.client().stepDown();
            } catch (IOException failed) {
                log.debug("this leader could not step down, and tries again", failed);
            }
        }
    }
}
