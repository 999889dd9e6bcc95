package io.rollcall.server.registry.compose;

import org.jspecify.annotations.Nullable;

/**
 * Why callers of a namespace with fallbacks get an application as they do. It is a document of the HTTP API.
 *
 * @param rank the name of a {@link Rank}; newer nodes may know more
 * @param origin the namespace or remote whose instances callers get; null if they get none
 * @param excepted whether {@code fallback-except} matches the application
 * @param held own instances that are held, at any node
 * @param drainedHere instances of fallbacks that are left out, because their address and port is drained here
 * @param servedHere those that are left out, because a living own instance serves their name or virtual address
 */
public record Ranking(
        String rank, @Nullable String origin, boolean excepted, int held, int drainedHere, int servedHere) {}
