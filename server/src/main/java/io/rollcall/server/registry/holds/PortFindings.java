package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import java.util.Map;
import java.util.Set;

/**
 * The results of this node's crash detection. Immutable.
 *
 * @param held the instances of this home, or of its earlier process, that seem dead, whether or not their lease has expired
 * @param accepting the remembered instances whose port has accepted the last connect
 */
public record PortFindings(Map<InstanceKey, HoldReason> held, Set<InstanceKey> accepting) {
    public static final PortFindings NONE = new PortFindings(Map.of(), Set.of());
}
