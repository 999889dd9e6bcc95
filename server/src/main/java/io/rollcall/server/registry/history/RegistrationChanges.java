package io.rollcall.server.registry.history;

import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a new registration of an id has another address, virtual address or version. It shows no other metadata,
 * because that can contain the password of a health check.
 *
 * @param text such as "; now address 10.0.0.1:81 (was 10.0.0.1:80)"; empty if none of the three has changed
 * @param address the new address; null if it has not changed
 */
record RegistrationChanges(String text, @Nullable InstanceAddress address) {
    private static final String METADATA = "\"metadata\":";
    private static final String VERSION = "\"version\":\"";

    /** Searches the JSON as text, because decoding both instances would add half to the cost of a registration. */
    static RegistrationChanges of(EncodedInstance before, EncodedInstance now) {
        String old = new String(before.members(), StandardCharsets.UTF_8);
        String next = new String(now.members(), StandardCharsets.UTF_8);
        // The address precedes the metadata.
        int metadata = next.indexOf(METADATA);
        StringBuilder text = new StringBuilder();
        InstanceAddress address = null;
        if (!next.regionMatches(0, old, 0, metadata)) {
            InstanceAddress from = InstanceAddress.decode(before);
            InstanceAddress to = InstanceAddress.decode(now);
            if (from != null && to != null && !from.describe().equals(to.describe())) {
                address = to;
                text.append("; now address " + to.describe() + " (was " + from.describe() + ")");
            }
        }
        add(text, "virtual address", before.vips(), now.vips());
        add(text, "version", version(old), version(next));
        return new RegistrationChanges(text.toString(), address);
    }

    /** Returns the value with JSON's escapes. */
    private static @Nullable String version(String json) {
        int key = json.indexOf(VERSION);
        if (key < 0) {
            return null;
        }
        int end = key + VERSION.length();
        while (end < json.length() && json.charAt(end) != '"') {
            end += json.charAt(end) == '\\' ? 2 : 1;
        }
        return json.substring(key + VERSION.length(), Math.min(end, json.length()));
    }

    private static void add(StringBuilder text, String name, @Nullable String before, @Nullable String now) {
        if (!Objects.equals(before, now)) {
            text.append(text.isEmpty() ? "; now " : ", ")
                    .append(name + " " + shown(now) + " (was " + shown(before) + ")");
        }
    }

    private static String shown(@Nullable String value) {
        return value == null ? "none" : Excerpt.of(value);
    }
}
