package io.rollcall.benchmarks;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The figures of a run, printed as tables and written as JSON. */
public final class TableReport {
    private final Map<String, Object> content = new LinkedHashMap<>();

    public TableReport(String command, String machine) {
        content.put("command", command);
        content.put("machine", machine);
    }

    /** Prints the machine, and returns the empty report of a command. */
    public static TableReport begin(String command, String[] arguments) {
        String machine = Hardware.describe();
        System.out.println(machine);
        return new TableReport(command + " " + String.join(" ", arguments), machine);
    }

    /** Records a condition of the run. */
    public void fact(String name, String value) {
        content.put(name, value);
    }

    /** Adds an empty table. The caller fills and prints it. */
    public Table table(String name, String... columns) {
        Table table = new Table(name, List.of(columns));
        content.put(name, table.rows());
        return table;
    }

    public void write(Path file) throws IOException {
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(file.toFile(), content);
    }
}
