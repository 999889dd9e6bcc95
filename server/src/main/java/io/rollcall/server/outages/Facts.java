package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.outages.OutagePolicy.Expectation;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.holds.Census;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The facts that an application's verdict depends on. {@link #verdict} derives the verdict from them.
 *
 * @param unconfirmed the pods that are UP in a stale copy; the census omits them
 * @param fallback the namespace or remote from which the application is borrowed; null without a failover
 * @param isCutOff whether this node is cut off from most other nodes
 */
record Facts(
        Census census,
        int unconfirmed,
        Remaining remaining,
        Past past,
        Expectation expectation,
        @Nullable Namespace fallback,
        boolean isCutOff) {
    static final Facts RETIRED = new Facts(Census.NONE, 0, Remaining.NONE, Past.NONE, Expectation.RETIRED, null, false);

    /**
     * The listed instances of an application without a living one.
     *
     * @param hasFailure whether one that is not drained is DOWN, UNKNOWN or held
     * @param isStarting whether one that is not drained is STARTING
     */
    record Remaining(boolean hasFailure, boolean isStarting, boolean wasUp) {
        static final Remaining NONE = new Remaining(false, false, false);

        static Remaining of(List<LiveInstance> instances) {
            return new Remaining(
                    instances.stream().anyMatch(each -> !each.isDrained() && each.status() != InstanceStatus.STARTING),
                    instances.stream().anyMatch(each -> !each.isDrained() && each.status() == InstanceStatus.STARTING),
                    instances.stream().anyMatch(each -> each.lease().serviceUpAtMillis() > 0));
        }
    }

    /** How an application has lost its last living instance. */
    enum Loss {
        /** No instance was living within a day. */
        NONE,
        STOP,
        CRASH,
        /** This node has dropped its copy of the pods. */
        DROP,
        /** The application was unavailable for too long to count as stopped. */
        OUTAGE
    }

    /**
     * The recent history of the application, which the current list does not show.
     *
     * @param expired how many instances have expired recently and have not returned
     * @param wasOptional whether the last instance that left or failed had the metadata {@code rollcall.optional}
     */
    record Past(
            int expired,
            List<String> flapping,
            Loss loss,
            boolean isStartOverdue,
            boolean wasOptional,
            boolean isRetired) {
        static final Past NONE = new Past(0, List.of(), Loss.NONE, false, false, false);
    }

    /**
     * Returns the verdict by the table of docs/internals/outages.md; empty if the application is gone and not missed.
     */
    Optional<VerdictKind> verdict() {
        if (census.living() > 0) {
            // A job that ends without a cancel returns at each run.
            if (!past.flapping.isEmpty() && expectation != Expectation.OPTIONAL) {
                return Optional.of(VerdictKind.FLAPPING);
            }
            return Optional.of(
                    census.held() + census.down() + past.expired + unconfirmed > 0
                            ? VerdictKind.DEGRADED
                            : VerdictKind.HEALTHY);
        }
        if (fallback != null) {
            return Optional.of(VerdictKind.FAILED_OVER);
        }
        // Callers still get these pods, and the remote has an alert of its own.
        if (unconfirmed > 0) {
            return Optional.of(VerdictKind.DEGRADED);
        }
        // A node that is cut off reports no outage, because the instances may be renewing at other nodes.
        return outage().map(kind -> isCutOff ? VerdictKind.DEGRADED : kind)
                .or(() -> census.total() > 0 ? Optional.of(VerdictKind.DEGRADED) : Optional.empty());
    }

    private Optional<VerdictKind> outage() {
        if (expectation == Expectation.OPTIONAL || expectation == Expectation.RETIRED) {
            return Optional.empty();
        }
        if (expectation == Expectation.REQUIRED || isFailing() || (past.loss != Loss.NONE && past.loss != Loss.STOP)) {
            return Optional.of(VerdictKind.UNAVAILABLE);
        }
        return past.loss == Loss.STOP ? Optional.of(VerdictKind.STOPPED) : Optional.empty();
    }

    /** Whether a listed instance should be living, and none is. */
    boolean isFailing() {
        return unconfirmed == 0 && (remaining.hasFailure || (remaining.isStarting && past.isStartOverdue));
    }

    int listed() {
        return census.total() + unconfirmed;
    }

    String reason() {
        List<String> parts = new ArrayList<>();
        parts.add(listed() == 0 ? "no instance is left" : census.living() + " of " + listed() + " up");
        count(parts, unconfirmed, "in a stale copy of Kubernetes");
        count(parts, census.down(), "down");
        count(parts, census.held() - census.skipped(), "held (suspected dead)");
        count(parts, census.skipped(), ListedInstance.SKIPPED);
        count(parts, census.starting(), "starting");
        count(parts, census.drained(), "out of service");
        count(parts, past.flapping.size(), "flapping");
        if (census.living() == 0 && past.loss == Loss.CRASH) {
            parts.add("the last one expired");
        } else if (census.living() == 0 && past.loss == Loss.DROP) {
            parts.add("this node has dropped its copy of the pods");
        } else {
            count(parts, past.expired, (listed() > 0 ? "more " : "") + "expired in the last 10 min and did not return");
        }
        if (fallback != null) {
            parts.add("callers get the instances of " + fallback.name());
        } else if (census.living() == 0 && isCutOff) {
            parts.add("but this node is cut off from most nodes");
        } else if (census.living() == 0 && expectation != Expectation.DEFAULT) {
            parts.add("and it is " + Words.words(expectation.name()));
        } else if (census.living() == 0 && past.loss == Loss.OUTAGE && !isFailing()) {
            parts.add("after a failure");
        }
        return String.join(", ", parts);
    }

    private static void count(List<String> parts, int number, String what) {
        if (number > 0) {
            parts.add(number + " " + what);
        }
    }
}
