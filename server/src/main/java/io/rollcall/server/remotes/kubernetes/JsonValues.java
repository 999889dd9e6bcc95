package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the current value of a parser. A tree would take several times the heap of a list, most of which is not
 * needed. Kubernetes writes some empty values as null.
 */
final class JsonValues {
    private JsonValues() {}

    @FunctionalInterface
    interface Field {
        /** May leave the value unread. */
        void read(String name) throws IOException;
    }

    static void eachField(JsonParser json, Field field) throws IOException {
        if (isPresent(json, JsonToken.START_OBJECT)) {
            for (String name = Json.firstField(json); name != null; name = Json.nextField(json)) {
                field.read(name);
            }
        }
    }

    /** Reads one field of an object, and skips the others. */
    static void field(JsonParser json, String wanted, Json.ObjectReading value) throws IOException {
        eachField(json, name -> {
            if (name.equals(wanted)) {
                value.read();
            }
        });
    }

    static <T> List<T> list(JsonParser json, Json.Reading<T> element) throws IOException {
        List<T> elements = new ArrayList<>();
        if (isPresent(json, JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(element.read(json));
            }
        }
        return elements;
    }

    /** Returns an empty text for an empty list. */
    static String firstText(JsonParser json) throws IOException {
        List<String> texts = list(json, Json::text);
        return texts.isEmpty() ? "" : texts.get(0);
    }

    private static boolean isPresent(JsonParser json, JsonToken start) {
        if (!json.hasToken(start) && !json.hasToken(JsonToken.VALUE_NULL)) {
            throw new MalformedDocumentException("expected " + start + ", found " + json.currentToken());
        }
        return json.hasToken(start);
    }
}
