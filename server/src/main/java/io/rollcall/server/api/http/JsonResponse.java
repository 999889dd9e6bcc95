package io.rollcall.server.api.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;

/** Creates responses in JSON, except those in Eureka's format. */
public final class JsonResponse {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonResponse() {}

    /** Code that writes JSON. */
    @FunctionalInterface
    public interface Writer<T> {
        void write(T value) throws IOException;
    }

    /** Creates a response with status 200 and one JSON object. {@code fields} writes its fields, twice if it is large. */
    public static Response of(Writer<JsonGenerator> fields) {
        return streamed(out -> {
            try (JsonGenerator json = JSON.createGenerator(out)) {
                json.writeStartObject();
                fields.write(json);
                json.writeEndObject();
            }
        });
    }

    /** Creates a response with status 200 and the JSON that {@code document} writes, twice if it is large. */
    public static Response streamed(StreamingOutput document) {
        return json(DocumentResponse.of(document));
    }

    /** Creates a response with status 200 and a JSON document. */
    public static Response of(byte[] document) {
        return json(Response.ok(document).header("Content-Length", document.length));
    }

    private static Response json(Response.ResponseBuilder response) {
        return response.header("Content-Type", "application/json")
                .header("Cache-Control", "no-store")
                .header("X-Content-Type-Options", "nosniff")
                .build();
    }

    /** Writes a field with a list of objects. */
    public static <T> void writeObjects(JsonGenerator json, String name, Iterable<T> elements, Writer<T> fields)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (T element : elements) {
            json.writeStartObject();
            fields.write(element);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes a field with a list of strings. */
    public static void writeStrings(JsonGenerator json, String name, Iterable<String> strings) throws IOException {
        json.writeArrayFieldStart(name);
        for (String string : strings) {
            json.writeString(string);
        }
        json.writeEndArray();
    }
}
