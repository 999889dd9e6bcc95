package io.rollcall.replication.replica.restart;

import io.rollcall.replication.replica.state.SavedInstance;
import org.jspecify.annotations.Nullable;

/**
 * What the last list keeps of one key.
 *
 * @param instance null unless the key has a live record of an instance
 * @param isListed whether callers got that instance. Only such instances count for a reader that ignores the records
 */
public record SavedKey(KeyRecords records, @Nullable SavedInstance instance, boolean isListed) {}
