package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.memory.NoRoomException;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of this package to and from JSON. The components of a record are the fields of its document.
 *
 * <p>Commands also read nodes of other releases. They ignore unknown fields, and a missing list or map is empty. So a new
 * component is a list, a map, a primitive or {@code @Nullable}, and constants are strings.
 *
 * <p>Loading the mapper takes a few tenths of a second, so nothing uses this class while a node starts.
 */
public final class Documents {
    private static final JsonSetter.Value EMPTY_IF_MISSING = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .withConfigOverride(List.class, list -> list.setSetterInfo(EMPTY_IF_MISSING))
            .withConfigOverride(Map.class, map -> map.setSetterInfo(EMPTY_IF_MISSING))
            .build();

    private Documents() {}

    /** Creates a response with status 200. */
    public static Response response(Record document) {
        return JsonResponse.streamed(out -> write(out, document));
    }

    /** Writes a record as a whole document. */
    public static void write(OutputStream out, Record document) throws IOException {
        try {
            MAPPER.writeValue(out, document);
        } catch (JsonMappingException wrapped) {
            if (wrapped.getCause() instanceof NoRoomException revoked) {
                throw revoked;
            }
            throw wrapped;
        }
    }

    /** Documents have null in place of an empty text. */
    public static @Nullable String textOrNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Converts a record, or a list or map of records. */
    public static JsonNode tree(Object document) {
        return MAPPER.valueToTree(document);
    }

    /** Returns a missing node if there are no bytes. */
    public static JsonNode parse(byte[] json) throws IOException {
        return MAPPER.readTree(json);
    }

    /** Converts a tree to a record, and throws if it is no such document. */
    public static <T extends Record> T read(JsonNode json, Class<T> type) throws IOException {
        if (!json.isObject()) {
            throw new IOException("expected a JSON object");
        }
        return MAPPER.treeToValue(json, type);
    }
}
