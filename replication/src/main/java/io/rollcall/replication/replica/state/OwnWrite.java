package io.rollcall.replication.replica.state;

import io.rollcall.replication.record.RegistryRecord;

/** An own write. {@code sameContent}: it replaced a live record with the same content, which other nodes have. */
public record OwnWrite(RegistryRecord record, boolean sameContent) {}
