package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of one entry's health check as this node sees it, for the native API.
 *
 * @param check what is checked, such as {@code http GET /health, expecting 200-299}; empty if nothing is
 * @param says why the entry is not checked, or the last result
 * @param isPending whether the node has yet to apply a change of the entry, or to look up its host
 * @param permittedBy the line of a configuration that would permit a refused target
 */
public record CheckState(
        Standing standing,
        String check,
        @Nullable String target,
        @Nullable String node,
        String says,
        @Nullable Findings findings,
        boolean isPending,
        @Nullable String permittedBy) {

    /** Whether a check is configured that never runs, so that the entry stays up whatever happens to it. */
    public boolean cannotRun() {
        return standing == Standing.REFUSED || standing == Standing.BROKEN;
    }

    public enum Standing {
        CHECKED,
        /** Another node checks the entry, or no node is ready. */
        ELSEWHERE,
        /** A check is configured, but the allow list does not permit its target. */
        REFUSED,
        /** A check is configured, but its configuration is invalid. */
        BROKEN,
        UNCHECKED
    }

    /**
     * The results of the health check at this node.
     *
     * @param healthStatusFor the time since the health status changed, or since this node took over the check if that was later
     * @param delay the current interval between two attempts, without jitter
     */
    public record Findings(
            @Nullable InstanceStatus healthStatus,
            Duration healthStatusFor,
            @Nullable Duration lastResultAgo,
            int goods,
            int bads,
            Duration delay) {}
}
