package io.rollcall.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The instances that self-preservation holds at one node. It travels between nodes as JSON, so later releases may only
 * add fields.
 *
 * @param stamp identifies the report; a peer that sends this stamp does not get the report again
 * @param isTooLong whether the node holds more instances than a report may name; it then names only applications
 * @param applications in a report that is too long, the applications whose UP instances at this home are all held
 */
record HeldReport(String stamp, HeldKeys keys, boolean isTooLong, Set<StoredName> applications) {
    /** The empty report. As an answer, it means that the asking node's copy is up to date. */
    static final HeldReport NONE = new HeldReport("", HeldKeys.NONE, false, Set.of());

    private static final String UNCHANGED = "unchanged";

    static final TextCodec<HeldReport> CODEC =
            TextCodec.of(report -> report.equals(NONE) ? UNCHANGED : report.text(), HeldReport::decode);

    /** The limit on the total length of the names in a report. It is enough for about 20,000 instances. */
    private static final int MAX_CHARACTERS = 1_000_000;

    /**
     * Creates a report of the held instances. If they are too many, the report names only the applications that pass
     * {@code isHeldWhole}.
     */
    static HeldReport of(String stamp, HeldKeys held, Predicate<StoredName> isHeldWhole) {
        if (fits(held)) {
            return new HeldReport(stamp, held, false, Set.of());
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
        return new HeldReport(stamp, HeldKeys.NONE, true, whole);
    }

    private static boolean fits(HeldKeys held) {
        long characters = 0;
        for (InstanceKey key : held) {
            characters += 10 + key.app().length() + key.id().length();
            if (characters > MAX_CHARACTERS) {
                return false;
            }
        }
        return true;
    }

    /** The applications for which the two reports differ. */
    Stream<StoredName> changedSince(HeldReport before) {
        Stream<StoredName> whole = applications.equals(before.applications)
                ? Stream.empty()
                : Stream.concat(applications.stream(), before.applications.stream())
                        .filter(name -> applications.contains(name) != before.applications.contains(name));
        return Stream.concat(keys.changedSince(before.keys).map(StoredName::new), whole);
    }

    /** Whether this report lists an instance as held. The report must come from the instance's home. */
    boolean holds(LiveInstance instance) {
        return keys.contains(instance.key())
                || (instance.status() == InstanceStatus.UP && applications.contains(StoredName.of(instance.key())));
    }

    boolean hasContentOf(HeldReport other) {
        return isTooLong == other.isTooLong && keys.equals(other.keys) && applications.equals(other.applications);
    }

    private static Optional<HeldReport> decode(String text) {
        try {
            return Optional.of(TextCodec.firstLine(text).equals(UNCHANGED) ? NONE : parse(text));
        } catch (MalformedDocumentException | InvalidInstanceException unknown) {
            LoggerFactory.getLogger(HeldReport.class)
                    .debug("a peer reported its held instances in an unknown form", unknown);
            return Optional.empty();
        }
    }

    /** Throws {@link MalformedDocumentException} unless the text is a JSON object. */
    static HeldReport parse(String text) {
        JsonNode report = Json.<JsonNode>readObject(text.getBytes(UTF_8), Trees.MAPPER::readTree);
        JsonNode held = report.path("held");
        List<InstanceKey> keys = IntStream.range(0, held.size() / 2)
                .mapToObj(pair -> new InstanceKey(
                        held.path(2 * pair).asText(), held.path(2 * pair + 1).asText()))
                .toList();
        Set<StoredName> applications = new HashSet<>();
        report.path("applications").forEach(name -> applications.add(new StoredName(name.asText())));
        return new HeldReport(
                report.path("stamp").asText(),
                HeldKeys.copyOf(keys),
                report.path("tooLong").asBoolean(),
                applications);
    }

    /** A lazy holder, so that the JSON mapper is loaded only when the first report of a peer arrives. */
    private static final class Trees {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    String text() {
        return new String(
                Json.write(json -> {
                    json.writeStartObject();
                    json.writeStringField("stamp", stamp);
                    json.writeBooleanField("tooLong", isTooLong);
                    json.writeArrayFieldStart("held");
                    for (InstanceKey key : keys) {
                        json.writeString(key.app());
                        json.writeString(key.id());
                    }
                    json.writeEndArray();
                    json.writeArrayFieldStart("applications");
                    for (StoredName application : applications) {
                        json.writeString(application.text());
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                }),
                UTF_8);
    }
}
