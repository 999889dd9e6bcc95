package io.rollcall.server.cli.console;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Text in columns, each as wide as its longest cell. */
public final class TextTable {
    private static final String GAP = "  ";

    private final List<List<PrintedText>> rows = new ArrayList<>();

    public TextTable(String... headings) {
        add(headings);
    }

    /** Adds a row without colours. */
    public void add(String... cells) {
        rows.add(Arrays.stream(cells).map(PrintedText::of).toList());
    }

    /** Adds a row with one cell for each heading. */
    public void add(PrintedText... cells) {
        rows.add(List.of(cells));
    }

    public void print(PrintWriter out) {
        int[] widths = new int[rows.get(0).size()];
        for (List<PrintedText> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).width());
            }
        }
        for (List<PrintedText> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                PrintedText cell = row.get(i);
                line.append(cell).append(" ".repeat(widths[i] - cell.width())).append(GAP);
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
