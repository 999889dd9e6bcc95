package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET identity}: who the caller is, and what it may do.
 *
 * @param name null on a node without access file
 * @param patterns the applications that the role {@code register} may change
 * @param namespaces patterns of the namespaces to which the role is limited; empty if its line names none
 */
public record IdentityDocument(
        @Nullable String name,
        @JsonProperty(required = true) String role,
        List<String> patterns,
        List<String> namespaces) {}
