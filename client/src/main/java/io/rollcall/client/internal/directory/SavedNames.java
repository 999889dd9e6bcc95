package io.rollcall.client.internal.directory;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names that a client has looked up on demand, as the snapshot file keeps them.
 *
 * @param lastUse for each name, the last time that the file was written by a process that had looked it up, in
 *     milliseconds since the epoch
 */
public record SavedNames(Map<String, Long> lastUse) {

    public static final SavedNames NONE = new SavedNames(Map.of());

    /**
     * A name expires after this time without a look-up. Otherwise the client would follow the name for ever, and nodes
     * would keep reporting the client as one of its callers.
     */
    private static final Duration KEPT = Duration.ofDays(7);

    private static final String FIELD = "followed";

    public SavedNames {
        lastUse = Map.copyOf(lastUse);
    }

    /**
     * Returns a copy that marks the looked-up names as used now, and omits the names that have been unused for too
     * long.
     */
    public SavedNames after(Set<String> lookedUp, long nowMillis) {
        Map<String, Long> next = new HashMap<>(lastUse);
        next.values().removeIf(used -> nowMillis - used > KEPT.toMillis());
        lookedUp.forEach(name -> next.put(name.toUpperCase(Locale.ROOT), nowMillis));
        return new SavedNames(next);
    }

    public SavedNames only(Predicate<String> wanted) {
        Map<String, Long> next = new HashMap<>(lastUse);
        next.keySet().removeIf(wanted.negate());
        return new SavedNames(next);
    }

    public Extent extent() {
        return Extent.of(lastUse.keySet());
    }

    void write(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart(FIELD);
        for (Map.Entry<String, Long> name : lastUse.entrySet()) {
            json.writeNumberField(name.getKey(), name.getValue());
        }
        json.writeEndObject();
    }

    /** Reads the names from a document's first field. Returns null for files of earlier releases, which lack it. */
    static @Nullable SavedNames read(JsonParser json) throws IOException {
        json.nextToken();
        if (!FIELD.equals(Json.firstField(json))) {
            return null;
        }
        Map<String, Long> lastUse = new HashMap<>();
        for (String name = Json.firstField(json); name != null; name = Json.nextField(json)) {
            lastUse.put(name, json.getLongValue());
        }
        return new SavedNames(lastUse);
    }
}
