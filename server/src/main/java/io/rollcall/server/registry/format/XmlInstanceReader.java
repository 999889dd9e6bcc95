package io.rollcall.server.registry.format;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.EurekaNames;
import io.rollcall.client.wire.InstanceDraft;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one instance element into the draft that the JSON reader also fills, so that both formats have the same rules.
 * Unknown elements are skipped.
 */
final class XmlInstanceReader {
    private static final int MAX_NAME_BYTES = 4_096;

    private XmlInstanceReader() {}

    static InstanceDraft read(XmlCursor xml) {
        InstanceDraft draft = new InstanceDraft();
        while (xml.nextChild()) {
            String element = xml.name();
            switch (element) {
                case "port" -> readPort(xml, element, draft.port());
                case "securePort" -> readPort(xml, element, draft.securePort());
                case "leaseInfo" -> readLease(xml, draft);
                case "dataCenterInfo" -> readDataCenter(xml, draft);
                case "metadata" -> readPairs(xml, element, draft::metadata);
                default -> {
                    if (InstanceDraft.isText(element)) {
                        draft.text(element, xml.text(element));
                    } else {
                        xml.skip();
                    }
                }
            }
        }
        return draft;
    }

    /** An element without a number only sets whether the port is enabled. */
    private static void readPort(XmlCursor xml, String field, InstanceDraft.PortDraft port) {
        @Nullable String open = xml.attribute("enabled");
        if (open != null) {
            port.enabled(open);
        }
        String text = xml.text(field);
        if (!text.isBlank()) {
            port.number(text);
        }
    }

    private static void readLease(XmlCursor xml, InstanceDraft draft) {
        while (xml.nextChild()) {
            String element = xml.name();
            if (InstanceDraft.isLease(element)) {
                draft.lease(element, xml.text("leaseInfo." + element));
            } else {
                xml.skip();
            }
        }
    }

    private static void readDataCenter(XmlCursor xml, InstanceDraft draft) {
        String given = xml.attribute("class");
        // In XML the class is optional: the Go client fargo omits it.
        String className = given == null ? EurekaNames.PLAIN_DATA_CENTER : given;
        @Nullable String name = null;
        Map<String, String> metadata = new LinkedHashMap<>();
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "name" -> name = xml.text("dataCenterInfo.name");
                case "metadata" -> readPairs(xml, "dataCenterInfo.metadata", metadata::put);
                default -> xml.skip();
            }
        }
        draft.dataCenter(className, name, metadata);
    }

    private static void readPairs(XmlCursor xml, String field, BiConsumer<String, String> pairs) {
        while (xml.nextChild()) {
            String name = ElementNames.decode(xml.name());
            // The JSON reader rejects such names. One of them would break the JSON answers for all clients.
            if (name.length() > MAX_NAME_BYTES / 3 && EurekaJson.utf8(name).length > MAX_NAME_BYTES) {
                throw new InvalidInstanceException(field + " has a name of more than " + MAX_NAME_BYTES + " bytes");
            }
            String text = xml.textOrChild();
            String value = text == null ? NestedElements.json(xml) : text;
            // The JSON format uses this name for the type of a map, so it cannot be an entry.
            if (!name.equals("@class")) {
                pairs.accept(name, value);
            }
        }
    }
}
