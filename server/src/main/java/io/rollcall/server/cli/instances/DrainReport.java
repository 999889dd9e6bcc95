package io.rollcall.server.cli.instances;

import io.rollcall.server.api.DrainDocument;
import io.rollcall.server.platform.logging.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Says in words which clients know of a drain. */
record DrainReport(DrainDocument document) {
    boolean isComplete() {
        return document.complete();
    }

    /** @param seemsDead whether the instance is held. That is no proof, and scripts read the time, so it stays */
    List<String> lines(boolean seemsDead) {
        List<String> lines = new ArrayList<>();
        int confirmed = document.confirmed();
        lines.add("Watchers that know of the drain: " + confirmed + ".");
        int sent = document.watchers() - confirmed;
        if (sent > 0) {
            lines.add("Watchers that were sent the drain, and do not confirm: " + sent + ".");
        }
        if (document.pollers() > 0) {
            // Words.time would round down to minutes, and a shorter wait lets calls fail.
            long seconds = (document.slowestPollMillis() + 999) / 1_000;
            lines.add("Other clients poll. Wait another " + seconds + " s before you stop it.");
        } else if (document.watchers() > 0) {
            lines.add(
                    "Callers with Spring Cloud Alibaba cache it for 35 s more. rollcall maintenance on waits for that too.");
        }
        if (seemsDead) {
            lines.add("It is held, and seems dead. You need to wait only if it still runs.");
        }
        return lines;
    }

    String missing() {
        Set<String> missing = new LinkedHashSet<>();
        int behind = document.behind();
        if (behind > 0) {
            missing.add(behind + " of " + (behind + document.watchers()) + " watching clients");
        }
        document.nodes().forEach(node -> {
            String state = node.state();
            if (state.equals("BEHIND") || (state.equals("UNANSWERED") && !node.dead())) {
                missing.add("node " + Words.printable(node.name())
                        + (state.equals("BEHIND") ? " lacks the change" : " does not respond"));
            }
        });
        return missing.isEmpty() ? "some clients" : String.join(", ", missing);
    }
}
