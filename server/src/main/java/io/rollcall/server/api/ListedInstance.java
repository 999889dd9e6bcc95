package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An instance with its lease, in the list of its application.
 *
 * @param renewedSecondsAgo null for a persistent entry and for the copy of a remote, like {@code leaseSecondsLeft}
 * @param vouchedBy the other node that keeps the lease
 * @param checkProblem why the health check that a persistent entry asks for cannot run
 * @param held whether the instance seems dead, but stays listed
 * @param holdReason the name of a {@code HoldReason}; null unless it is held
 * @param skipped whether it is held, and gets no calls
 * @param remembered whether the instance comes from a last list, and its client has not returned since the restart.
 *     {@code renewedSecondsAgo} then counts from the restart, and the instance goes after {@code leaseSecondsLeft}
 * @param maintenance up to ten rules that cover the instance
 */
public record ListedInstance(
        String id,
        String status,
        @Nullable String overriddenStatus,
        String hostName,
        String ipAddr,
        @Nullable Integer port,
        @Nullable Integer securePort,
        String mode,
        String registeredAt,
        @Nullable Long renewedSecondsAgo,
        @Nullable Long leaseSecondsLeft,
        @Nullable String vouchedBy,
        @Nullable String health,
        @Nullable String checkProblem,
        boolean held,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String holdReason,
        boolean skipped,
        boolean remembered,
        boolean onlyThroughEureka,
        Map<String, String> metadata,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SetValue> values,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MaintenanceRuleDocument> maintenance) {

    /** The text that replaces the status of a skipped instance. */
    public static final String SKIPPED = "held and skipped (no traffic)";

    /**
     * A metadata entry that an operator has set. The weight has the name {@code rollcall.weight}.
     *
     * @param by empty unless the reader is an operator
     */
    public record SetValue(String name, String value, String by, String at) {}

    public boolean isPersistent() {
        return mode.equals("persistent");
    }

    /** With {@link #vouchedBy}, the time since that node last listed the instance. */
    public Duration sinceRenewal() {
        return Duration.ofSeconds(Objects.requireNonNullElse(renewedSecondsAgo, 0L));
    }

    public Duration leaseLeft() {
        return Duration.ofSeconds(Objects.requireNonNullElse(leaseSecondsLeft, 0L));
    }

    /** Whether a node of this cluster keeps a lease of the instance, or remembers one. */
    public boolean hasLease() {
        return renewedSecondsAgo != null;
    }
}
