package io.rollcall.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.platform.StoredName;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * The instances that self-preservation holds at one node. It travels between nodes as JSON, so later releases may only add
 * fields.
 *
 * @param stamp identifies the report; an asker that names it is not sent the report again
 * @param isTooLong whether the node holds more instances than a report may name; it then names only applications
 * @param applications those of which the node holds each instance that is UP and has its home there
 */
record HeldReport(String stamp, Set<InstanceKey> keys, boolean isTooLong, Set<StoredName> applications) {
    /** Belongs to no node. As an answer, it says that the asker has the current report. */
    static final HeldReport NONE = new HeldReport("", Set.of(), false, Set.of());

    private static final String UNCHANGED = "unchanged";

    static final TextCodec<HeldReport> CODEC =
            TextCodec.of(report -> report.equals(NONE) ? UNCHANGED : report.text(), HeldReport::decode);

    /** The characters of all names together, which is enough for about 20,000 instances. */
    private static final int MAX_CHARACTERS = 1_000_000;

    /** @param isHeldWhole selects the {@link #applications} */
    static HeldReport of(String stamp, Collection<InstanceKey> held, Predicate<StoredName> isHeldWhole) {
        if (held.stream()
                        .mapToLong(key -> 10 + key.app().length() + key.id().length())
                        .sum()
                <= MAX_CHARACTERS) {
            return new HeldReport(stamp, Set.copyOf(held), false, Set.of());
        }
        Set<StoredName> whole = new HashSet<>();
        long characters = 0;
        for (StoredName application : held.stream()
                .map(InstanceKey::app)
                .distinct()
                .sorted()
                .map(StoredName::new)
                .filter(isHeldWhole)
                .toList()) {
            characters += 10 + application.text().length();
            if (characters <= MAX_CHARACTERS) {
                whole.add(application);
            }
        }
        return new HeldReport(stamp, Set.of(), true, whole);
    }

    boolean hasContentOf(HeldReport other) {
        return isTooLong == other.isTooLong && keys.equals(other.keys) && applications.equals(other.applications);
    }

    private static Optional<HeldReport> decode(String text) {
        try {
            return Optional.of(text.equals(UNCHANGED) ? NONE : parse(text));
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
        Set<InstanceKey> keys = IntStream.range(0, held.size() / 2)
                .mapToObj(pair -> new InstanceKey(
                        held.path(2 * pair).asText(), held.path(2 * pair + 1).asText()))
                .collect(Collectors.toUnmodifiableSet());
        Set<StoredName> applications = new HashSet<>();
        report.path("applications").forEach(name -> applications.add(new StoredName(name.asText())));
        return new HeldReport(
                report.path("stamp").asText(), keys, report.path("tooLong").asBoolean(), applications);
    }

    /** Loads the mapper only when a peer reports. */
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
