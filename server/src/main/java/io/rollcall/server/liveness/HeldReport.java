package io.rollcall.server.liveness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.HoldReason;
import io.rollcall.server.registry.holds.IdSets;
import io.rollcall.server.registry.holds.PortFindings;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The instances that one node holds as their home. It travels between nodes as JSON, so later releases may only
 * add fields.
 *
 * @param stamp identifies the report; a peer that sends this stamp does not get the report again
 * @param afterWrite the home's last write when a hold last ended there
 * @param isTooLong whether the node holds more instances than a report may name; it then names only applications
 * @param applications in a report that is too long, the applications whose UP instances at this home are all held
 * @param findings has the reasons of those {@code keys} that have not merely expired
 */
record HeldReport(
        String stamp,
        long afterWrite,
        HeldKeys keys,
        boolean isTooLong,
        Set<StoredName> applications,
        PortFindings findings) {
    /** The empty report. As an answer, it means that the asking node's copy is up to date. */
    static final HeldReport NONE = new HeldReport("", 0, HeldKeys.NONE, false, Set.of(), PortFindings.NONE);

    private static final String UNCHANGED = "unchanged";

    static final TextCodec<HeldReport> CODEC = TextCodec.of(
            report -> report.equals(NONE) ? UNCHANGED : report.text(),
            text -> TextCodec.firstLine(text).equals(UNCHANGED) ? Optional.of(NONE) : decode(text, HeldReport::parse));

    /** The limit on the total length of the names in a report. It is enough for 20,000 instances with long ids. */
    private static final int MAX_CHARACTERS = 2_000_000;

    /**
     * Creates a report of the held instances. If they are too many, the report names only the applications that pass
     * {@code isHeldWhole}.
     */
    static HeldReport of(
            String stamp, long afterWrite, HeldKeys held, PortFindings findings, Predicate<StoredName> isHeldWhole) {
        if (characters(held) + characters(findings.accepting()) <= MAX_CHARACTERS) {
            return new HeldReport(stamp, afterWrite, held, false, Set.of(), findings);
        }
        Set<StoredName> whole = new HashSet<>();
        long characters = 0;
        for (StoredName application : held.applications().stream()
                .map(StoredName::new)
                .filter(isHeldWhole)
                .toList()) {
            characters += 10 + application.text().length();
            if (characters <= MAX_CHARACTERS) {
                whole.add(application);
            }
        }
        return new HeldReport(stamp, afterWrite, HeldKeys.NONE, true, whole, PortFindings.NONE);
    }

    private static long characters(Set<InstanceKey> keys) {
        return keys.stream()
                .mapToLong(key -> 10L + key.app().length() + key.id().length())
                .sum();
    }

    /** The applications for which the two reports differ. */
    Stream<StoredName> changedSince(HeldReport before) {
        Stream<InstanceKey> found = Stream.concat(
                IdSets.differing(
                                findings.held().entrySet(),
                                before.findings.held().entrySet())
                        .stream()
                        .map(Map.Entry::getKey),
                IdSets.differing(findings.accepting(), before.findings.accepting()).stream());
        return Stream.of(
                        keys.changedSince(before.keys).map(StoredName::new),
                        IdSets.differing(applications, before.applications).stream(),
                        found.map(StoredName::of))
                .flatMap(Function.identity());
    }

    /** Why this report lists an instance as held; null if it does not. The report must come from the instance's home. */
    @Nullable
    HoldReason reason(LiveInstance instance) {
        boolean isHeld = keys.contains(instance.key())
                || (instance.status() == InstanceStatus.UP && applications.contains(StoredName.of(instance.key())));
        return isHeld ? findings.held().getOrDefault(instance.key(), HoldReason.EXPIRED) : null;
    }

    /** Both must come from one home, whose stamps differ only in a growing number. */
    boolean isNewerThan(HeldReport other) {
        return stamp.length() == other.stamp.length()
                ? stamp.compareTo(other.stamp) > 0
                : stamp.length() > other.stamp.length();
    }

    boolean hasContentOf(HeldReport other) {
        return isTooLong == other.isTooLong
                && keys.equals(other.keys)
                && applications.equals(other.applications)
                && findings.equals(other.findings);
    }

    /** Returns empty unless the text is a JSON object with valid keys. */
    static <T> Optional<T> decode(String text, Function<JsonNode, T> parser) {
        try {
            return Optional.of(parser.apply(Json.<JsonNode>readObject(text.getBytes(UTF_8), Trees.MAPPER::readTree)));
        } catch (MalformedDocumentException | InvalidInstanceException unknown) {
            LoggerFactory.getLogger(HeldReport.class).debug("a list of held instances has an unknown form", unknown);
            return Optional.empty();
        }
    }

    private static HeldReport parse(JsonNode report) {
        List<InstanceKey> keys = readKeys(report.path("held"));
        Map<InstanceKey, HoldReason> reasons = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            reasons.put(
                    keys.get(i), HoldReason.named(report.path("reasons").path(i).asText()));
        }
        reasons.values().removeIf(HoldReason.EXPIRED::equals);
        Set<StoredName> applications = new HashSet<>();
        report.path("applications").forEach(name -> applications.add(new StoredName(name.asText())));
        return new HeldReport(
                report.path("stamp").asText(),
                report.path("afterWrite").asLong(),
                HeldKeys.copyOf(keys),
                report.path("tooLong").asBoolean(),
                applications,
                new PortFindings(reasons, new HashSet<>(readKeys(report.path("accepting")))));
    }

    static List<InstanceKey> readKeys(JsonNode pairs) {
        return IntStream.range(0, pairs.size() / 2)
                .mapToObj(pair -> new InstanceKey(
                        pairs.path(2 * pair).asText(), pairs.path(2 * pair + 1).asText()))
                .toList();
    }

    static void writeKeys(JsonGenerator json, String field, Set<InstanceKey> keys) throws IOException {
        json.writeArrayFieldStart(field);
        for (InstanceKey key : keys) {
            json.writeString(key.app());
            json.writeString(key.id());
        }
        json.writeEndArray();
    }

    /** A lazy holder, so that the JSON mapper is loaded only when the first report of a peer arrives. */
    private static final class Trees {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private String text() {
        return new String(
                Json.write(json -> {
                    json.writeStartObject();
                    json.writeStringField("stamp", stamp);
                    json.writeNumberField("afterWrite", afterWrite);
                    json.writeBooleanField("tooLong", isTooLong);
                    writeKeys(json, "held", keys);
                    json.writeArrayFieldStart("applications");
                    for (StoredName application : applications) {
                        json.writeString(application.text());
                    }
                    json.writeEndArray();
                    if (!findings.equals(PortFindings.NONE)) {
                        json.writeArrayFieldStart("reasons");
                        for (InstanceKey key : keys) {
                            json.writeString(findings.held()
                                    .getOrDefault(key, HoldReason.EXPIRED)
                                    .name());
                        }
                        json.writeEndArray();
                        writeKeys(json, "accepting", findings.accepting());
                    }
                    json.writeEndObject();
                }),
                UTF_8);
    }
}
