package io.rollcall.replication.sim;

import io.rollcall.client.settings.Settings;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.replica.state.ReplicaSettings;
import java.time.Duration;

/** The settings of all nodes of a simulated cluster. */
public record SimSettings(ReplicaSettings replica, ReplicatorSettings replicator) {
    /** The settings of production. */
    public static final SimSettings PRODUCTION = new SimSettings(ReplicaSettings.DEFAULT, ReplicatorSettings.DEFAULT);

    static final Duration LONGEST_LEASE = Duration.ofMinutes(2);
    public static final Duration TOMBSTONE_TTL = Bias.NONE.tombstoneTtl();
    public static final Duration ORPHAN_TTL = Bias.NONE.orphanTtl();

    /** How long the instances of a silent host stay listed, in runs with this feature. */
    public static final Duration SILENT_HOME = Duration.ofMinutes(4);

    /** Retention times short enough to expire within a run. */
    public static final SimSettings SHORT_AGES =
            of(Bias.NONE, false, ReplicatorSettings.DEFAULT.partBytes(), Duration.ZERO);

    /** The same, but the instances of a silent home stay listed. */
    public static final SimSettings SILENT_HOMES =
            of(Bias.NONE, false, ReplicatorSettings.DEFAULT.partBytes(), SILENT_HOME);

    public static SimSettings of(Bias bias, boolean selfPreservation, int partBytes, Duration silentHome) {
        ReplicaSettings replica = ReplicaSettings.DEFAULT;
        replica = Settings.with(replica, "longestLease", LONGEST_LEASE);
        replica = Settings.with(replica, "selfPreservation", selfPreservation);
        replica = Settings.with(replica, "tombstoneTtl", bias.tombstoneTtl());
        replica = Settings.with(replica, "orphanTtl", bias.orphanTtl());
        replica = Settings.with(replica, "silentHome", silentHome);
        return new SimSettings(replica, Settings.with(ReplicatorSettings.DEFAULT, "partBytes", partBytes));
    }
}
