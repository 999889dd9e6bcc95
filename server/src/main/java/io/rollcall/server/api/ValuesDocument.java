package io.rollcall.server.api;

import java.util.List;

/**
 * The answer to {@code PATCH applications/APP/values}.
 *
 * @param changed the ids of the instances that matched
 */
public record ValuesDocument(List<String> changed) {}
