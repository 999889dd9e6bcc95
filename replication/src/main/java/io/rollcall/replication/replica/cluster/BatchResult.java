package io.rollcall.replication.replica.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Vector;
import java.util.List;

/**
 * The result of a received batch.
 *
 * @param unknownContents instances whose content the sender must send in full; if there are any, nothing was merged
 * @param gap whether writes of the sender's own were lost
 * @param lacking writes of other nodes that the sender has and this node lacks; they may still arrive
 */
public record BatchResult(List<InstanceKey> unknownContents, boolean gap, Vector lacking) {
    public BatchResult {
        unknownContents = List.copyOf(unknownContents);
    }
}
