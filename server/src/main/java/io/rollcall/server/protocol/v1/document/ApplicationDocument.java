package io.rollcall.server.protocol.v1.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** The answer to {@code GET applications/APP}. */
public record ApplicationDocument(@JsonProperty(required = true) String name, List<ListedInstance> instances) {}
