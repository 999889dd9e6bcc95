package io.rollcall.server.registry.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.rollcall.client.wire.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts child elements of a metadata entry to JSON text, the same text that the JSON reader stores for the same
 * registration. Several elements of one name become an array.
 */
final class NestedElements {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
            .build();

    private NestedElements() {}

    /** Reads from the first child, the current element, to the end of its parent. */
    static String json(XmlCursor xml) {
        return new String(Json.write(json -> MAPPER.writeValue(json, children(xml))), StandardCharsets.UTF_8);
    }

    /** Reads children by name. A value is a text or another such map. {@link XmlCursor} limits the depth. */
    private static Map<String, List<Object>> children(XmlCursor xml) {
        Map<String, List<Object>> children = new LinkedHashMap<>();
        do {
            String name = ElementNames.decode(xml.name());
            String text = xml.textOrChild();
            children.computeIfAbsent(name, unseen -> new ArrayList<>()).add(text == null ? children(xml) : text);
        } while (xml.nextChild());
        return children;
    }
}
