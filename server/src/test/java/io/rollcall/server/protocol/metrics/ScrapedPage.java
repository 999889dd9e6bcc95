package io.rollcall.server.protocol.metrics;

import io.rollcall.testkit.HttpTarget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of a node as Prometheus reads them. It refuses what Prometheus would refuse or misunderstand. */
public final class ScrapedPage {
    private static final Pattern COMMENT = Pattern.compile("# (HELP|TYPE) ([a-z0-9_]+) (.+)");
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z0-9_]+)(?:\\{(.+)})? (NaN|[+-]Inf|-?[0-9.]+(?:E-?[0-9]+)?)");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"((?:[^\"\\\\]|\\\\[\\\\n\"])*)\"(,|$)");

    private final Map<String, String> types = new TreeMap<>();
    private final List<Sample> samples = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private String metric = "";

    /** A line with a value. */
    public record Sample(String name, Map<String, String> labels, double value) {}

    private ScrapedPage() {}

    /** Reads the metrics of a node. */
    public static ScrapedPage of(HttpTarget node) {
        return read(node.get("/metrics").expect(200).text());
    }

    static ScrapedPage read(String text) {
        ScrapedPage page = new ScrapedPage();
        if (!text.endsWith("\n")) {
            throw new AssertionError("the last line has no end");
        }
        text.lines().forEach(page::readLine);
        return page;
    }

    private void readLine(String line) {
        Matcher comment = COMMENT.matcher(line);
        Matcher sample = SAMPLE.matcher(line);
        if (comment.matches()) {
            readComment(comment.group(1), comment.group(2), comment.group(3));
        } else if (sample.matches()) {
            String name = sample.group(1);
            Map<String, String> labels = labels(sample.group(2) == null ? "" : sample.group(2), line);
            String suffix = name.startsWith(metric) ? name.substring(metric.length()) : "another metric";
            boolean isPart =
                    !suffix.isEmpty() && Set.of("_bucket", "_count", "_sum").contains(suffix);
            boolean hasParts = Set.of("histogram", "summary").contains(types.getOrDefault(metric, ""));
            if (!(hasParts ? isPart : suffix.isEmpty()) || !seen.add(name + labels)) {
                throw new AssertionError("not a new sample of " + metric + ": " + line);
            }
            samples.add(
                    new Sample(name, labels, Double.parseDouble(sample.group(3).replace("Inf", "Infinity"))));
        } else {
            throw new AssertionError("neither a comment nor a sample: " + line);
        }
    }

    private void readComment(String kind, String name, String text) {
        if (kind.equals("HELP")) {
            if (!seen.add(name)) {
                throw new AssertionError("two metrics are named " + name);
            }
            metric = name;
        } else if (!name.equals(metric) || types.put(name, text) != null) {
            throw new AssertionError("the type of " + name + " does not follow its description");
        } else if (text.equals("counter") != name.endsWith("_total")) {
            throw new AssertionError(name + " is a " + text);
        }
    }

    private static Map<String, String> labels(String text, String line) {
        Map<String, String> labels = new TreeMap<>();
        Matcher label = LABEL.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!label.find(end) || label.start() != end || labels.put(label.group(1), label.group(2)) != null) {
                throw new AssertionError("wrong labels: " + line);
            }
            end = label.end();
        }
        return labels;
    }

    public List<Sample> samples() {
        return samples;
    }

    /** Returns the sum of all samples of this name that have the given labels, as pairs of name and value. */
    public double sum(String name, String... labels) {
        Map<String, String> wanted = new TreeMap<>();
        for (int i = 0; i < labels.length; i += 2) {
            wanted.put(labels[i], labels[i + 1]);
        }
        List<Sample> found = samples.stream()
                .filter(sample ->
                        sample.name.equals(name) && sample.labels.entrySet().containsAll(wanted.entrySet()))
                .toList();
        if (found.isEmpty()) {
            throw new AssertionError("no sample of " + name + wanted);
        }
        return found.stream().mapToDouble(Sample::value).sum();
    }
}
