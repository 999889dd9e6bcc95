package io.rollcall.benchmarks.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.benchmarks.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All results of a run. Prints them as they arrive, and writes them as Markdown, JSON and a chart. */
final class Report {
    private static final String HEAD =
            "| figure | unit | Rollcall | Spring Cloud Eureka | times better |\n| --- | --- | --- | --- | --- |\n";

    private final String title;
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final List<Result> results = new ArrayList<>();
    /** The rows that this run skips, with the reasons. */
    private final Map<String, String> leftOut = new LinkedHashMap<>();

    Report(String title) {
        this.title = title;
    }

    /** Adds a condition of the measurement, such as the machine. */
    void fact(String name, Object value) {
        facts.put(name, value.toString());
    }

    /** Adds and prints results. */
    void add(List<Result> more) {
        results.addAll(more);
        more.forEach(result -> System.out.print(line(result)));
        System.out.flush();
    }

    void leaveOut(String name, String why) {
        leftOut.put(name, why);
    }

    List<Result> results() {
        return results;
    }

    /** The text before the rows. */
    String head() {
        StringBuilder text = new StringBuilder("# " + title + "\n\n");
        facts.forEach((name, value) -> text.append(item(name, value)));
        return text.append(
                        "\nEach figure is the median of its rounds, with the least and the most. *Times better* is of"
                                + " neighbouring rounds: above 1, Rollcall is better.\n\n" + HEAD)
                .toString();
    }

    /** The text after the rows. */
    String foot() {
        StringBuilder text = new StringBuilder();
        if (!leftOut.isEmpty()) {
            text.append("\nLeft out of this run:\n\n");
            leftOut.forEach((name, why) -> text.append(item(name, why)));
        }
        text.append("\nHow each was measured:\n\n");
        results.forEach(
                result -> text.append(item(result.row().name(), result.row().how())));
        return text.toString();
    }

    private static String item(String name, Object value) {
        return "- " + name + ": " + value + "\n";
    }

    String markdown() {
        StringBuilder text = new StringBuilder(head());
        results.forEach(result -> text.append(line(result)));
        return text.append(foot()).toString();
    }

    private static String line(Result result) {
        Row row = result.row();
        return String.join(
                        " | ",
                        "| " + row.name(),
                        row.unit(),
                        text(result.of(Side.ROLLCALL)),
                        text(result.of(Side.SPRING)),
                        text(result.ratio()))
                + " |\n";
    }

    private static String text(Optional<Spread> spread) {
        return spread.map(Spread::text).orElse("-");
    }

    String json() throws IOException {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("title", title);
        document.put("facts", facts);
        document.put("rows", results.stream().map(Report::object).toList());
        document.put("leftOut", leftOut);
        return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    private static Map<String, Object> object(Result result) {
        Row row = result.row();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("name", row.name());
        object.put("unit", row.unit());
        object.put("better", row.better() == Row.Better.MORE ? "more" : "less");
        object.put("how", row.how());
        result.of(Side.ROLLCALL).ifPresent(spread -> object.put("rollcall", object(spread, result.rollcall())));
        result.of(Side.SPRING).ifPresent(spread -> object.put("spring", object(spread, result.spring())));
        result.ratio().ifPresent(spread -> object.put("timesBetter", object(spread, List.of())));
        return object;
    }

    private static Map<String, Object> object(Spread spread, List<Double> rounds) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("median", spread.median());
        object.put("least", spread.least());
        object.put("most", spread.most());
        if (!rounds.isEmpty()) {
            object.put("rounds", rounds);
        }
        return object;
    }

    /** Writes all results so far, so that they survive a later failure. */
    void write(Path directory, String name) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(name + ".md"), markdown());
        Files.writeString(directory.resolve(name + ".json"), json());
        Files.writeString(directory.resolve(name + ".svg"), RatioChart.of(title, results));
    }
}
