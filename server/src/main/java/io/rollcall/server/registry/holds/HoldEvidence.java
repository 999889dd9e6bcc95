package io.rollcall.server.registry.holds;

import java.util.Set;

/**
 * This node's knowledge of the leases of an application with held instances. Immutable.
 *
 * @param held ids, as in {@link HeldIds#all}
 * @param uncertain the ids of the instances of which this node cannot tell whether they renew. They are not skipped, and
 *     do not count as renewing
 */
public record HoldEvidence(Set<String> held, Set<String> uncertain) {
    public static final HoldEvidence NONE = new HoldEvidence(Set.of(), Set.of());
}
