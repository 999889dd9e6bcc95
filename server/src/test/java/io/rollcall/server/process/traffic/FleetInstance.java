package io.rollcall.server.process.traffic;

import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.Map;

/**
 * An instance of the application FLEET, and the requests of its client.
 *
 * @param lease duration of the lease; the client renews three times in this time
 * @param dirty its lastDirtyTimestamp
 * @param note a value in its metadata
 * @param patience time-out of a renewal, after which the client uses another server
 */
public record FleetInstance(String id, Duration lease, long dirty, String note, Duration patience) {
    private static final long START = 1_772_366_400_000L;

    public static FleetInstance of(String id, Duration lease) {
        return new FleetInstance(id, lease, START, "first", ShowsInstances.PATIENCE);
    }

    /** Returns a later registration of the same instance, with another note. */
    public FleetInstance changed(String to) {
        return new FleetInstance(id, lease, dirty + 1, to, patience);
    }

    /** Returns an instance whose client waits longer for an answer. */
    public FleetInstance patient(Duration longer) {
        return new FleetInstance(id, lease, dirty, note, longer);
    }

    public String path() {
        return "/eureka/apps/FLEET/" + id;
    }

    public String json() {
        long seconds = lease.toSeconds();
        return InstanceBody.up("FLEET", id)
                .with("lastDirtyTimestamp", String.valueOf(dirty))
                .with("leaseInfo", Map.of("renewalIntervalInSecs", seconds / 3, "durationInSecs", seconds))
                .with("metadata", Map.of("note", note))
                .json();
    }

    public int register(ShowsInstances at) {
        return at.status("POST", "/eureka/apps/FLEET", json());
    }

    public int renew(ShowsInstances at) {
        return at.trySend("PUT", path() + "?status=UP&lastDirtyTimestamp=" + dirty, "", patience)
                .status();
    }

    public int cancel(ShowsInstances at) {
        return at.status("DELETE", path(), "");
    }

    public int setStatus(ShowsInstances at, String status) {
        return at.status("PUT", path() + "/status?value=" + status, "");
    }

    public int removeStatus(ShowsInstances at, String fallback) {
        return at.status("DELETE", path() + "/status?value=" + fallback, "");
    }

    public int putMetadata(ShowsInstances at, String key, String value) {
        return at.status("PUT", path() + "/metadata?" + key + "=" + value, "");
    }
}
