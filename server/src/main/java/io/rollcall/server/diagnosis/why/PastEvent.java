package io.rollcall.server.diagnosis.why;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.PodHistory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event of an instance that a node remembers.
 *
 * @param id the id of the instance
 * @param node where it happened
 * @param event its name in the API
 * @param says what happened, as the end of a sentence about the instance
 * @param by who caused it; empty if the registry did, or if the client may not see it
 * @param limit the cause of a refusal; empty if the node does not name one
 * @param address the IP address and port, unless the event is an ordinary registration or a conflict; likewise {@code host}
 */
public record PastEvent(
        String id,
        Instant at,
        String node,
        String event,
        String says,
        Optional<String> by,
        int times,
        String limit,
        @Nullable String address,
        @Nullable String host) {

    /** Two nodes usually see the same change within this time, even if they poll Kubernetes for it. */
    private static final Duration POLL_SKEW = Duration.ofSeconds(30);

    private static PastEvent read(HistoryDocument.Event event) {
        return new PastEvent(
                event.id(),
                Instant.parse(event.at()),
                Words.printable(event.node()),
                event.event(),
                Words.printable(event.says()),
                Optional.ofNullable(event.by()).map(Words::printable),
                event.times(),
                Objects.toString(event.limit(), ""),
                event.address(),
                event.host());
    }

    /**
     * Merges what several nodes remember, in the order of time. Of a write that all of them learned, the node that made it
     * knows the author and the exact time. Each node records holds, maintenance and changes of pods itself, and the
     * earliest of these events stays.
     */
    public static List<PastEvent> merged(Stream<? extends @Nullable HistoryDocument> histories) {
        Map<String, PastEvent> events = new LinkedHashMap<>();
        // Sorted, so that the result is the same whichever node merges.
        for (HistoryDocument history : histories
                .filter(Objects::nonNull)
                .map(HistoryDocument.class::cast)
                .sorted(Comparator.comparing(HistoryDocument::node))
                .toList()) {
            String node = history.node();
            for (HistoryDocument.Event each : history.events()) {
                PastEvent event = read(each);
                String write = Objects.toString(each.write(), node + " " + events.size());
                boolean isAuthority = event.by.isPresent() || each.node().equals(node);
                events.merge(write, event, (known, other) -> isAuthority && known.by.isEmpty() ? other : known);
            }
        }
        Map<List<String>, PastEvent> kept = new HashMap<>();
        Map<String, String> lastMaintenance = new HashMap<>();
        List<PastEvent> merged = new ArrayList<>();
        for (PastEvent event : events.values().stream()
                .sorted(Comparator.comparing(PastEvent::at))
                .toList()) {
            List<String> change = Arrays.asList(event.id, event.says);
            if (!event.repeats(kept.get(change), lastMaintenance.get(event.id))) {
                if (event.event.startsWith("MAINTENANCE_")) {
                    lastMaintenance.put(event.id, event.event);
                }
                kept.put(change, event);
                merged.add(event);
            }
        }
        return merged;
    }

    /** A node that was paused or cut off records the present state of maintenance at any later time. */
    private boolean repeats(@Nullable PastEvent earlier, @Nullable String lastMaintenance) {
        return earlier != null
                && (EventType.isSeenByEachNode(event) || PodHistory.isOfPod(says))
                && !node.equals(earlier.node)
                && (event.equals(lastMaintenance)
                        || Duration.between(earlier.at, at).compareTo(POLL_SKEW) <= 0);
    }

    /** Returns the end of a sentence about the instance, with the author. */
    String withAuthor() {
        String link = event.equals("ADDRESS_REFUSED") ? ". The request came from " : ", by ";
        return says + by.map(author -> link + author).orElse("");
    }

    /** Returns a line with the same time as in the logs of the nodes. */
    public String line() {
        return lineBeginning("");
    }

    /** Same as {@link #line}, for a list with events of several instances. */
    public String lineWithId() {
        return lineBeginning(Words.printable(address == null ? id : id + " (" + address + ")") + " ");
    }

    /** An event in the output of {@code --json}. Only lists of several instances have the id. */
    public record Printed(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String id,

            String at,
            String node,
            String event,
            String says,
            @Nullable String by,
            int times,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String address) {}

    public Printed printed(@Nullable String shownId) {
        return new Printed(shownId, at.toString(), node, event, says, by.orElse(null), times, address);
    }

    private String lineBeginning(String subject) {
        return at.truncatedTo(ChronoUnit.SECONDS) + " at " + node + ": " + subject + withAuthor()
                + (times > 1 ? " (" + times + " times)" : "");
    }
}
