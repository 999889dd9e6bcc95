package io.rollcall.server.registry.verdict;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.holds.Census;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The facts that an application's verdict depends on. {@link #verdict} derives the verdict from them.
 *
 * @param fallback the namespace or remote from which the application is borrowed; null without a failover
 * @param isCutOff whether this node is cut off from most other nodes
 */
record Facts(Census census, Past past, @Nullable Namespace fallback, boolean isCutOff) {
    /**
     * The recent history of the application, which the current list does not show.
     *
     * @param expired how many instances have expired recently and have not returned
     * @param hasCrashed whether the last instance to leave did so recently, and by expiry instead of a clean stop
     * @param isAskedFor whether a caller has recently looked up the application while it had no living instance
     */
    record Past(int expired, List<String> flapping, boolean hasCrashed, boolean isAskedFor) {
        static final Past NONE = new Past(0, List.of(), false, false);
    }

    /** Returns the verdict; empty if the application has no instance, no recent crash, no caller and no fallback. */
    Optional<VerdictKind> verdict() {
        boolean hasFailures = census.held() + census.down() > 0;
        if (census.living() == 0) {
            if (fallback != null) {
                return Optional.of(VerdictKind.FAILED_OVER);
            }
            if (hasFailures || past.hasCrashed || past.isAskedFor) {
                // A node that is cut off reports no outage, because the instances may be renewing at other nodes.
                return Optional.of(isCutOff ? VerdictKind.DEGRADED : VerdictKind.UNAVAILABLE);
            }
            if (census.total() == 0) {
                return Optional.empty();
            }
        }
        if (!past.flapping.isEmpty()) {
            return Optional.of(VerdictKind.FLAPPING);
        }
        return Optional.of(
                hasFailures || past.expired > 0 || census.living() == 0 ? VerdictKind.DEGRADED : VerdictKind.HEALTHY);
    }

    String reason() {
        List<String> parts = new ArrayList<>();
        parts.add(census.total() == 0 ? "no instance is left" : census.living() + " of " + census.total() + " up");
        count(parts, census.down(), "down");
        count(parts, census.held() - census.skipped(), "held");
        count(parts, census.skipped(), census.skipped() == 1 ? "held, gets no calls" : "held, get no calls");
        count(parts, census.starting(), "starting");
        count(parts, census.drained(), "out of service");
        count(parts, past.flapping.size(), "flapping");
        if (census.living() == 0 && past.hasCrashed) {
            parts.add("the last one expired");
        } else {
            count(parts, past.expired, "expired lately");
        }
        if (fallback != null) {
            parts.add("callers get the instances of " + fallback.name());
        } else if (census.living() == 0 && isCutOff) {
            parts.add("but this node is cut off from most nodes");
        } else if (census.living() == 0 && past.isAskedFor) {
            parts.add("and callers still ask for it");
        }
        return String.join(", ", parts);
    }

    private static void count(List<String> parts, int number, String what) {
        if (number > 0) {
            parts.add(number + " " + what);
        }
    }
}
