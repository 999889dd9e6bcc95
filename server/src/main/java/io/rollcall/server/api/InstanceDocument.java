package io.rollcall.server.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET instances/APP/ID}.
 *
 * @param version null for an ephemeral instance
 * @param stated the status that the instance itself registered
 * @param hiddenBy the fallback whose instances callers get in place of this one
 * @param addressProblem why {@code addresses.allow} would refuse it, if it were not listed
 * @param holdReason as in {@link ListedInstance}
 * @param stillOffered sentences on why callers get it as UP, although it is held
 * @param promoted whether it is a standby to which an undrain returns the override UP
 * @param instance in Eureka's format
 */
public record InstanceDocument(
        @JsonProperty(required = true) String mode,
        @Nullable Long version,
        String status,
        @Nullable String overriddenStatus,
        String stated,
        @Nullable String health,
        @Nullable HealthCheck check,
        @JsonInclude(NON_NULL) @Nullable String hiddenBy,
        @JsonInclude(NON_NULL) @Nullable String addressProblem,
        @JsonInclude(NON_NULL) @Nullable String holdReason,
        @JsonInclude(NON_NULL) @Nullable String stillOffered,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean promoted,
        JsonNode instance) {

    public InstanceDocument with(HealthCheck other) {
        return new InstanceDocument(
                mode,
                version,
                status,
                overriddenStatus,
                stated,
                health,
                other,
                hiddenBy,
                addressProblem,
                holdReason,
                stillOffered,
                promoted,
                instance);
    }

    /** The numbers are missing unless this node runs the check. */
    public record HealthCheck(
            String standing,
            @Nullable String what,
            @Nullable String target,
            @Nullable String node,
            @Nullable String says,
            @JsonInclude(NON_NULL) @Nullable Integer goods,
            @JsonInclude(NON_NULL) @Nullable Integer bads,
            @JsonInclude(NON_NULL) @Nullable Long verdictMillis,
            @JsonInclude(NON_NULL) @Nullable Long delayMillis,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pending,
            @JsonInclude(NON_NULL) @Nullable String permittedBy) {}
}
