package io.rollcall.server.registry.persistent;

import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.WholeNumber;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import java.io.IOException;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes an operator's values into the instance of a persistent entry, and separates the two again. */
public final class EntryValues {
    /**
     * The metadata entry that lists the operator's values, each with the registered value that it overrides: {@code
     * {"version":{"at":"1700000000000","lingers":"false","registered":"1"}}}. It names no logins.
     */
    public static final String MARK = "rollcall.values";

    /** The author of a weight that came with a registration. The next registration replaces that weight. */
    public static final String REGISTRATION = "its registration";

    private static final String BY = "by";
    private static final String AT = "at";
    private static final String LINGERS = "lingers";
    private static final String REGISTERED = "registered";

    private EntryValues() {}

    /** The values that callers see. A weight that was stored without the mark has no time, and gets that of the entry's last change. */
    public static List<OperatorValue> of(PersistentEntry entry) {
        return split(entry.instance()).values().stream()
                .filter(OperatorValue::isShown)
                .map(value -> value.setAtMillis() == 0 ? value.at(entry.updatedAt()) : value)
                .toList();
    }

    static Instance addTo(Instance registered, List<OperatorValue> values) {
        if (values.isEmpty()) {
            return registered;
        }
        byte[] mark = Json.write(json -> {
            json.writeStartObject();
            for (OperatorValue value : values) {
                json.writeObjectFieldStart(value.name());
                json.writeStringField(AT, Long.toString(value.setAtMillis()));
                json.writeStringField(LINGERS, Boolean.toString(value.lingers()));
                if (value.author().equals(REGISTRATION)) {
                    json.writeStringField(BY, REGISTRATION);
                }
                if (registered.metadata().containsKey(value.name())) {
                    json.writeStringField(REGISTERED, registered.metadata().get(value.name()));
                }
                json.writeEndObject();
            }
            json.writeEndObject();
        });
        return StatusRules.withValues(registered, values)
                .withMoreMetadata(Map.of(MARK, new String(mark, StandardCharsets.UTF_8)));
    }

    /** The texts come from the metadata, and a weight needs no mark, because stored entries may have values without one. */
    static InstanceState split(Instance stored) {
        if (!stored.metadata().containsKey(MARK) && !stored.metadata().containsKey(Destination.OPERATOR_WEIGHT)) {
            return InstanceState.of(stored);
        }
        Map<String, Map<String, String>> named = read(stored.metadata().get(MARK));
        named.putIfAbsent(Destination.OPERATOR_WEIGHT, Map.of());
        List<OperatorValue> values = new ArrayList<>();
        Map<String, String> hidden = new HashMap<>();
        Set<String> added = new HashSet<>();
        named.forEach((name, fields) -> {
            long at = WholeNumber.read(fields.getOrDefault(AT, "0"), RoundingMode.DOWN)
                    .orElse(0);
            String text = stored.metadata().getOrDefault(name, "");
            OperatorValue value = new OperatorValue(
                    name, text, fields.getOrDefault(BY, ""), at, Boolean.parseBoolean(fields.get(LINGERS)));
            if (stored.metadata().containsKey(name) || !value.isShown()) {
                values.add(value);
                Optional.ofNullable(fields.get(REGISTERED))
                        .ifPresentOrElse(own -> hidden.put(name, own), () -> added.add(name));
            }
        });
        Instance unmarked = Marks.without(stored, Set.of(MARK));
        return InstanceState.of(
                        values.isEmpty()
                                ? unmarked
                                : StatusRules.withValues(unmarked, new ValueEdit(hidden, added, false)))
                .with(values);
    }

    /** An old entry can have any text under this name, because clients could once register it. */
    private static Map<String, Map<String, String>> read(@Nullable String mark) {
        try {
            return mark == null
                    ? new TreeMap<>()
                    : Json.readObject(mark.getBytes(StandardCharsets.UTF_8), EntryValues::read);
        } catch (MalformedDocumentException foreign) {
            return new TreeMap<>();
        }
    }

    private static Map<String, Map<String, String>> read(JsonParser parser) throws IOException {
        Map<String, Map<String, String>> named = new TreeMap<>();
        for (String name = Json.firstField(parser); name != null; name = Json.nextField(parser)) {
            Map<String, String> fields = new HashMap<>();
            Json.eachObject(parser, () -> {
                for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                    fields.put(field, Json.text(parser));
                }
            });
            if (OperatorValue.isName(name)) {
                named.put(name, fields);
            }
        }
        return named;
    }
}
