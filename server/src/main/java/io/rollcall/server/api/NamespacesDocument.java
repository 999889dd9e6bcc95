package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET namespaces}.
 *
 * @param namespaces sorted by name
 */
public record NamespacesDocument(List<Listed> namespaces) {
    /**
     * One namespace.
     *
     * @param digest equal at nodes whose own instances are equal; null unless the request asks for it
     */
    public record Listed(
            String name,
            int applications,
            int instances,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String digest) {}
}
