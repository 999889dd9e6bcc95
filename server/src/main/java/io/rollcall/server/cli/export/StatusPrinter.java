package io.rollcall.server.cli.export;

import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Prints the status of an export after a change, and once a minute. Each new problem goes to standard error once. */
final class StatusPrinter {
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(2);
    private static final Duration LONGEST_GAP = Duration.ofMinutes(1);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    /**
     * Limits the new problems that one update prints, because a missing permission causes a problem for each service.
     */
    private static final int MAX_PROBLEMS = 10;

    private final Console console;
    private final boolean json;
    private @Nullable ExportStatus printed;
    private long printedNanos;
    private boolean hasWarned;

    StatusPrinter(Console console, boolean json) {
        this.console = console;
        this.json = json;
    }

    /** Warns only once, because a missing right usually concerns all services. */
    void warnOfEphemeralCopies(Set<ServiceName> denied) {
        if (!hasWarned && !denied.isEmpty()) {
            hasWarned = true;
            String first = Collections.min(denied.stream().map(ServiceName::vip).toList());
            console.warn("this Nacos account may not write persistent copies, so services such as "
                    + first + " get ephemeral ones, which end with this command."
                    + " For persistent copies, log in as an administrator");
        }
    }

    void update(ExportStatus status) {
        Duration gap = status.equals(printed) ? LONGEST_GAP : SHORTEST_GAP;
        if (printed != null && console.since(printedNanos).compareTo(gap) < 0) {
            return;
        }
        Set<String> known = printed == null ? Set.of() : Set.copyOf(printed.problems());
        status.problems().stream()
                .filter(problem -> !known.contains(problem))
                .limit(MAX_PROBLEMS)
                .forEach(console::warn);
        String time = console.wall().instant().atZone(ZoneId.systemDefault()).format(TIME);
        console.out().println(json ? Documents.tree(status).toString() : time + "  " + status.line());
        printed = status;
        printedNanos = console.nanos().getAsLong();
    }
}
