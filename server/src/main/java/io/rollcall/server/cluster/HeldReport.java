package io.rollcall.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The instances that self-preservation holds at one node. It travels between nodes as JSON, so later releases may only add
 * fields.
 *
 * @param stamp identifies the report; an asker that names it is not sent the report again
 * @param isTooLong whether the node holds more instances than a report may name; it then names only applications
 * @param applications those of which the node holds each instance that is UP and has its home there
 */
record HeldReport(String stamp, Set<InstanceKey> keys, boolean isTooLong, Set<String> applications) {
    static final HeldReport NONE = new HeldReport("", Set.of(), false, Set.of());

    /** The characters of all names together, which is enough for about 20,000 instances. */
    private static final int MAX_CHARACTERS = 1_000_000;

    /** @param isHeldWhole selects the {@link #applications} */
    static HeldReport of(String stamp, Collection<InstanceKey> held, Predicate<String> isHeldWhole) {
        if (held.stream()
                        .mapToLong(key -> 10 + key.app().length() + key.id().length())
                        .sum()
                <= MAX_CHARACTERS) {
            return new HeldReport(stamp, Set.copyOf(held), false, Set.of());
        }
        Set<String> whole = new HashSet<>();
        long characters = 0;
        for (String application : held.stream()
                .map(InstanceKey::app)
                .distinct()
                .sorted()
                .filter(isHeldWhole)
                .toList()) {
            characters += 10 + application.length();
            if (characters <= MAX_CHARACTERS) {
                whole.add(application);
            }
        }
        return new HeldReport(stamp, Set.of(), true, whole);
    }

    boolean hasContentOf(HeldReport other) {
        return isTooLong == other.isTooLong && keys.equals(other.keys) && applications.equals(other.applications);
    }

    /** Throws {@link MalformedDocumentException} unless the text is a JSON object. */
    static HeldReport parse(String text) {
        JsonNode report = Json.<JsonNode>readObject(text.getBytes(UTF_8), Trees.MAPPER::readTree);
        JsonNode held = report.path("held");
        Set<InstanceKey> keys = IntStream.range(0, held.size() / 2)
                .mapToObj(pair -> new InstanceKey(
                        held.path(2 * pair).asText(), held.path(2 * pair + 1).asText()))
                .collect(Collectors.toUnmodifiableSet());
        Set<String> applications = new HashSet<>();
        report.path("applications").forEach(name -> applications.add(name.asText()));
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
                    for (String application : applications) {
                        json.writeString(application);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                }),
                UTF_8);
    }
}
