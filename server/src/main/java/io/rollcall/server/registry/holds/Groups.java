package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Sha256;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the instances of one application into groups. A <i>group</i> is the UP instances with the same virtual addresses
 * and metadata {@code version}, because only those can take each other's calls. An update decodes only the instances that
 * have changed. Guarded by {@link SkippingViews}.
 */
final class Groups {
    private static final String VERSION = "version";

    /** The instances that are not held, counted by group. A group with 0 has no entry. */
    private final Map<Long, Integer> living = new HashMap<>();

    /** The part of {@link #living} that is known to renew. */
    private final Map<Long, Integer> renewing = new HashMap<>();

    private final Map<String, Held> held = new HashMap<>();
    private @Nullable ApplicationView application;
    private HoldEvidence evidence = HoldEvidence.NONE;

    /** A held instance in any status. */
    record Held(long group, boolean isUp, HoldReason reason, Duration lease) {}

    /** By id. The next update changes this map. */
    Map<String, Held> held() {
        return held;
    }

    int living(long group) {
        return living.getOrDefault(group, 0);
    }

    int renewing(long group) {
        return renewing.getOrDefault(group, 0);
    }

    boolean update(@Nullable ApplicationView now) {
        return update(now, evidence);
    }

    /** Returns whether anything has changed. */
    boolean update(@Nullable ApplicationView now, HoldEvidence nowKnown) {
        if (Objects.equals(now, application) && nowKnown.equals(evidence)) {
            return false;
        }
        Set<String> changed = IdSets.differing(evidence.unconfirmed(), nowKnown.unconfirmed());
        IdSets.differing(evidence.held().entrySet(), nowKnown.held().entrySet())
                .forEach(each -> changed.add(each.getKey()));
        changed.addAll(ApplicationChange.ids(application, now));
        for (String id : changed) {
            if (held.remove(id) == null) {
                count(id, -1);
            }
        }
        application = now;
        evidence = nowKnown;
        changed.forEach(id -> count(id, 1));
        return true;
    }

    /** @param sign 1 to add an instance, -1 to take out one that is not held */
    private void count(String id, int sign) {
        LiveInstance instance = application == null ? null : application.get(id);
        if (instance == null) {
            return;
        }
        long group = group(instance.encoded());
        boolean isUp = instance.status() == InstanceStatus.UP;
        HoldReason reason = evidence.held().get(id);
        if (reason != null && instance.kind().expires()) {
            held.put(id, new Held(group, isUp, reason, instance.lease().duration()));
        } else if (isUp) {
            add(living, group, sign);
            if (!evidence.unconfirmed().contains(id) && !instance.isRemembered()) {
                add(renewing, group, sign);
            }
        }
    }

    private static void add(Map<Long, Integer> counts, long group, int sign) {
        counts.merge(group, sign, (sum, more) -> sum + more == 0 ? null : sum + more);
    }

    /** Returns a hash, because clients choose the length of these texts. Look-ups ignore the case of virtual addresses. */
    private static long group(EncodedInstance statement) {
        boolean mayHaveVersion =
                new String(statement.members(), StandardCharsets.ISO_8859_1).contains('"' + VERSION + '"');
        String text = (statement.vips() + "\n" + statement.secureVips() + "\n").toUpperCase(Locale.ROOT)
                + (mayHaveVersion ? statement.instance().metadata().getOrDefault(VERSION, "") : "");
        return ByteBuffer.wrap(Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
