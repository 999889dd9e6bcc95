package io.rollcall.server.cli.migration;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds properties of instances that may cause trouble in a migration. */
final class InstanceWarnings {
    /** Shorter leases expire at the first short interruption. */
    private static final int SHORT_LEASE_SECONDS = 10;

    /** Default of {@code lease.longest}. */
    private static final int LONGEST_LEASE_SECONDS = 86_400;

    /** Synchronised clocks differ by less. */
    private static final long AHEAD_MILLIS = 1_000;

    /** Default of {@code clock.max-skew}. */
    private static final long BELIEVED_MILLIS = 300_000;

    private final Instant now;
    private final Map<String, InstanceKey> byId = new HashMap<>();
    private final Map<InstanceKey, InstanceKey> bySmallKey = new HashMap<>();
    private final Set<InstanceKey> seen = new HashSet<>();

    /** The instance is imported all the same. */
    record Warning(InstanceKey key, String what) {}

    private InstanceWarnings(Instant now) {
        this.now = now;
    }

    static List<Warning> of(List<RegisteredInstance> instances, Instant now) {
        InstanceWarnings warnings = new InstanceWarnings(now);
        return instances.stream()
                .flatMap(each -> warnings.about(each).stream().map(what -> new Warning(each.key(), what)))
                .toList();
    }

    private List<String> about(RegisteredInstance shown) {
        List<String> found = new ArrayList<>();
        collisions(shown.key(), found);
        Stream.of(shown.instance().hostName(), shown.instance().ipAddr())
                .filter(InstanceWarnings::isLoopback)
                .findFirst()
                .ifPresent(host -> found.add("it is reached at " + Excerpt.of(host)
                        + ", which is each caller's own machine: callers elsewhere cannot reach it"));
        if (!Listing.isPersistent(shown)) {
            lease(shown, found);
        } else if (shown.instance().status() == InstanceStatus.DOWN) {
            found.add("it is a persistent entry that is down, and stays so until it is registered again");
        }
        timestamps(shown, found);
        return found;
    }

    private void collisions(InstanceKey key, List<String> found) {
        if (!seen.add(key)) {
            found.add("it is listed twice; the copy that its client changed last counts");
            return;
        }
        InstanceKey elsewhere = byId.putIfAbsent(key.id(), key);
        if (elsewhere != null) {
            found.add("application " + Excerpt.of(elsewhere.app())
                    + " has the same id: a Eureka server shares an override between the two, Rollcall does not");
        }
        InstanceKey small = new InstanceKey(key.app(), key.id().toLowerCase(Locale.ROOT));
        InstanceKey alike = bySmallKey.putIfAbsent(small, key);
        if (alike != null) {
            found.add("its id differs only in upper and lower case from " + Excerpt.of(alike.id())
                    + ": are they one instance that was configured twice?");
        }
    }

    private static boolean isLoopback(String host) {
        return host.toLowerCase(Locale.ROOT).matches("localhost(\\..*)?|::1|0:0:0:0:0:0:0:1|127(\\.\\d{1,3}){3}");
    }

    private void lease(RegisteredInstance shown, List<String> found) {
        int duration = shown.instance().lease().durationSeconds();
        int interval = shown.instance().lease().renewalSeconds();
        if (duration < SHORT_LEASE_SECONDS) {
            found.add("its lease is " + duration + " s: one hiccup of its client or of the network ends it");
        }
        if (duration > LONGEST_LEASE_SECONDS) {
            found.add("its lease of " + duration + " s is longer than lease.longest allows (24h)");
        }
        if (duration < interval) {
            found.add("it sends a heartbeat each " + interval + " s and its lease is " + duration
                    + " s: a Eureka server doubles that, Rollcall does so with lease.eureka-double only");
        }
        long renewedAt = shown.registration().renewedAt();
        long silent = (now.toEpochMilli() - renewedAt) / 1_000;
        if (renewedAt > 0 && silent > duration) {
            found.add("its lease is " + duration + " s, but it has sent no heartbeat for " + silent
                    + " s: is it alive? The registry keeps it, for self-preservation perhaps");
        }
    }

    private void timestamps(RegisteredInstance shown, List<String> found) {
        long ahead = shown.instance().lastDirtyTimestamp() - now.toEpochMilli();
        if (ahead > AHEAD_MILLIS) {
            found.add("its lastDirtyTimestamp is " + ahead / 1_000 + " s ahead of this machine's clock: "
                    + (ahead > BELIEVED_MILLIS
                            ? "a Eureka server lets it win for ever, Rollcall counts it as now beyond clock.max-skew"
                            : "compare the clocks"));
        }
        if (shown.registration().coordinating()) {
            found.add("it is the registry itself, which goes when that goes");
        }
    }
}
