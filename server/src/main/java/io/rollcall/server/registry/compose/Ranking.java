package io.rollcall.server.registry.compose;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Why callers of a namespace with fallbacks get an application as they do. It is a document of the HTTP API.
 *
 * @param rank the name of a {@link Rank}; newer nodes may know more
 * @param origin the namespace or remote whose instances callers get, the first of several; null if they get none
 * @param excepted whether {@code fallback-except} matches the application
 * @param persistentExcepted whether {@code fallback-except-persistent} applies to it, because a source has such entries
 * @param held own instances that are held, at any node
 * @param drainedHere instances of fallbacks that are left out, because their address and port, or their host, is drained here
 * @param servedHere those that are left out, because a living own instance serves their name or virtual address
 * @param joined how many instances callers get from each joined source
 */
public record Ranking(
        String rank,
        @Nullable String origin,
        boolean excepted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean persistentExcepted,
        int held,
        int drainedHere,
        int servedHere,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> joined) {}
