package io.rollcall.replication.wire;

import io.rollcall.replication.record.NodeId;
import java.time.Duration;

/**
 * What a last list says about a home, on the disk and between peers.
 *
 * @param beat the home's last known beat. Of two lists, the one with the higher beat knows more about the home
 * @param sinceVouch the age of the home's last vouch, without the time for which the node was down
 * @param sinceAlive since when the home's instances have given no sign of life, including that time
 * @param endedLeases instances with a shorter lease than this were no longer listed
 */
public record RememberedHome(NodeId home, long beat, Duration sinceVouch, Duration sinceAlive, Duration endedLeases) {
    public RememberedHome after(Duration downtime) {
        return new RememberedHome(home, beat, sinceVouch, sinceAlive.plus(downtime), endedLeases);
    }
}
