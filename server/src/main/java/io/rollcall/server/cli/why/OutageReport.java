package io.rollcall.server.cli.why;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.why.ApplicationReport.Findings;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.logging.Words;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The start of {@code why APP}: the verdict, the lost instances and the callers.
 *
 * @param callers null if the application has no trouble, or if no node has named them
 */
record OutageReport(
        @Nullable VerdictDocument verdict,
        @Nullable OutageDocument outage,
        @Nullable CallersDocument callers) {
    private static final int MOST_PRINTED = 10;

    /**
     * Builds the report from the node that knows of the most losses, because a restarted node remembers none.
     *
     * @param answered the clients of {@code nodes}, by name
     * @param failures the list to which this method adds a line if the request for the callers fails
     */
    static OutageReport ask(String app, List<Findings> nodes, Map<String, NodeClient> answered, List<String> failures) {
        Findings best = Collections.max(
                nodes, Comparator.comparingInt(OutageReport::losses).thenComparing(node -> node.verdict() != null));
        VerdictDocument verdict = best.verdict();
        boolean hasTrouble =
                losses(best) > 0 || (verdict != null && !verdict.verdict().equals("HEALTHY"));
        return new OutageReport(
                verdict,
                best.outage(),
                hasTrouble ? askCallers(Objects.requireNonNull(answered.get(best.node())), app, failures) : null);
    }

    private static int losses(Findings node) {
        return node.outage() == null ? -1 : node.outage().lostCount();
    }

    private static @Nullable CallersDocument askCallers(NodeClient node, String app, List<String> failures) {
        try {
            return node.get(NodeClient.path("applications", app, "callers"), CallersDocument.class);
        } catch (CommandFailedException failed) {
            failures.add("who calls it, because " + failed.getMessage());
            return null;
        }
    }

    /** Returns a text such as "degraded: 1 of 2 up, 1 down". */
    static String describe(VerdictDocument verdict) {
        return Words.words(verdict.verdict()) + ": " + Words.printable(verdict.reason());
    }

    List<String> lines(String app, Namespace namespace) {
        List<String> lines = new ArrayList<>();
        if (verdict != null) {
            lines.add(app + " is " + describe(verdict) + ".");
            if (verdict.since() != null && (outage == null || outage.since() == null)) {
                lines.add(
                        "It has been " + Words.words(verdict.verdict()) + " since " + inSeconds(verdict.since()) + ".");
            }
            if (!verdict.flapping().isEmpty()) {
                lines.add("Flapping: " + some(verdict.flapping()) + ".");
            }
        } else if (outage != null && outage.lostCount() > 0) {
            lines.add(app + " is not registered.");
        }
        if (outage != null) {
            lines.addAll(outage.story());
        }
        if (callers != null) {
            lines.addAll(callerLines(callers, namespace));
        }
        if (outage != null && outage.lostCount() > 0) {
            lines.add("Lost instances:");
            outage.lost().stream().limit(MOST_PRINTED).map(OutageReport::line).forEach(lines::add);
            if (outage.lostCount() > MOST_PRINTED) {
                lines.add("- and " + (outage.lostCount() - MOST_PRINTED) + " more");
            }
        }
        if (outage != null && outage.next() != null) {
            lines.add("Next: " + outage.next());
        }
        if (verdict != null && List.of("UNAVAILABLE", "STOPPED").contains(verdict.verdict())) {
            lines.add("If it need not run any more: rollcall retire " + Words.argument(app)
                    + (namespace.isPublic() ? "" : " --namespace " + namespace));
            lines.add("If outages.required has its name, remove it there first. For a job, use outages.optional.");
        }
        return lines.stream().map(Words::printable).toList();
    }

    private static String line(OutageDocument.Lost lost) {
        String place = Stream.of(lost.address(), lost.host(), lost.zone())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return "- " + (lost.since() == null ? "" : inSeconds(lost.since()) + ": ") + lost.id()
                + (place.isEmpty() ? " " : " (" + place + ") ") + lost.says();
    }

    private static List<String> callerLines(CallersDocument callers, Namespace namespace) {
        List<String> names = new ArrayList<>();
        callers.calledBy()
                .forEach(each -> names.add(
                        each.name() + (each.namespace().equals(namespace.name()) ? "" : " in " + each.namespace())));
        callers.callers().stream()
                .filter(client -> client.application() == null)
                .map(client -> "a client at " + client.address())
                .distinct()
                .forEach(names::add);
        List<String> lines = new ArrayList<>();
        lines.add(names.isEmpty() ? "No known client asks for it by name." : "It is called by " + some(names) + ".");
        int readers = callers.wholeList().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        if (readers > 0) {
            lines.add("Clients that read the whole list, and may call it: " + readers + ".");
        }
        lines.addAll(callers.gaps());
        return lines;
    }

    private static String some(List<String> names) {
        return names.stream().limit(MOST_PRINTED).collect(Collectors.joining(", "))
                + (names.size() > MOST_PRINTED ? " and " + (names.size() - MOST_PRINTED) + " more" : "");
    }

    private static Instant inSeconds(String time) {
        return Instant.parse(time).truncatedTo(ChronoUnit.SECONDS);
    }
}
