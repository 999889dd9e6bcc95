package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer to {@code GET protection}: the instances that self-preservation holds, and why. */
public record ProtectionDocument(
        boolean active,
        @Nullable String since,
        @Nullable String reason,
        List<Held> held,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SilentNode> silentNodes) {

    public record Held(String app, String id) {}

    public record SilentNode(String node, String since, String until, String reason, List<Held> held) {}
}
