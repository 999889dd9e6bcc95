package io.rollcall.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The slowest classes, the skips and the failures of one stage of CI. It also decides whether the stage has passed.
 * {@code .ci/run} starts this source file, so it may use only the JDK.
 *
 * <p>The folder of a stage has a folder of Surefire's reports for each step. Its file {@code steps} has a line for each
 * step, with name, exit code and seconds.
 */
public final class StageReport {
    /** The exit code of a step that this machine cannot run. */
    private static final int SKIPPED = 77;

    private static final int SLOWEST = 20;
    private static final int LONGEST_MESSAGE = 200;

    private record Timed(String name, double seconds) {
        String line() {
            return String.format(Locale.ROOT, "%5.0f s  %s", seconds, name);
        }
    }

    private final boolean failsOnSkip;
    private final Map<String, String> allowedSkips = new HashMap<>();
    private final List<Timed> steps = new ArrayList<>();
    private final List<Timed> classes = new ArrayList<>();
    private final Set<String> skips = new TreeSet<>();
    private final Set<String> failures = new TreeSet<>();
    private int testsRun;

    StageReport(Path stage, List<String> allowList, boolean failsOnSkip) throws IOException {
        this.failsOnSkip = failsOnSkip;
        allowList.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .forEach(this::allow);
        for (String line : Files.readAllLines(stage.resolve("steps"))) {
            String[] words = line.split(" ", 3);
            steps.add(new Timed(words[0], Integer.parseInt(words[2])));
            readStep(words[0], Integer.parseInt(words[1]), stage.resolve(words[0]));
        }
        if (testsRun == 0) {
            failures.add("No test has run");
        }
    }

    /** Takes the folder of the stage and the file of allowed skips. */
    public static void main(String[] arguments) throws IOException {
        StageReport report = new StageReport(
                Path.of(arguments[0]), Files.readAllLines(Path.of(arguments[1])), "true".equals(System.getenv("CI")));
        System.out.print(report.text());
        System.exit(report.failures().isEmpty() ? 0 : 1);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    String text() {
        Stream<Timed> slowest = classes.stream()
                .sorted(Comparator.comparingDouble(Timed::seconds).reversed())
                .limit(SLOWEST);
        return section("Steps", steps.stream().map(Timed::line))
                + section("Slowest classes", slowest.map(Timed::line))
                + section("Skips", skips.stream())
                + section("Failures", failures.stream())
                + "Tests run: " + testsRun + ", Failures: " + failures.size() + "\n";
    }

    private static String section(String title, Stream<String> lines) {
        List<String> all = lines.toList();
        return title + ":\n  " + (all.isEmpty() ? "none" : String.join("\n  ", all)) + "\n";
    }

    private void allow(String line) {
        String[] words = line.strip().split(" +", 2);
        if (words.length < 2) {
            failures.add("The allowed skip " + line + " needs a reason");
        } else {
            allowedSkips.put(words[0], words[1]);
        }
    }

    private void readStep(String step, int exitCode, Path folder) throws IOException {
        if (exitCode == SKIPPED) {
            skip(step, "the output of the step says why");
        } else if (exitCode != 0) {
            failures.add(step + ": the step ended with exit code " + exitCode);
        }
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                        .forEach(file -> parse(file).ifPresent(suite -> readClass(step, suite)));
            }
        }
    }

    private Optional<Element> parse(Path file) {
        try {
            return Optional.of(DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement());
        } catch (IOException | SAXException | ParserConfigurationException unreadable) {
            failures.add(file + " cannot be read: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    private void readClass(String step, Element suite) {
        String name = step + "/" + suite.getAttribute("name").replaceFirst(".*\\.", "");
        classes.add(new Timed(name, Double.parseDouble(suite.getAttribute("time"))));
        List<Element> tests = elements(suite, "testcase");
        if (tests.isEmpty()) {
            // Surefire counts no skip if an assumption fails in @BeforeAll.
            skip(name, "the class ended before its first test");
        }
        for (Element test : tests) {
            List<Element> skipped = elements(test, "skipped");
            skipped.forEach(cause -> skip(name, message(cause)));
            testsRun += skipped.isEmpty() ? 1 : 0;
            Stream.concat(elements(test, "failure").stream(), elements(test, "error").stream())
                    .forEach(cause -> failures.add(name + "#" + test.getAttribute("name") + ": " + message(cause)));
        }
    }

    private void skip(String name, String cause) {
        String reason = allowedSkips.get(name);
        skips.add(name + (reason == null ? ": " + cause : " (allowed): " + reason));
        if (reason == null && failsOnSkip) {
            failures.add(name + " was skipped. Provide what it needs, or add it to .ci/allowed-skips");
        }
    }

    private static String message(Element cause) {
        String text = cause.hasAttribute("message")
                ? cause.getAttribute("message")
                : cause.getTextContent().strip().lines().findFirst().orElse("");
        String line = text.strip().replaceAll("\\s+", " ");
        return line.substring(0, Math.min(line.length(), LONGEST_MESSAGE));
    }

    private static List<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
