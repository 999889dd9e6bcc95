package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the release archive has the licence of each library in {@code rollcall.jar}. */
class LicencesIT {
    private static final Pattern ROW = Pattern.compile("^\\| (\\S+) \\| \\[", Pattern.MULTILINE);

    /** What the profile {@code release} copies from the jar of a library. */
    private static final Pattern LICENCE = Pattern.compile("(META-INF/)?[^/]*LICENSE[^/]*");

    @Test
    void the_licences_list_exactly_the_libraries_that_bring_no_text() throws IOException {
        TreeSet<String> withoutText = new TreeSet<>();
        int libraries = 0;
        try (JarFile rollcall = new JarFile(System.getProperty("rollcall.jar", ""))) {
            for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                String name = Path.of(path).getFileName().toString().replaceFirst("-\\d.*", "");
                if (!path.endsWith(".jar") || name.startsWith("rollcall")) {
                    continue;
                }
                try (JarFile library = new JarFile(path)) {
                    if (contains(rollcall, library)) {
                        libraries++;
                        if (library.stream()
                                .noneMatch(entry ->
                                        LICENCE.matcher(entry.getName()).matches())) {
                            withoutText.add(name);
                        }
                    }
                }
            }
        }

        String page = Files.readString(Path.of("src", "licences", "README.md"));
        assertThat(ROW.matcher(page).results().map(row -> row.group(1))).containsExactlyElementsOf(withoutText);
        assertThat(libraries).isGreaterThan(40);
    }

    /** Whether the first class of the library is in the jar. The test's own libraries may have classes of the same name. */
    private static boolean contains(JarFile jar, JarFile library) {
        return library.stream()
                .filter(entry -> entry.getName().endsWith(".class"))
                .filter(entry -> !entry.getName().endsWith("module-info.class"))
                .findFirst()
                .map(entry -> {
                    JarEntry same = jar.getJarEntry(entry.getName());
                    return same != null && same.getCrc() == entry.getCrc();
                })
                .orElse(false);
    }
}
