package io.rollcall.server.registry.selectors;

import io.rollcall.client.model.Destination;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.server.platform.network.Placement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields that rules can name from the JSON of one statement, each at its first use. It decodes only unusual
 * statements, because each registration passes here under the replica's lock. Not thread-safe.
 */
public final class StatementFields {
    /** The brace excludes the metadata of an Amazon data centre. A value cannot contain the unescaped quotes. */
    private static final String METADATA = "},\"metadata\":{";

    private final EncodedInstance statement;
    private @Nullable String json;
    private boolean hasEscapes;
    private @Nullable Placement hosts;
    private @Nullable Collection<Map.Entry<String, String>> metadata;

    public StatementFields(EncodedInstance statement) {
        this.statement = statement;
    }

    private String json() {
        if (json == null) {
            json = new String(statement.members(), StandardCharsets.UTF_8);
            hasEscapes = json.indexOf('\\') >= 0;
        }
        return json;
    }

    /** The host name and the IP address. The result may lack the zone. */
    public Placement hosts() {
        if (hosts == null) {
            String hostName = plainValue("\"hostName\":\"");
            String ipAddr = plainValue("\"ipAddr\":\"");
            hosts = hostName == null || ipAddr == null
                    ? Placement.of(statement.instance())
                    : new Placement(hostName, ipAddr, "");
        }
        return hosts;
    }

    /** Like {@link #hosts}, with the zone. */
    public Placement placement() {
        return new Placement(hosts().hostName(), hosts().ipAddr(), zone());
    }

    private @Nullable String plainValue(String prefix) {
        int start = json().indexOf(prefix);
        return start < 0 ? null : plainText(start + prefix.length());
    }

    /** Returns the text up to the next quote; null if it has an escape. */
    private @Nullable String plainText(int start) {
        String text = json().substring(start, json().indexOf('"', start));
        return hasEscapes && text.indexOf('\\') >= 0 ? null : text;
    }

    String zone() {
        String zone = "";
        for (var pair : metadata()) {
            zone = pair.getKey().equals(Destination.ZONE) ? pair.getValue().strip() : zone;
        }
        return zone.isEmpty() && json().contains("availability-zone")
                ? Placement.of(statement.instance()).zone()
                : zone.toLowerCase(Locale.ROOT);
    }

    Collection<Map.Entry<String, String>> metadata() {
        if (metadata == null) {
            metadata = Objects.requireNonNullElseGet(
                    plainMetadata(), () -> statement.instance().metadata().entrySet());
        }
        return metadata;
    }

    private @Nullable List<Map.Entry<String, String>> plainMetadata() {
        int start = json().indexOf(METADATA);
        if (start < 0 || !json().startsWith("\"", start + METADATA.length())) {
            return null;
        }
        List<Map.Entry<String, String>> pairs = new ArrayList<>();
        // Each pair has the form ,"key":"value" with a brace in place of the first comma.
        for (int at = start + METADATA.length() - 1; json().charAt(at) != '}'; ) {
            String key = plainText(at + 2);
            String value = key == null ? null : plainText(at + key.length() + 5);
            if (key == null || value == null) {
                return null;
            }
            pairs.add(Map.entry(key, value));
            at += key.length() + value.length() + 6;
        }
        // Eureka's format marks empty metadata with this key.
        return pairs.get(0).getKey().equals("@class") ? pairs.subList(1, pairs.size()) : pairs;
    }
}
