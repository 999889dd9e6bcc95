package io.rollcall.replication.replica.request;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports registrations whose new address is ignored because their lastDirtyTimestamp is older than the one stored.
 * The usual cause is a machine whose clock is behind: callers go on using the old address, and only this log line says
 * why.
 */
public final class IgnoredAddresses {
    private static final Logger log = LoggerFactory.getLogger(IgnoredAddresses.class);

    /** Limits the memory for logged registrations; when it is full, an instance may be logged again. */
    private static final int MOST_REMEMBERED = 1_000;

    /** The last logged timestamp of each instance, so that repeated registrations are logged once. */
    private final Map<InstanceKey, Long> logged = new HashMap<>();

    private final ReplicaState state;

    public IgnoredAddresses(ReplicaState state) {
        this.state = state;
    }

    /** Counts and logs an ignored registration if it has another address than the registration that is stored. */
    void ignored(InstanceKey key, Instance older, Instance stored) {
        String olderAddress = address(older);
        String storedAddress = address(stored);
        if (olderAddress.equals(storedAddress)) {
            return;
        }
        state.count(ReplicationCounter.ADDRESS_IGNORED, key);
        if (logged.size() == MOST_REMEMBERED) {
            logged.clear();
        }
        Long before = logged.put(key, older.lastDirtyTimestamp());
        if (before == null || before != older.lastDirtyTimestamp()) {
            log.warn(
                    "{} registered at {} but stays listed at {}, because its lastDirtyTimestamp is {} s older than the one"
                            + " stored: the clock of its machine is probably that far behind. Set that clock. To take the"
                            + " new address now, cancel the instance (DELETE); it then registers again by itself",
                    key,
                    olderAddress,
                    storedAddress,
                    (stored.lastDirtyTimestamp() - older.lastDirtyTimestamp()) / 1_000.0);
        }
    }

    private static String address(Instance instance) {
        String address = instance.hostName() + " (" + instance.ipAddr() + "), port "
                + instance.port().number();
        return instance.securePort().enabled()
                ? address + " and " + instance.securePort().number()
                : address;
    }
}
