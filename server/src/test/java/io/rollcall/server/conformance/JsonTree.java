package io.rollcall.server.conformance;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads JSON into a {@link Tree}; a key that appears twice is an error. */
public final class JsonTree {

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private JsonTree() {}

    public static Tree.Branch parse(byte[] document) {
        try {
            return tree(JSON.readTree(document)).asBranch();
        } catch (IOException e) {
            throw new AssertionError("not JSON: " + new String(document, StandardCharsets.UTF_8), e);
        }
    }

    private static Tree tree(JsonNode node) {
        if (node.isObject()) {
            SortedMap<String, Tree> fields = new TreeMap<>();
            node.properties().forEach(field -> fields.put(field.getKey(), tree(field.getValue())));
            return new Tree.Branch(fields);
        }
        if (node.isArray()) {
            List<Tree> items = new ArrayList<>();
            node.forEach(item -> items.add(tree(item)));
            return new Tree.Items(items);
        }
        return new Tree.Leaf(node.asText(), kind(node));
    }

    private static Tree.Kind kind(JsonNode scalar) {
        return switch (scalar.getNodeType()) {
            case NUMBER -> Tree.Kind.NUMBER;
            case BOOLEAN -> Tree.Kind.BOOLEAN;
            case NULL -> Tree.Kind.NULL;
            case STRING -> Tree.Kind.TEXT;
            default -> throw new AssertionError("an empty body is not JSON");
        };
    }
}
