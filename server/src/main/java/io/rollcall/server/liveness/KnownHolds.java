package io.rollcall.server.liveness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Json;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.HoldReason;
import io.rollcall.server.registry.holds.SkipWait;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The holds and skips of the whole cluster, as one node passes them to a starting node or saves them for its own next
 * start. The text is JSON, so later releases may only add fields.
 *
 * @param isSaved whether the holds come from a file, and not from a running node
 * @param changedAtMillis the wall time of the last change of any hold, which tells the newest of several files
 * @param fileMillis that time in the newest file whose content these holds include. The later changes of a running node
 *     say nothing about remembered instances, which it may not even know
 */
record KnownHolds(boolean isSaved, long changedAtMillis, long fileMillis, Map<InstanceKey, Hold> holds) {
    static final KnownHolds NONE = new KnownHolds(true, 0, 0, Map.of());
    static final TextCodec<KnownHolds> CODEC =
            TextCodec.of(KnownHolds::text, text -> HeldReport.decode(text, KnownHolds::parse));

    /** A peer answers with the holds of all homes, because the asking node may itself have held some before its restart. */
    static final PeerQuestion<PeerQuestion.None, KnownHolds> QUESTION =
            PeerQuestion.withoutParameters("held-anywhere", CODEC);

    /** Enough for about 25,000 instances, and less than a message may have even if each character is escaped. */
    private static final int MAX_CHARACTERS = 2_500_000;

    private static final int CHARACTERS_WITHOUT_NAMES = 50;
    private static final int NO_WAIT = -1;

    /** @param registration the instance's lastDirtyTimestamp */
    record Hold(HoldReason reason, @Nullable SkipWait skipWait, long registration) {
        private static final Comparator<Hold> BY_WAIT =
                Comparator.comparing(Hold::hasWaited).thenComparingLong(Hold::waitedSeconds);
        private static final Comparator<Hold> BY_REASON =
                Comparator.comparing((Hold hold) -> hold.reason.isConclusive()).thenComparing(BY_WAIT);

        boolean isSkipped() {
            return reason.isConclusive() || hasWaited();
        }

        /** A conclusive reason does not replace a wait, because a successful connect can withdraw the reason. */
        private Hold mergedWith(Hold other) {
            Hold stronger = BY_REASON.compare(this, other) >= 0 ? this : other;
            Hold longer = BY_WAIT.compare(this, other) >= 0 ? this : other;
            return new Hold(stronger.reason, longer.skipWait, stronger.registration);
        }

        private boolean hasWaited() {
            return skipWait != null && skipWait.isOver();
        }

        private long waitedSeconds() {
            return skipWait == null ? NO_WAIT : skipWait.elapsed().toSeconds();
        }
    }

    /** Collects what a running node knows. If that is too much, some instances are left out. */
    static KnownHolds of(RegistryCore core, long changedAtMillis, long fileMillis) {
        Map<InstanceKey, Hold> holds = new LinkedHashMap<>();
        long characters = 0;
        for (var application : core.reader().holds().byApplication().entrySet()) {
            for (var held : application.getValue().reasons().entrySet()) {
                InstanceKey key = new InstanceKey(application.getKey().text(), held.getKey());
                LiveInstance instance = core.registry().registered(key);
                characters +=
                        CHARACTERS_WITHOUT_NAMES + key.app().length() + key.id().length();
                if (instance != null && characters <= MAX_CHARACTERS) {
                    holds.put(
                            key,
                            new Hold(
                                    held.getValue(),
                                    core.reader().waitOf(key),
                                    instance.encoded().lastDirtyTimestamp()));
                }
            }
        }
        return new KnownHolds(false, changedAtMillis, fileMillis, holds);
    }

    KnownHolds saved() {
        return new KnownHolds(true, changedAtMillis, changedAtMillis, holds);
    }

    KnownHolds only(BiPredicate<InstanceKey, Hold> isWanted) {
        Map<InstanceKey, Hold> wanted = new LinkedHashMap<>(holds);
        wanted.entrySet().removeIf(each -> !isWanted.test(each.getKey(), each.getValue()));
        return new KnownHolds(isSaved, changedAtMillis, fileMillis, wanted);
    }

    /** Returns the sources that a node can trust: the running nodes, and the newest file unless they include one as new. */
    static List<KnownHolds> current(List<KnownHolds> all) {
        Optional<KnownHolds> newest = all.stream()
                .max(Comparator.comparingLong(KnownHolds::fileMillis).thenComparing(each -> !each.isSaved));
        return Stream.concat(all.stream().filter(each -> !each.isSaved), newest.filter(KnownHolds::isSaved).stream())
                .toList();
    }

    /** Returns the reason and the wait of an instance that are nearest to a skip. */
    static Optional<Hold> find(List<KnownHolds> sources, LiveInstance instance) {
        return sources.stream()
                .flatMap(source -> source.find(instance).stream())
                .reduce(Hold::mergedWith);
    }

    /** A file says nothing about an instance that has renewed or registered since. */
    private Optional<Hold> find(LiveInstance instance) {
        return Optional.ofNullable(holds.get(instance.key()))
                .filter(hold -> !isSaved
                        || (instance.isRemembered()
                                && hold.registration == instance.encoded().lastDirtyTimestamp()));
    }

    private static KnownHolds parse(JsonNode json) {
        boolean isSaved = json.has("saved");
        List<InstanceKey> keys = HeldReport.readKeys(json.path(isSaved ? "saved" : "held"));
        Map<InstanceKey, Hold> holds = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            JsonNode detail = json.path("details").path(i);
            int seconds = detail.path(1).asInt(NO_WAIT);
            SkipWait wait = seconds < 0
                    ? null
                    : new SkipWait(Duration.ofSeconds(seconds), detail.path(2).asBoolean());
            holds.put(
                    keys.get(i),
                    new Hold(
                            HoldReason.named(detail.path(0).asText()),
                            wait,
                            detail.path(3).asLong()));
        }
        long changedAt = json.path("changedAt").asLong();
        return new KnownHolds(isSaved, changedAt, json.path("fileAt").asLong(changedAt), holds);
    }

    private String text() {
        return new String(
                Json.write(json -> {
                    json.writeStartObject();
                    HeldReport.writeKeys(json, isSaved ? "saved" : "held", holds.keySet());
                    json.writeNumberField("changedAt", changedAtMillis);
                    if (!isSaved) {
                        json.writeNumberField("fileAt", fileMillis);
                    }
                    json.writeArrayFieldStart("details");
                    for (Hold hold : holds.values()) {
                        json.writeStartArray();
                        json.writeString(hold.reason.name());
                        json.writeNumber(hold.waitedSeconds());
                        json.writeBoolean(hold.hasWaited());
                        json.writeNumber(hold.registration);
                        json.writeEndArray();
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                }),
                UTF_8);
    }
}
