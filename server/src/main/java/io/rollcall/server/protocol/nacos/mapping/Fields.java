package io.rollcall.server.protocol.nacos.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The fields of a JSON object, or the parameters of an HTTP request. Clients write numbers and booleans with and
 * without quotes, so both are accepted. Each method throws {@link MalformedDocumentException} with the name of a field
 * that has another type.
 */
public final class Fields {
    private static final ObjectMapper TREES = new ObjectMapper();

    /** Enough for a batch of 5,000 instances. */
    private static final int MAX_VALUES = 100_000;

    private final JsonNode object;

    private Fields(JsonNode object) {
        this.object = object;
    }

    public static Fields parse(byte[] json) {
        return new Fields(Json.<JsonNode>readObject(json, TREES::readTree));
    }

    /** The same for a client's document. A tree of tiny values needs thirty times its bytes, so their number is limited. */
    public static Fields parseRequest(byte[] json) {
        int values = 0;
        for (byte each : json) {
            values += each == ',' || each == '{' || each == '[' ? 1 : 0;
        }
        if (values > MAX_VALUES) {
            throw new MalformedDocumentException("the document has more than " + MAX_VALUES + " commas and brackets");
        }
        return parse(json);
    }

    public static Fields of(Map<String, String> parameters) {
        ObjectNode object = TREES.createObjectNode();
        parameters.forEach(object::put);
        return new Fields(object);
    }

    public Iterable<String> names() {
        return object::fieldNames;
    }

    public boolean has(String name) {
        return object.hasNonNull(name);
    }

    public void require(String name) {
        if (!has(name)) {
            throw wrong(name, "a value");
        }
    }

    /** Empty if the field is absent. */
    public String text(String name) {
        JsonNode value = object.path(name);
        if (value.isContainerNode()) {
            throw wrong(name, "text");
        }
        return has(name) ? value.asText() : "";
    }

    public boolean flag(String name, boolean fallback) {
        return switch (text(name).toLowerCase(Locale.ROOT)) {
            case "" -> fallback;
            case "true" -> true;
            case "false" -> false;
            default -> throw wrong(name, "true or false");
        };
    }

    public int integer(String name, int fallback) {
        String text = text(name);
        try {
            return text.isEmpty() ? fallback : Integer.parseInt(text);
        } catch (NumberFormatException other) {
            throw wrong(name, "a whole number");
        }
    }

    public double number(String name, double fallback) {
        String text = text(name);
        try {
            return text.isEmpty() ? fallback : Double.parseDouble(text);
        } catch (NumberFormatException other) {
            throw wrong(name, "a number");
        }
    }

    /** An object, or a text that contains one. */
    public Fields object(String name) {
        JsonNode value = object.path(name);
        if (value.isObject()) {
            return new Fields(value);
        }
        if (!value.isTextual()) {
            throw wrong(name, "a JSON object");
        }
        try {
            return parseRequest(value.textValue().getBytes(UTF_8));
        } catch (MalformedDocumentException broken) {
            throw new MalformedDocumentException(name + ": " + broken.getMessage());
        }
    }

    /** A list of objects, or a text that contains one. */
    public List<Fields> objects(String name) {
        if (object.path(name).isTextual() && text(name).stripLeading().startsWith("[")) {
            return of(Map.of(name, "{\"" + name + "\":" + text(name) + "}"))
                    .object(name)
                    .objects(name);
        }
        if (!object.path(name).isArray()) {
            throw wrong(name, "a list of objects");
        }
        List<Fields> all = new ArrayList<>();
        for (JsonNode element : object.path(name)) {
            if (!element.isObject()) {
                throw wrong(name, "a list of objects");
            }
            all.add(new Fields(element));
        }
        return all;
    }

    public List<String> texts(String name) {
        if (!object.path(name).isArray()) {
            throw wrong(name, "a list of texts");
        }
        return object.path(name).valueStream().map(JsonNode::asText).toList();
    }

    /** An object of texts, or the text {@code a=1,b=2}. Leaves out entries whose value is null. */
    public Map<String, String> pairs(String name) {
        Map<String, String> pairs = new LinkedHashMap<>();
        JsonNode value = object.path(name);
        if (value.isTextual() && !value.textValue().stripLeading().startsWith("{")) {
            for (String pair : value.textValue().split(",", -1)) {
                String[] parts = pair.split("=", 2);
                if (parts.length == 2) {
                    pairs.put(parts[0].strip(), parts[1]);
                } else if (!pair.isBlank() && !pair.equals("null")) {
                    throw wrong(name, "a JSON object or name=value,name=value");
                }
            }
        } else if (has(name)) {
            for (Map.Entry<String, JsonNode> pair : object(name).object.properties()) {
                JsonNode each = pair.getValue();
                if (!each.isNull()) {
                    pairs.put(pair.getKey(), each.isContainerNode() ? each.toString() : each.asText());
                }
            }
        }
        return pairs;
    }

    private MalformedDocumentException wrong(String name, String expected) {
        return new MalformedDocumentException(
                has(name)
                        ? name + " is " + Excerpt.of(object.path(name).toString()) + "; use " + expected
                        : name + " is missing");
    }
}
