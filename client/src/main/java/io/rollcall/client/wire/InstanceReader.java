package io.rollcall.client.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads instances and lists of them. A list omits an invalid instance (no host, a port of 70000) and reports it to a
 * callback, so that one bad entry does not hide all others.
 */
public final class InstanceReader {
    private InstanceReader() {}

    static Applications readApplications(
            JsonParser parser, Predicate<Instance> wanted, Consumer<UnusableInstance> leftOut) throws IOException {
        String version = "";
        String hash = "";
        List<Application> applications = new ArrayList<>();
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            switch (field) {
                case "versions__delta" -> version = Json.text(parser);
                case "apps__hashcode" -> hash = Json.text(parser);
                case "application" ->
                    Json.eachObject(parser, () -> applications.add(readApplication(parser, wanted, leftOut)));
            }
        }
        return new Applications(version, hash, applications);
    }

    static Application readApplication(
            JsonParser parser, Predicate<Instance> wanted, Consumer<UnusableInstance> leftOut) throws IOException {
        String name = "";
        List<RegisteredInstance> instances = new ArrayList<>();
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            switch (field) {
                case "name" -> name = Json.text(parser);
                case "instance" ->
                    Json.eachObject(parser, () -> {
                        int first = instances.size();
                        readInstance(parser, instances, leftOut);
                        instances.subList(first, instances.size()).removeIf(read -> !wanted.test(read.instance()));
                    });
            }
        }
        return new Application(name, instances);
    }

    /** Reads one instance of a list. */
    public static void readInstance(
            JsonParser parser, List<RegisteredInstance> into, Consumer<UnusableInstance> leftOut) throws IOException {
        int depth = parser.getParsingContext().getNestingDepth();
        InstanceDraft draft = new InstanceDraft();
        try {
            into.add(read(parser, draft).shown());
        } catch (InvalidInstanceException unusable) {
            leftOut.accept(draft.unusable(String.valueOf(unusable.getMessage())));
            // The reader may have stopped anywhere inside the instance.
            while (parser.getParsingContext().getNestingDepth() >= depth) {
                if (parser.nextToken() == null) {
                    throw new MalformedDocumentException("an instance does not end");
                }
            }
        }
    }

    public static InstanceDraft read(JsonParser parser) throws IOException {
        return read(parser, new InstanceDraft());
    }

    /** Reads into the caller's draft, which still has the fields read so far if a later one is invalid. */
    static InstanceDraft read(JsonParser parser, InstanceDraft draft) throws IOException {
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            switch (field) {
                case "port" -> readPort(parser, field, draft.port());
                case "securePort" -> readPort(parser, field, draft.securePort());
                case "leaseInfo" -> readLease(parser, draft);
                case "dataCenterInfo" -> readDataCenter(parser, draft);
                // A null value is the text "null", as in Eureka.
                case "metadata" -> readPairs(parser, field, "null", draft::metadata);
                default -> {
                    if (InstanceDraft.isText(field) && parser.currentToken() != JsonToken.VALUE_NULL) {
                        draft.text(field, scalar(parser, field));
                    }
                }
            }
        }
        return draft;
    }

    private static void readPort(JsonParser parser, String field, InstanceDraft.PortDraft port) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        port.begin();
        if (port.isNative() && parser.currentToken().isScalarValue()) {
            port.number(parser.getText());
            port.enabled("true");
            return;
        }
        for (String name = firstField(parser, field); name != null; name = Json.nextField(parser)) {
            switch (name) {
                case "$" -> {
                    if (parser.currentToken() == JsonToken.VALUE_NULL) {
                        port.noNumber();
                    } else {
                        port.number(scalar(parser, field + ".$"));
                    }
                }
                case "@enabled" -> port.enabled(scalar(parser, field + ".@enabled"));
            }
        }
    }

    private static void readLease(JsonParser parser, InstanceDraft draft) throws IOException {
        for (String field = firstField(parser, "leaseInfo"); field != null; field = Json.nextField(parser)) {
            if (InstanceDraft.isLease(field) && parser.currentToken() != JsonToken.VALUE_NULL) {
                draft.lease(field, scalar(parser, "leaseInfo." + field));
            }
        }
    }

    private static void readDataCenter(JsonParser parser, InstanceDraft draft) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        String className = null;
        String name = null;
        Map<String, String> metadata = new LinkedHashMap<>();
        for (String field = firstField(parser, "dataCenterInfo"); field != null; field = Json.nextField(parser)) {
            boolean isNull = parser.currentToken() == JsonToken.VALUE_NULL;
            switch (field) {
                case "@class" -> className = isNull ? className : scalar(parser, "dataCenterInfo.@class");
                case "name" -> name = isNull ? name : scalar(parser, "dataCenterInfo.name");
                case "metadata" -> readPairs(parser, "dataCenterInfo.metadata", null, metadata::put);
            }
        }
        draft.dataCenter(className, name, metadata);
    }

    /** @param nullText the text for a null value; null to leave the entry out */
    private static void readPairs(
            JsonParser parser, String field, @Nullable String nullText, BiConsumer<String, String> pairs)
            throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            if (parser.nextToken() != JsonToken.END_ARRAY) {
                throw new InvalidInstanceException(field + " is a list, not an object");
            }
            // PHP clients send an empty list for a map without entries.
            return;
        }
        for (String name = firstField(parser, field); name != null; name = Json.nextField(parser)) {
            String text = switch (parser.currentToken()) {
                case VALUE_NULL -> nullText;
                case START_OBJECT, START_ARRAY -> nestedJson(parser);
                default -> parser.getText();
            };
            // Eureka writes "@class" into empty metadata; it is not an entry.
            if (text != null && !name.equals("@class")) {
                pairs.accept(name, text);
            }
        }
    }

    /** Copies an object or array as text. Some JavaScript, Python and PHP clients send nested metadata. */
    private static String nestedJson(JsonParser parser) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = Json.FACTORY.createGenerator(text)) {
            int depth = 0;
            do {
                JsonToken token = depth == 0 ? parser.currentToken() : parser.nextToken();
                if (token.isNumeric()) {
                    // Copied as text, because Jackson would compute the value of a number like 1e999999999.
                    json.writeRawValue(parser.getText());
                } else {
                    json.copyCurrentEvent(parser);
                }
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            } while (depth > 0);
        }
        return text.toString();
    }

    /** Enters an object and returns its first field; null if the value is null or the object is empty. */
    private static @Nullable String firstField(JsonParser parser, String object) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return null;
        }
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new InvalidInstanceException(object + " is not an object");
        }
        return Json.firstField(parser);
    }

    private static String scalar(JsonParser parser, String field) throws IOException {
        if (!parser.currentToken().isScalarValue()) {
            throw new InvalidInstanceException(Excerpt.of(field) + " is not a plain value");
        }
        return parser.getText();
    }
}
