package io.rollcall.server.registry.holds;

import java.util.Map;
import java.util.Set;

/**
 * This node's knowledge of the leases of an application with held instances. Immutable.
 *
 * @param held as in {@link HeldIds#reasons}
 * @param uncertain the ids of the instances of which this node cannot tell whether they renew. They are not skipped, and
 *     do not count as renewing
 */
public record HoldEvidence(Map<String, HoldReason> held, Set<String> uncertain) {
    public static final HoldEvidence NONE = new HoldEvidence(Map.of(), Set.of());
}
