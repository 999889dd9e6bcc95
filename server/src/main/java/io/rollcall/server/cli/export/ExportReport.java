package io.rollcall.server.cli.export;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.platform.logging.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the result of a {@link SingleExport}: a line for each instance as it is done, and then the totals. */
final class ExportReport {
    private final Console console;
    private final boolean json;
    private final List<SingleExport.Row> rows = new ArrayList<>();

    ExportReport(Console console, boolean json) {
        this.console = console;
        this.json = json;
    }

    void add(SingleExport.Row row) {
        rows.add(row);
        if (!json) {
            console.out()
                    .println(Words.printable(row.service() + "  " + row.id() + "  " + row.result().words
                            + (row.reason().isEmpty() ? "" : ": " + row.reason())));
        }
    }

    /** Prints the end of the report, and returns the exit code. */
    int finish(boolean includesEphemeral) {
        Map<SingleExport.Result, Long> sums = rows.stream()
                .collect(Collectors.groupingBy(SingleExport.Row::result, TreeMap::new, Collectors.counting()));
        if (json) {
            console.printJson(Map.of("instances", rows));
        } else {
            StringJoiner line = new StringJoiner(", ", "In all: ", ".").setEmptyValue("Nothing to copy.");
            sums.forEach((result, count) -> line.add(count + " " + result.words));
            console.out().println(line + (includesEphemeral ? "" : " Only --follow copies ephemeral instances."));
        }
        return sums.containsKey(SingleExport.Result.REFUSED) ? CommandFailedException.REFUSED : 0;
    }
}
