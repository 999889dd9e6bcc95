package io.rollcall.server.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceFacts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An event of an instance that a node remembers.
 *
 * @param id of the instance; empty if the node is too old to say
 * @param node where it happened
 * @param event its name in the API
 * @param says what happened, as the end of a sentence about the instance
 * @param by who caused it; empty if the registry did, or if the caller may not see it
 */
record PastEvent(String id, Instant at, String node, String event, String says, Optional<String> by, int times) {
    private static PastEvent read(JsonNode event) {
        return new PastEvent(
                event.path("id").asText(),
                Instant.parse(event.path("at").asText()),
                PrintedText.printable(event.path("node").asText()),
                event.path("event").asText(),
                PrintedText.printable(event.path("says").asText()),
                InstanceFacts.text(event, "by"),
                event.path("times").asInt(1));
    }

    /**
     * Merges what several nodes remember, in the order of time. Of a write that all of them learned, the node that made it
     * knows the author and the exact time.
     */
    static List<PastEvent> merged(Collection<JsonNode> histories) {
        Map<String, PastEvent> events = new LinkedHashMap<>();
        for (JsonNode history : histories) {
            String node = history.path("node").asText();
            for (JsonNode each : history.path("events")) {
                PastEvent event = read(each);
                String write = each.path("write").asText(node + " " + events.size());
                boolean isAuthority =
                        event.by.isPresent() || each.path("node").asText().equals(node);
                events.merge(write, event, (known, other) -> isAuthority && known.by.isEmpty() ? other : known);
            }
        }
        return events.values().stream()
                .sorted(Comparator.comparing(PastEvent::at))
                .toList();
    }

    /** Returns the end of a sentence about the instance, with the author. */
    String withAuthor() {
        return says + by.map(author -> ", by " + author).orElse("");
    }

    /** Returns a line with the same time as in the logs of the nodes. */
    String line() {
        return lineBeginning("");
    }

    /** Same as {@link #line}, for a list with events of several instances. */
    String lineWithId() {
        return lineBeginning(PrintedText.printable(id) + " ");
    }

    void write(ObjectNode to) {
        to.put("at", at.toString())
                .put("node", node)
                .put("event", event)
                .put("says", says)
                .put("by", by.orElse(null))
                .put("times", times);
    }

    private String lineBeginning(String subject) {
        return at.truncatedTo(ChronoUnit.SECONDS) + " at " + node + ": " + subject + withAuthor()
                + (times > 1 ? " (" + times + " times)" : "");
    }
}
