package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the instances that match a selector, sorted by application and id.
 *
 * @param next the parameter {@code after} for the next page; null on the last page
 * @param notes where else a selected host has instances, or that it has none; only on the first page
 */
public record SelectionDocument(
        List<Located> instances,
        @Nullable String next,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes) {

    /**
     * An instance and where it runs.
     *
     * @param address what callers connect to, with the port
     * @param held whether any node keeps the instance beyond its lease
     * @param skipped whether it is held, and gets no calls
     */
    public record Located(
            String namespace,
            String app,
            String id,
            String host,
            @Nullable String zone,
            String address,
            String status,
            @Nullable String overriddenStatus,
            String mode,
            boolean held,
            boolean skipped,
            boolean inMaintenance) {}
}
