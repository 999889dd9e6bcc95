package io.rollcall.replication.peer;

import io.rollcall.replication.record.RegistryRecord;

/**
 * An own write in the outbox of a peer.
 *
 * @param sameContent see {@code OwnWrite}
 * @param acceptedAt when this node accepted it, or an older write of its key that it replaced, in the loop's nanoseconds
 */
record OutboxWrite(RegistryRecord record, boolean sameContent, long acceptedAt) {}
