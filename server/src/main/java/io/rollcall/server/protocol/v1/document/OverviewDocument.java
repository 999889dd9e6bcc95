package io.rollcall.server.protocol.v1.document;

import java.util.List;
import java.util.Map;

/** The answer to {@code GET applications}. Tools poll it, so the registry writes it without this record. */
public record OverviewDocument(long version, int instances, List<Application> applications) {

    /** An application with the number of its instances by status. */
    public record Application(String name, Map<String, Integer> statuses) {}
}
