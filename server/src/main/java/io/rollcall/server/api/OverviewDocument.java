package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answer to {@code GET applications}. Tools poll it, so the registry writes it without this record. */
public record OverviewDocument(long version, int instances, List<Application> applications) {

    /**
     * An application with the number of its instances by status.
     *
     * @param origin the first source; null if callers get own instances
     * @param sources the number of instances from each namespace or remote; empty unless there are several
     */
    public record Application(
            String name,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String origin,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> sources,
            Map<String, Integer> statuses) {}
}
