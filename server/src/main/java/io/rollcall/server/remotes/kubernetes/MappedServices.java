package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.registry.compose.ServiceNote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one reading.
 *
 * @param leftOut has the name of each Service as its id
 * @param notes what the owners of the Services should know, including the reasons in {@code leftOut}
 * @param unread why the API server has refused each namespace that the reading lacks
 */
public record MappedServices(
        List<Application> applications,
        List<UnusableInstance> leftOut,
        List<ServiceNote> notes,
        SortedMap<String, String> unread) {
    private static final int MAX_EXAMPLES = 8;

    /** Names the unread namespaces, with the cause for the first one. */
    public Optional<String> failure() {
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        String names = unread.keySet().stream().limit(MAX_EXAMPLES).collect(Collectors.joining(", "));
        String more = unread.size() > MAX_EXAMPLES ? " and " + (unread.size() - MAX_EXAMPLES) + " more" : "";
        return Optional.of("the API server lists all namespaces except " + names + more + ": "
                + unread.get(unread.firstKey()) + "; if a namespace was deleted, remove it from the remote");
    }

    /** Returns a sentence about the Services that the reading lacks, or an empty text. */
    String summary() {
        if (leftOut.isEmpty()) {
            // With cluster-wide rights, a misspelled namespace gives an empty list and no error.
            return applications.isEmpty() ? "No Service has an endpoint. Check namespace= and label=." : "";
        }
        Map<String, List<UnusableInstance>> byReason = leftOut.stream()
                .collect(Collectors.groupingBy(UnusableInstance::reason, TreeMap::new, Collectors.toList()));
        return byReason.values().stream()
                .limit(MAX_EXAMPLES)
                .map(same -> same.get(0).id() + (same.size() > 1 ? " and " + (same.size() - 1) + " more" : "") + " ("
                        + same.get(0).reason() + ")")
                .collect(Collectors.joining(", ", "Services that are left out: " + leftOut.size() + ", such as ", "."));
    }
}
