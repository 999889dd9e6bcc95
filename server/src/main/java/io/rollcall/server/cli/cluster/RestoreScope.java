package io.rollcall.server.cli.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.protocol.v1.backup.RestorePlan;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces that a restore may change.
 *
 * @param chosen null for all namespaces
 * @param ignored the namespace of {@code ROLLCALL_NAMESPACE}, which the user may expect to be the only one
 */
record RestoreScope(@Nullable Namespace chosen, @Nullable Namespace ignored, Console console) {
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

    void warnOfVariable() {
        if (ignored != null) {
            console.err()
                    .println("rollcall: this command ignores ROLLCALL_NAMESPACE, and restores all namespaces;"
                            + " to restore only " + ignored + ", add --namespace " + ignored);
        }
    }

    /** Refuses a namespace that the file lacks, because its name may be misspelled. */
    void requireEntries(RestorePlan plan, Path file) {
        if (chosen != null && plan.saved() == 0) {
            throw CommandFailedException.refused("nothing was restored: " + file + " has no entries" + phrase()
                    + (plan.savedNamespaces().isEmpty() ? "" : ", only of " + names(plan.savedNamespaces())));
        }
    }

    /** Asks at a terminal before the restore changes a namespace that the ignored variable does not name. */
    void confirmOtherNamespaces(RestorePlan plan) {
        Optional<Console.Prompt> prompt = console.terminal().get();
        if (ignored == null || prompt.isEmpty()) {
            return;
        }
        List<Namespace> others = Stream.concat(plan.missing().stream(), plan.changed().stream())
                .map(Namespace::of)
                .distinct()
                .filter(namespace -> !namespace.equals(ignored))
                .sorted()
                .toList();
        if (others.isEmpty()) {
            return;
        }
        String question =
                "This changes entries outside " + ignored + ", in " + names(others) + ". Restore anyway? [y/N] ";
        if (!prompt.get().ask(question).strip().matches("(?i)y|yes")) {
            throw CommandFailedException.refused("the restore was not confirmed, so nothing was changed");
        }
    }

    private static String names(Collection<Namespace> namespaces) {
        int more = namespaces.size() - MAX_NAMES;
        return namespaces.stream().limit(MAX_NAMES).map(Namespace::name).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
