package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Sha256;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which held instances of one application get no calls.
 *
 * <p>A <i>group</i> is the UP instances with the same virtual addresses and metadata {@code version}, because only those
 * can take each other's calls. An instance is skipped once it has been held, with at least half of its group renewing, for
 * half its lease without a break. The wait is needed because leases end, and clients return, over one renewal interval.
 * Without it, a fault of all clients would double the load on half of them.
 *
 * <p>An update decodes only the instances that have changed. Guarded by {@link SkippingViews}.
 */
final class SkipRule {
    private static final String VERSION = "version";

    /** By group, how many more instances renew than do not. A group with 0 has no entry. */
    private final Map<Long, Integer> surplus = new HashMap<>();

    /** The instances that are UP and certainly held, by id. */
    private final Map<String, Candidate> candidates = new HashMap<>();

    /** The start of the wait for each candidate whose group can do without it, in nanoseconds. */
    private final Map<String, Long> waitingSince = new HashMap<>();

    private @Nullable ApplicationView application;
    private HoldEvidence evidence = HoldEvidence.NONE;
    private Set<String> skipped = Set.of();

    /** Whether the result stays the same until the instances or the evidence change. */
    private boolean isSettled;

    private record Candidate(long group, long waitNanos) {}

    /** The result never changes, so callers may keep it. */
    Set<String> skipped() {
        return skipped;
    }

    long longestWaitNanos(long nanos) {
        return waitingSince.values().stream()
                .mapToLong(since -> nanos - since)
                .max()
                .orElse(0);
    }

    /** Begins and ends waits and skips. */
    void advance(@Nullable ApplicationView now, HoldEvidence nowKnown, long nanos, Duration waited) {
        count(now, nowKnown);
        if (isSettled) {
            return;
        }
        candidates.forEach((id, candidate) -> {
            if (maySkip(id)) {
                waitingSince.putIfAbsent(id, nanos - waited.toNanos());
            }
        });
        Set<String> due = waitingSince.entrySet().stream()
                .filter(each ->
                        nanos - each.getValue() >= Objects.requireNonNull(candidates.get(each.getKey())).waitNanos)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        skipped = due.equals(skipped) ? skipped : due;
        isSettled = skipped.size() == waitingSince.size();
    }

    /** Ends the skips that a changed list no longer allows, so that no reader gets less than half of a group. */
    void recheck(@Nullable ApplicationView now) {
        count(now, evidence);
    }

    private void count(@Nullable ApplicationView now, HoldEvidence nowKnown) {
        if (!Objects.equals(now, application) || !nowKnown.equals(evidence)) {
            Set<String> changed = IdSets.differing(evidence.held(), nowKnown.held());
            changed.addAll(IdSets.differing(evidence.uncertain(), nowKnown.uncertain()));
            changed.addAll(ApplicationChange.ids(application, now));
            changed.forEach(candidates::remove);
            changed.forEach(id -> count(id, -1));
            application = now;
            evidence = nowKnown;
            changed.forEach(id -> count(id, 1));
            if (waitingSince.keySet().removeIf(id -> !maySkip(id))) {
                skipped = skipped.stream().filter(waitingSince::containsKey).collect(Collectors.toSet());
            }
            isSettled = false;
        }
    }

    /** @param sign 1 to add the instance to its group, -1 to take it out */
    private void count(String id, int sign) {
        LiveInstance instance = application == null ? null : application.get(id);
        if (instance == null || instance.status() != InstanceStatus.UP) {
            return;
        }
        long group = group(instance.encoded());
        boolean isCertain = !evidence.uncertain().contains(id);
        boolean isHeld = instance.kind().expires() && evidence.held().contains(id);
        boolean renews = isCertain && !isHeld && !instance.isRemembered();
        surplus.merge(group, renews ? sign : -sign, (sum, more) -> sum + more == 0 ? null : sum + more);
        if (sign > 0 && isCertain && isHeld) {
            candidates.put(id, new Candidate(group, instance.lease().duration().toNanos() / 2));
        }
    }

    private boolean maySkip(String id) {
        Candidate candidate = candidates.get(id);
        return candidate != null && surplus.getOrDefault(candidate.group, 0) >= 0;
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
