package io.rollcall.server.outages;

import io.rollcall.client.wire.Namespace;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ApplicationVerdict} in the HTTP API.
 *
 * @param verdict the name of a verdict; newer nodes may know more
 * @param since an ISO 8601 time
 */
public record VerdictDocument(
        String name,
        String namespace,
        String verdict,
        @Nullable String since,
        int up,
        int held,
        int skipped,
        int instances,
        String reason,
        List<String> flapping,
        @Nullable String fallback) {
    /** Several applications, the worst first. */
    public record Listing(List<VerdictDocument> applications) {}

    /**
     * The answer to a retirement.
     *
     * @param unconfirmed the nodes that may still report the outage
     */
    public record Retired(List<String> unconfirmed) {}

    public static VerdictDocument of(ApplicationVerdict found) {
        Instant since = found.since();
        Namespace fallback = found.fallback();
        return new VerdictDocument(
                found.application().shown(),
                found.application().namespace().name(),
                found.verdict().name(),
                since == null ? null : since.truncatedTo(ChronoUnit.MILLIS).toString(),
                found.up(),
                found.held(),
                found.skipped(),
                found.instances(),
                found.reason(),
                found.flapping(),
                fallback == null ? null : fallback.name());
    }
}
