package io.rollcall.server.diagnosis.why;

import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances that an application has lost, and what they have in common.
 *
 * @param lost oldest loss first
 * @param neighbors the other applications that have lost instances on {@code host}, sorted
 */
public record Outage(
        int up,
        List<LostInstance> lost,
        @Nullable String host,
        @Nullable String zone,
        List<String> neighbors) {
    private static final int MOST_LISTED = 50;
    private static final int MOST_NAMED = 5;

    public OutageDocument document(
            String app,
            String node,
            Instant now,
            List<OutageDocument.Place> rememberedIn,
            Stream<String> serviceNotes) {
        return new OutageDocument(
                app,
                node,
                since().map(Instant::toString).orElse(null),
                up,
                lost.size(),
                lost.stream().limit(MOST_LISTED).map(LostInstance::document).toList(),
                host,
                zone,
                neighbors.stream().limit(MOST_LISTED).toList(),
                lost.isEmpty() ? List.of() : story(now),
                lost.isEmpty() ? null : Words.printable(next()),
                rememberedIn,
                serviceNotes.limit(MOST_LISTED).toList());
    }

    private Optional<Instant> since() {
        return lost.stream().flatMap(each -> Stream.ofNullable(each.since())).findFirst();
    }

    /** Advises on the last loss, which has the newest cause. */
    private String next() {
        String onHost = host == null ? "" : "See whether host " + host + " runs. ";
        return switch (lost.getLast().cause()) {
            case "HELD" ->
                onHost + "Start each process that has ended. A held instance recovers at its next heartbeat.";
            case "DOWN", "UNKNOWN", "STARTING" -> "See what the health check of each lost instance reports.";
            case "OUT_OF_SERVICE" -> "If the work is done, end the maintenance or the drain.";
            case "CANCELLED" -> "Clients deregister when they stop. Start the instances again.";
            case "HIDDEN", "ORPHANED" -> Diagnosis.NODE_GONE;
            default ->
                onHost + "Start each process that has ended. If one still runs, see whether it reaches the registry.";
        };
    }

    private List<String> story(Instant now) {
        List<String> story = new ArrayList<>();
        story.add("It has lost " + lost.size() + (lost.size() == 1 ? " instance" : " instances")
                + since().map(first -> " since " + first.truncatedTo(ChronoUnit.SECONDS) + ", "
                                + Words.time(Duration.between(first, now)) + " ago")
                        .orElse("")
                + ".");
        String subject = lost.size() == 1 ? "The lost instance was" : "All lost instances were";
        if (host != null || zone != null) {
            story.add(subject + (host == null ? "" : " on host " + host) + (zone == null ? "" : " in zone " + zone)
                    + ".");
        }
        if (!neighbors.isEmpty()) {
            int named = Math.min(neighbors.size(), MOST_NAMED);
            story.add("That host has also lost instances of " + String.join(", ", neighbors.subList(0, named))
                    + (named < neighbors.size() ? " and " + (neighbors.size() - named) + " more." : "."));
        }
        return story.stream().map(Words::printable).toList();
    }
}
