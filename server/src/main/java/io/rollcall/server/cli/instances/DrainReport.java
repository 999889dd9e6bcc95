package io.rollcall.server.cli.instances;

import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.drains.DrainDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Says in words which clients know of a drain.
 *
 * @param parts one for each namespace
 */
record DrainReport(Collection<DrainDocument> parts) {
    boolean isComplete() {
        return parts.stream().allMatch(DrainDocument::complete);
    }

    /** @param seemsDead whether all drained instances are held. That is no proof, and scripts read the time, so it stays */
    List<String> lines(boolean seemsDead) {
        List<String> lines = new ArrayList<>();
        int confirmed = sum(DrainDocument::confirmed);
        lines.add("Watchers that know of the drain: " + confirmed + ".");
        int sent = sum(DrainDocument::watchers) - confirmed;
        if (sent > 0) {
            lines.add("Watchers that were sent the drain, and do not confirm: " + sent + ".");
        }
        if (sum(DrainDocument::pollers) > 0) {
            long slowest = parts.stream()
                    .mapToLong(DrainDocument::slowestPollMillis)
                    .max()
                    .orElse(0);
            // Words.time would round down to minutes, and a shorter wait lets calls fail.
            long seconds = (slowest + 999) / 1_000;
            lines.add("Others ask from time to time. Wait another " + seconds + " s before you stop it.");
        }
        if (sum(DrainDocument::pollers) + sum(DrainDocument::watchers) > 0) {
            lines.add(
                    "Spring callers without the starter cache it for 35 s more. rollcall maintenance on waits for that too.");
        }
        if (seemsDead) {
            lines.add("It is held, and seems dead. You need to wait only if it still runs.");
        }
        return lines;
    }

    String missing() {
        Set<String> missing = new LinkedHashSet<>();
        int behind = sum(DrainDocument::behind);
        if (behind > 0) {
            missing.add(behind + " of " + (behind + sum(DrainDocument::watchers)) + " watching clients");
        }
        parts.stream().flatMap(part -> part.nodes().stream()).forEach(node -> {
            String state = node.state();
            if (state.equals("BEHIND") || (state.equals("UNANSWERED") && !node.dead())) {
                missing.add("node " + Words.printable(node.name())
                        + (state.equals("BEHIND") ? " lacks the change" : " does not answer"));
            }
        });
        return missing.isEmpty() ? "some clients" : String.join(", ", missing);
    }

    private int sum(ToIntFunction<DrainDocument> count) {
        return parts.stream().mapToInt(count).sum();
    }
}
