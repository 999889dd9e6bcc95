package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.Map;

/**
 * An instance of the application FLEET, and the requests of its client.
 *
 * @param lease duration of the lease; the client renews three times in this time
 * @param dirty its lastDirtyTimestamp
 * @param note a value in its metadata
 */
public record FleetInstance(String id, Duration lease, long dirty, String note) {
    private static final long START = 1_772_366_400_000L;

    public static FleetInstance of(String id, Duration lease) {
        return new FleetInstance(id, lease, START, "first");
    }

    /** Checks that a server registers, renews and lists an ephemeral instance. */
    public static void assertServedAt(ShowsInstances server) {
        FleetInstance instance = of("eph", Duration.ofSeconds(90));
        assertThat(instance.register(server)).isEqualTo(204);
        assertThat(instance.renew(server)).isEqualTo(200);
        assertThat(server.shows("eph")).isTrue();
    }

    /** Returns a later registration of the same instance, with another note. */
    public FleetInstance changed(String to) {
        return new FleetInstance(id, lease, dirty + 1, to);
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

    String renewal() {
        return path() + "?status=UP&lastDirtyTimestamp=" + dirty;
    }

    public int renew(ShowsInstances at) {
        return at.status("PUT", renewal(), "");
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
