package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.Namespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** One renewal of a request. Unknown fields are refused, so that a client notices a misspelled one. */
record Renewal(InstanceKey key, OptionalLong dirty) {
    static final int MOST = 10_000;

    /** The stored form of the key. */
    InstanceKey key(Namespace namespace) {
        return namespace.key(key.app(), key.id());
    }

    static List<Renewal> readAll(byte[] body) {
        try (JsonParser json = Json.parser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT
                    || json.nextToken() != JsonToken.FIELD_NAME
                    || !json.currentName().equals("renewals")
                    || json.nextToken() != JsonToken.START_ARRAY) {
                throw new MalformedDocumentException("expected a JSON object with the list 'renewals'");
            }
            List<Renewal> renewals = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                require(renewals.size() < MOST, "more than " + MOST + " renewals in one request");
                renewals.add(read(json, renewals.size()));
            }
            boolean ends = json.nextToken() == JsonToken.END_OBJECT && json.nextToken() == null;
            require(ends, "something follows the list 'renewals'; nothing else is known");
            return renewals;
        } catch (IOException broken) {
            throw Json.malformed(broken);
        }
    }

    private static Renewal read(JsonParser json, int index) throws IOException {
        String where = "renewals[" + index + "]";
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw new MalformedDocumentException(where + " is not an object");
        }
        @Nullable String app = null;
        @Nullable String id = null;
        OptionalLong dirty = OptionalLong.empty();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "app" -> app = text(json, where, field, app);
                case "id" -> id = text(json, where, field, id);
                case "lastDirtyTimestamp" -> {
                    require(dirty.isEmpty(), where + " has " + field + " twice");
                    dirty = OptionalLong.of(millis(json, where));
                }
                default ->
                    throw new MalformedDocumentException(
                            where + " has a field that is none of app, id and lastDirtyTimestamp");
            }
        }
        if (app == null || id == null) {
            throw new MalformedDocumentException(where + " has no " + (app == null ? "app" : "id"));
        }
        return new Renewal(new InstanceKey(app, id), dirty);
    }

    private static String text(JsonParser json, String where, String field, @Nullable String before)
            throws IOException {
        require(json.currentToken() == JsonToken.VALUE_STRING, where + "." + field + " is not a string");
        require(before == null, where + " has " + field + " twice");
        return json.getText();
    }

    private static long millis(JsonParser json, String where) throws IOException {
        boolean whole = json.currentToken() == JsonToken.VALUE_NUMBER_INT;
        long millis = whole ? json.getLongValue() : -1;
        require(millis >= 0, where + ".lastDirtyTimestamp is not a whole number of milliseconds, 0 or more");
        return millis;
    }

    private static void require(boolean right, String otherwise) {
        if (!right) {
            throw new MalformedDocumentException(otherwise);
        }
    }
}
