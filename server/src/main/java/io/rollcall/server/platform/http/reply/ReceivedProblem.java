package io.rollcall.server.platform.http.reply;

import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the {@link ProblemCode} in another node's error answer. No other class may match the text of such an answer.
 */
public final class ReceivedProblem {
    /**
     * Longer answers are not parsed. They can only be error pages of other programs, because a node's refusals are
     * shorter.
     */
    private static final int MAX_BYTES = 8_192;

    private ReceivedProblem() {}

    /**
     * Returns {@link ProblemCode#OTHER} for an unknown code, and for the answer of another program.
     *
     * @param answer a problem document, or an error of the Nacos port
     */
    public static ProblemCode codeOf(byte[] answer) {
        if (answer.length > MAX_BYTES) {
            return ProblemCode.OTHER;
        }
        Map<String, String> fields = fields(answer);
        String name = fields.get("code");
        if (name != null) {
            return Stream.of(ProblemCode.values())
                    .filter(code -> code.name().equals(name))
                    .findFirst()
                    .orElse(ProblemCode.OTHER);
        }
        String body = new String(answer, StandardCharsets.UTF_8);
        // The errors of the Nacos port have no code, so keep these strings in their messages.
        if (body.contains("this port speaks TLS: ")) {
            return ProblemCode.TLS_REQUIRED;
        }
        if (body.contains("addresses.allow permits only")) {
            return ProblemCode.ADDRESS_NOT_ALLOWED;
        }
        return ProblemCode.OTHER;
    }

    /** Returns the text fields of a JSON object, and none for any other body. */
    private static Map<String, String> fields(byte[] body) {
        try {
            return Json.readObject(body, parser -> {
                Map<String, String> fields = new HashMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    if (parser.nextToken() == JsonToken.VALUE_STRING) {
                        fields.put(name, parser.getText());
                    }
                    parser.skipChildren();
                }
                return fields;
            });
        } catch (MalformedDocumentException noJson) {
            return Map.of();
        }
    }
}
