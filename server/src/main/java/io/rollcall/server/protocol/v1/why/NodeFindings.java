package io.rollcall.server.protocol.v1.why;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.v1.document.HistoryDocument;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows of an instance.
 *
 * @param facts empty if the node does not list it
 * @param unknown says that the node does not list it, with a name that was probably meant; empty if it does
 * @param elsewhere the applications in other namespaces and groups that have the instance
 * @param history what it remembers; null if it cannot say
 * @param story what it knows now, in sentences
 */
public record NodeFindings(
        String node,
        Optional<InstanceFacts> facts,
        String unknown,
        List<StoredName> elsewhere,
        @Nullable HistoryDocument history,
        List<String> story) {}
