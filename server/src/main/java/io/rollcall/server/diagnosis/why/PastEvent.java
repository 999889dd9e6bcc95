package io.rollcall.server.diagnosis.why;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.history.PodHistory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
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
 * @param address the IP address and port, if the instance left or changed its status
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
        @Nullable String address) {

    /** Two nodes that poll Kubernetes usually see a change within this time. */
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
                event.address());
    }

    /**
     * Merges what several nodes remember, in the order of time. Of a write that all of them learned, the node that made it
     * knows the author and the exact time. Each node records a change of a pod itself, and one of these events stays.
     */
    public static List<PastEvent> merged(Stream<? extends @Nullable HistoryDocument> histories) {
        Map<String, PastEvent> events = new LinkedHashMap<>();
        for (HistoryDocument history : histories.filter(Objects::nonNull).toList()) {
            String node = history.node();
            for (HistoryDocument.Event each : history.events()) {
                PastEvent event = read(each);
                if (PodHistory.isOfPod(event.says) && events.values().stream().anyMatch(event::isSameAtOtherNode)) {
                    continue;
                }
                String write = Objects.toString(each.write(), node + " " + events.size());
                boolean isAuthority = event.by.isPresent() || each.node().equals(node);
                events.merge(write, event, (known, other) -> isAuthority && known.by.isEmpty() ? other : known);
            }
        }
        return events.values().stream()
                .sorted(Comparator.comparing(PastEvent::at))
                .toList();
    }

    private boolean isSameAtOtherNode(PastEvent other) {
        return id.equals(other.id)
                && says.equals(other.says)
                && !node.equals(other.node)
                && Duration.between(at, other.at).abs().compareTo(POLL_SKEW) <= 0;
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
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String id,
            String at,
            String node,
            String event,
            String says,
            @Nullable String by,
            int times,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String address) {}

    public Printed printed(@Nullable String shownId) {
        return new Printed(shownId, at.toString(), node, event, says, by.orElse(null), times, address);
    }

    private String lineBeginning(String subject) {
        return at.truncatedTo(ChronoUnit.SECONDS) + " at " + node + ": " + subject + withAuthor()
                + (times > 1 ? " (" + times + " times)" : "");
    }
}
