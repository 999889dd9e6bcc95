package io.rollcall.server.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.WritableText;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The body of {@code PATCH instances/APP/ID}. A missing field stays as it is, and null removes a metadata entry. */
public record EntryDocument(
        @Nullable String hostName,
        @Nullable String ipAddr,
        @Nullable Integer port,
        Map<String, @Nullable String> metadata) {
    private static final Set<String> FIELDS = Set.of("hostName", "ipAddr", "port", "metadata");
    private static final String FORM =
            "send a JSON object with some of hostName, ipAddr, port and metadata, such as {\"port\": 5432}";

    /** Throws an {@link InvalidInstanceException} also for an unknown field, so that no change is ignored. */
    public static EntryDocument parse(byte[] body) {
        try {
            JsonNode json = Documents.parse(body);
            if (json.isEmpty() || !json.properties().stream().allMatch(field -> FIELDS.contains(field.getKey()))) {
                throw new InvalidInstanceException(FORM);
            }
            EntryDocument edit = Documents.read(json, EntryDocument.class);
            requireHost("hostName", edit.hostName);
            requireHost("ipAddr", edit.ipAddr);
            return edit;
        } catch (IOException malformed) {
            // The parser's message may quote a password.
            throw new InvalidInstanceException(FORM);
        }
    }

    private static void requireHost(String field, @Nullable String host) {
        if (host != null) {
            WritableText.require(field, host);
            HostAndPort.requireNoPort(field, host);
        }
    }
}
