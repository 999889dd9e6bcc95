package io.rollcall.server.cli.maintenance;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.instances.InstanceCells;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Row;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints the progress and the result of one command. Progress comes in whole lines, so that CI logs can show it too. */
final class MaintenanceReport {
    /** How often an unchanged wait gets a line. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final int MOST_NAMED = 3;
    private static final int MOST_ROWS = 50;

    private final Console console;
    private final Namespace namespace;
    private final Set<String> warnings = new HashSet<>();
    private String lastProgress = "";
    private Duration lastProgressAt = Duration.ZERO;

    MaintenanceReport(Console console, Namespace namespace) {
        this.console = console;
        this.namespace = namespace;
    }

    void printProgress(MaintenanceDocument state, Duration elapsed, Duration limit) {
        printWarnings(state);
        Long left = state.secondsLeft();
        printLine(summary(state), left == null ? untilTimeout(elapsed, limit) : left + " s left", elapsed);
    }

    void printNoAnswer(String why, Duration elapsed, Duration limit) {
        printLine("waiting for a node: " + why, untilTimeout(elapsed, limit), elapsed);
    }

    private static String untilTimeout(Duration elapsed, Duration limit) {
        return "timeout in " + Words.time(limit.minus(elapsed));
    }

    private void printLine(String progress, String rest, Duration elapsed) {
        if (!progress.equals(lastProgress) || elapsed.minus(lastProgressAt).compareTo(INTERVAL) >= 0) {
            console.err().printf(Locale.ROOT, "%3d s  %s (%s)%n", elapsed.toSeconds(), progress, rest);
            lastProgress = progress;
            lastProgressAt = elapsed;
        }
    }

    /** Prints each warning once, although each answer repeats it. */
    void printWarnings(MaintenanceDocument state) {
        for (String warning : state.warnings()) {
            if (warnings.add(warning)) {
                console.err().println("rollcall: " + Words.printable(warning));
            }
        }
    }

    /** Returns the node's message, with the first instances that have a problem. */
    static String summary(MaintenanceDocument state) {
        return Words.printable(state.instances().stream()
                .filter(row -> row.problem() != null)
                .limit(MOST_NAMED)
                .map(row -> "; " + row.instance().app() + " " + row.instance().id() + " " + row.problem())
                .collect(Collectors.joining("", state.message(), "")));
    }

    void printInstances(MaintenanceDocument result) {
        List<Row> rows = result.instances().stream().limit(MOST_ROWS).toList();
        if (rows.isEmpty()) {
            return;
        }
        boolean hasProblem = rows.stream().anyMatch(row -> row.problem() != null);
        TextTable table = new TextTable("APPLICATION", "INSTANCE", "STATUS", "ADDRESS", hasProblem ? "PROBLEM" : "");
        rows.forEach(
                row -> table.add(InstanceCells.row(row.instance(), namespace, Objects.toString(row.problem(), ""))));
        table.print(console.out());
        int omitted = Math.max(result.matches(), result.instances().size()) - rows.size();
        if (omitted > 0) {
            console.out().println("The table omits " + Words.counted(omitted, "instance") + ".");
        }
    }

    void printResult(MaintenanceDocument result) {
        boolean isPreview = result.has(State.PREVIEW);
        if (!result.lastOf().isEmpty()) {
            console.out()
                    .println(Words.printable("This takes the last healthy instance of "
                            + String.join(", ", result.lastOf()) + (isPreview ? ", and needs --take-last." : ".")));
        }
        console.out().println((isPreview ? "Dry run: " : "Done: ") + Words.printable(result.message()) + ".");
    }
}
