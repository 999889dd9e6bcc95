package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The answer to {@code GET applications/APP}.
 *
 * @param unlisted the namespace's own instances that callers do not get, because another source replaces them
 * @param omitted the number of ordinary instances that {@code brief=true} has left out
 */
public record ApplicationDocument(
        @JsonProperty(required = true) String name,
        List<ListedInstance> instances,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ListedInstance> unlisted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int omitted) {}
