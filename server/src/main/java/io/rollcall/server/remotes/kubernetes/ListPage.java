package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.IOException;
import java.util.List;
import java.util.zip.Checksum;

/** One page of a Kubernetes list. Its items are parsed only on demand, because most readings find no change. */
final class ListPage {
    /** Builds no tree of a list, which would take several times its heap. Kubernetes writes some empty values as null. */
    static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.SKIP, Nulls.SKIP))
            .build();

    private final byte[] body;
    private String kind = "";
    private String next = "";
    private int itemsOffset;

    /** Throws {@link MalformedDocumentException} for another kind, so that no JSON of a proxy counts as an empty list. */
    ListPage(byte[] body, String expectedKind) {
        this.body = body;
        try (JsonParser json = Json.parser(body)) {
            if (json.nextToken() == JsonToken.START_OBJECT) {
                readHead(json);
            }
        } catch (IOException broken) {
            throw Json.malformed(broken);
        }
        if (!kind.equals(expectedKind)) {
            throw new MalformedDocumentException("the response is no " + expectedKind + " of Kubernetes");
        }
    }

    /** Kubernetes writes the items last. With another order, this method reads the whole page. */
    private void readHead(JsonParser json) throws IOException {
        boolean hasMetadata = false;
        for (String key = Json.firstField(json); key != null; key = Json.nextField(json)) {
            if (key.equals("kind")) {
                kind = Json.text(json);
            } else if (key.equals("metadata")) {
                hasMetadata = true;
                next = MAPPER.<JsonNode>readTree(json).path("continue").asText("");
            } else if (key.equals("items") && hasMetadata && !kind.isEmpty()) {
                itemsOffset = (int) json.currentTokenLocation().getByteOffset();
                return;
            }
        }
    }

    /** The value of {@code continue} for the next page; empty for the last page. */
    String next() {
        return next;
    }

    /** Omits the list's own {@code resourceVersion}, which changes with each write anywhere in the cluster. */
    void addItemsTo(Checksum checksum) {
        checksum.update(body, itemsOffset, body.length - itemsOffset);
    }

    static final class Items<T> {
        @JsonProperty
        List<T> items = List.of();
    }

    <T> List<T> items(Class<T> type) {
        JavaType page = MAPPER.getTypeFactory().constructParametricType(Items.class, type);
        return Json.<Items<T>>readObject(body, json -> MAPPER.readValue(json, page)).items;
    }
}
