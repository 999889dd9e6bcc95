package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The answer to {@code POST raft/entries}.
 *
 * @param left entries that stay as they are
 */
public record RestoreDocument(@JsonProperty(required = true) int restored, List<Left> left) {

    public record Left(String app, String id, String why) {}
}
