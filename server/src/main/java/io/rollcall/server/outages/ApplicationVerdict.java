package io.rollcall.server.outages;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.compose.FailedOver;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of one application at one moment. The numbers include joined instances. After a failover, they count only the namespace's own instances.
 *
 * @param since when the trouble began; null if the application is healthy, or the node does not know
 * @param up the number of instances that are UP and not held
 * @param held the number of instances that are UP, but whose lease has expired
 * @param skipped how many of the held instances get no calls
 * @param instances the number of listed instances in any status
 * @param reason a human-readable clause, without a full stop
 * @param flapping the sorted ids of the flapping instances, even if the verdict is worse than FLAPPING
 * @param fallback the namespace or remote that serves the application after a failover
 */
public record ApplicationVerdict(
        StoredName application,
        VerdictKind verdict,
        @Nullable Instant since,
        int up,
        int held,
        int skipped,
        int instances,
        String reason,
        List<String> flapping,
        @Nullable Namespace fallback) {
    public static final Comparator<ApplicationVerdict> WORST_FIRST =
            Comparator.comparing(ApplicationVerdict::verdict).reversed().thenComparing(each -> each.application.text());

    Optional<FailedOver> failover(Instant now) {
        return Optional.ofNullable(fallback)
                .map(origin -> new FailedOver(
                        application.namespace().name(),
                        application.shown(),
                        origin.name(),
                        instances,
                        since == null
                                ? 0
                                : Math.max(0, Duration.between(since, now).toMillis())));
    }
}
