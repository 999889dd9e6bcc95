package io.rollcall.server.protocol.v1.backup;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * The result of restoring some entries.
 *
 * @param restored number of entries that are as in the backup now
 * @param left entries that stay as they are
 * @param failure why the store does not accept more now; empty if it has answered for all entries
 */
public record RestoreReport(int restored, List<Left> left, Optional<Outcome.Refused> failure) {
    public record Left(InstanceKey key, String why) {}
}
