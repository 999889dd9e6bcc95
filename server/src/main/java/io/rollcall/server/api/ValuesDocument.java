package io.rollcall.server.api;

import java.util.List;

/**
 * The answer to {@code PATCH applications/APP/values}.
 *
 * @param changed the ids of the instances whose values differ now
 * @param unchanged the ids of the other instances that matched
 */
public record ValuesDocument(List<String> changed, List<String> unchanged) {}
