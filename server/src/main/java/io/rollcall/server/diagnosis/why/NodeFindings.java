package io.rollcall.server.diagnosis.why;

import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows of an instance.
 *
 * @param facts empty if the node does not list the instance
 * @param unknown the message for an instance that is not listed, which may suggest a similar name; otherwise empty
 * @param elsewhere the applications in other namespaces and groups that have the instance
 * @param history the instance's past events; null if the node cannot report them
 * @param story the instance's present state, in sentences
 */
public record NodeFindings(
        String node,
        Optional<InstanceFacts> facts,
        String unknown,
        List<StoredName> elsewhere,
        @Nullable HistoryDocument history,
        List<String> story) {}
