package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the pages, anchors, classes and tests exist that the docs, the messages and the alerts name. */
class ManualTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern PAGE_IN_CODE = Pattern.compile("(?<![\\w/])(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");
    private static final Pattern CLASS_NAME = Pattern.compile("`((?:[A-Z][a-z0-9]+){2,}(?:IT)?)[`.]");
    private static final Pattern CAPITALIZED = Pattern.compile("([A-Z](?<!\\w.)\\w+)");

    /** The beginning of a test method, as {@code -Dtest} takes it. */
    private static final Pattern TEST_NAME = Pattern.compile("`(\\w+#\\w+)\\*`");

    @Test
    void each_link_anchor_and_class_name_exists() {
        assertThat(faults(Path.of("..").toAbsolutePath().normalize())).isEmpty();
    }

    @Test
    void a_missing_page_anchor_or_class_is_found(@TempDir Path root) throws IOException {
        Path docs = Files.createDirectory(root.resolve("docs"));
        Files.writeString(docs.resolve("a.md"), "# The `ls` command\n[1](#the-ls-command) [2](#other) [3](b.md)");
        Files.writeString(root.resolve("README.md"), "`OneClass` and `TwoClass.run` [4](docs/a.md)");
        Files.writeString(root.resolve("OneClass.java"), "class OneClass {} // See docs/c.md.");

        assertThat(faults(root))
                .containsExactlyInAnyOrder(
                        "a.md: #other", "a.md: b.md", "README.md: TwoClass", "OneClass.java: docs/c.md");
    }

    @Test
    void a_missing_test_is_found(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("README.md"), "`OneTest#a_write*`, `OneTest#a_read*`, `TwoTest#a_write*`");
        Files.writeString(root.resolve("OneTest.java"), "class OneTest { void a_write_survives() {} }");

        assertThat(faults(root)).containsExactly("README.md: OneTest#a_read", "README.md: TwoTest#a_write");
    }

    private static List<String> faults(Path root) {
        Map<Path, String> pages = new TreeMap<>();
        Map<Path, String> code = new TreeMap<>();
        files(root).forEach(file -> {
            if (file.toString().endsWith(".md")) {
                pages.put(file, CODE_BLOCK.matcher(read(file)).replaceAll(""));
            } else if (file.toString().matches(".*\\.(java|js|xml|ya?ml|service)")
                    && !file.endsWith("ManualTest.java")) {
                code.put(file, read(file));
            }
        });

        Set<String> namesInCode =
                code.values().stream().flatMap(text -> find(CAPITALIZED, text)).collect(Collectors.toSet());
        List<String> faults = new ArrayList<>();
        pages.forEach((page, text) -> Stream.of(
                        find(LINK, text).filter(link -> !exists(link, page, pages)),
                        find(CLASS_NAME, text).filter(name -> !namesInCode.contains(name)),
                        find(TEST_NAME, text).filter(name -> !isTest(name, code)))
                .flatMap(missing -> missing)
                .forEach(missing -> faults.add(page.getFileName() + ": " + missing)));
        code.forEach((file, text) -> text.lines()
                .filter(line -> line.contains("docs/"))
                .flatMap(line -> find(PAGE_IN_CODE, line))
                .filter(link -> !exists(link, root.resolve("README.md"), pages))
                .forEach(missing -> faults.add(file.getFileName() + ": " + missing)));
        return faults;
    }

    private static boolean isTest(String name, Map<Path, String> code) {
        String[] parts = name.split("#", 2);
        return code.entrySet().stream()
                .anyMatch(file -> file.getKey().endsWith(parts[0] + ".java")
                        && file.getValue().contains("void " + parts[1]));
    }

    private static boolean exists(String link, Path from, Map<Path, String> pages) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        return parts.length == 1
                ? Files.exists(target)
                : find(HEADING, pages.getOrDefault(target, ""))
                        .map(ManualTest::anchor)
                        .anyMatch(parts[1]::equals);
    }

    /** As GitHub makes it. */
    private static String anchor(String heading) {
        return heading.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w -]", "")
                .replace(' ', '-');
    }

    private static Stream<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    /** Leaves out hidden directories, what builds make, and the page of licences, whose links fit the release archive. */
    private static Stream<Path> files(Path directory) {
        try (Stream<Path> inside = Files.list(directory)) {
            return inside
                    .filter(each -> !each.getFileName().toString().matches("\\..*|target|node_modules|licences"))
                    .toList()
                    .stream()
                    .flatMap(each -> Files.isDirectory(each) ? files(each) : Stream.of(each));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
