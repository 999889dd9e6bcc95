package io.rollcall.server.cli.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.backup.RestorePlan;
import io.rollcall.server.cli.console.CommandFailedException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces that a restore may change.
 *
 * @param chosen null for all namespaces
 */
record RestoreScope(@Nullable Namespace chosen) {
    private static final int MAX_NAMES = 10;

    boolean contains(InstanceKey key) {
        return chosen == null || chosen.contains(key);
    }

    @Nullable
    String name() {
        return chosen == null ? null : chosen.name();
    }

    /** Returns the words that follow "entries" in a message. */
    String phrase() {
        return chosen == null ? "" : " of the namespace " + chosen;
    }

    /** Refuses a namespace that the file lacks, because its name may be misspelled. */
    void requireEntries(RestorePlan plan, Path file) {
        if (chosen != null && plan.saved() == 0) {
            throw CommandFailedException.refused("nothing was restored: " + file + " has no entries" + phrase()
                    + (plan.savedNamespaces().isEmpty() ? "" : ", only of " + names(plan.savedNamespaces())));
        }
    }

    private static String names(Collection<Namespace> namespaces) {
        int more = namespaces.size() - MAX_NAMES;
        return namespaces.stream().limit(MAX_NAMES).map(Namespace::name).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
