package io.rollcall.server.protocol.v1.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/** The answer to {@code GET applications}. Tools poll it, so the registry writes it without this record. */
public record OverviewDocument(
        long version, int instances, @JsonProperty(required = true) List<Application> applications) {

    /** @param statuses number of instances by status */
    public record Application(String name, Map<String, Integer> statuses) {}
}
