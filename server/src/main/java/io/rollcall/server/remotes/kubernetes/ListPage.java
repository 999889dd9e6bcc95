package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Checksum;

/** One page of a Kubernetes list. Its items are parsed only on demand, because most readings find no change. */
final class ListPage {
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
            throw new MalformedDocumentException("the answer is no " + expectedKind + " of Kubernetes");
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
                JsonValues.field(json, "continue", () -> next = Json.text(json));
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

    <T> List<T> items(Json.Reading<T> item) {
        return Json.readObject(body, json -> {
            List<T> items = new ArrayList<>();
            JsonValues.field(json, "items", () -> items.addAll(JsonValues.list(json, item)));
            return items;
        });
    }
}
