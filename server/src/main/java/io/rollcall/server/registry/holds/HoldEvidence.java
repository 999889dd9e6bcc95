package io.rollcall.server.registry.holds;

import io.rollcall.replication.record.HoldReason;
import java.util.Map;
import java.util.Set;

/**
 * What the records and homes say about an application with held instances. Immutable.
 *
 * @param held as in {@link HeldIds#reasons}
 * @param waited the ids of the held instances whose wait any node has finished
 * @param unconfirmed the ids of the other instances whose home this node does not hear. They do not count as renewing
 */
public record HoldEvidence(Map<String, HoldReason> held, Set<String> waited, Set<String> unconfirmed) {
    public static final HoldEvidence NONE = new HoldEvidence(Map.of(), Set.of(), Set.of());
}
