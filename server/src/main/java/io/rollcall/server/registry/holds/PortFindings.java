package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceKey;
import java.util.Map;
import java.util.Set;

/**
 * What this node has learned from the connections and ports of instances. Immutable.
 *
 * @param held the instances of this home that seem dead, whether or not their lease has expired
 * @param accepting the remembered instances whose port has accepted a connect
 */
public record PortFindings(Map<InstanceKey, HoldReason> held, Set<InstanceKey> accepting) {
    public static final PortFindings NONE = new PortFindings(Map.of(), Set.of());
}
