package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import java.time.Instant;
import java.util.List;

/**
 * State of self-preservation, for display.
 *
 * @param active whether evictions are held back
 * @param sinceMillis when this began, milliseconds since the epoch; 0 if not active
 * @param reason an explanation for the operator; empty if not active
 * @param held the instances that are kept although their lease has expired. While {@code active} is false, these are
 *     the ones whose renewals may go to a silent node, or that have just come from a stopped one
 * @param silentHomes silent or stopped nodes whose instances stay listed; may be present while {@code active} is false
 */
public record Protection(boolean active, long sinceMillis, String reason, HeldKeys held, List<SilentHome> silentHomes) {
    public static final Protection NONE = new Protection(false, 0, "", HeldKeys.NONE, List.of());

    public Protection {
        silentHomes = List.copyOf(silentHomes);
    }

    public Protection with(HeldKeys allHeld, List<SilentHome> homes) {
        return new Protection(active, sinceMillis, reason, allHeld, homes);
    }

    /** A silent, stopped or remembered home. Its {@code held} instances are hidden at {@code until}. */
    public record SilentHome(String node, Instant since, Instant until, String reason, List<InstanceKey> held) {
        public SilentHome {
            held = List.copyOf(held);
        }
    }
}
