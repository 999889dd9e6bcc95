package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Checks that the analyzers and the formatter reject planted errors. The compiler runs in its own process, with the
 * arguments of the build's pom and the JVM flags of the build, so that the test finds a mistake in either of them.
 * Only the Maven profile {@code checks} puts the analyzers on the class path.
 */
class PlantedBugsTest {
    private static final Path POM = Path.of("..", "pom.xml");
    private static final Path JVM_FLAGS = Path.of("..", ".mvn", "jvm.config");

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void the_linters_run_in_the_profile_checks() {
        assumeTrue(
                System.getProperty("java.class.path").contains("error_prone_core"),
                "the linters are part of the profile checks: mvn verify -Pchecks");
    }

    private static Document pom() throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(POM.toFile());
    }

    private static List<String> texts(NodeList nodes) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            texts.add(nodes.item(i).getTextContent());
        }
        return texts;
    }

    private static List<String> jvmFlags(String prefix) throws IOException {
        return Files.readAllLines(JVM_FLAGS).stream()
                .filter(line -> !line.isBlank())
                .map(line -> prefix + line.strip().replace(' ', '='))
                .toList();
    }

    private Path planted(String name) throws IOException {
        Path file = directory.resolve("io/rollcall/planted/" + name + ".java");
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        try (InputStream in = PlantedBugsTest.class.getResourceAsStream("/planted/" + name + ".java.txt")) {
            Files.write(file, Objects.requireNonNull(in, name).readAllBytes());
        }
        return file;
    }

    private record Conclusion(int exit, String said) {}

    private static Conclusion run(List<String> command) {
        TestProcess process = TestProcess.start(new ProcessBuilder(command).redirectErrorStream(true), line -> {});
        int exit = process.awaitEnd(Eventually.PATIENCE);
        return new Conclusion(exit, process.output());
    }

    private Conclusion compile(String... names) throws Exception {
        List<String> command = new ArrayList<>(List.of(TestProcess.javaHome("javac")));
        command.addAll(jvmFlags("-J"));
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(texts(pom().getElementsByTagName("arg")));
        String classPath = System.getProperty("java.class.path");
        command.addAll(List.of("-processorpath", classPath, "-cp", classPath, "--release", "25"));
        command.addAll(List.of("-d", directory.resolve("classes").toString()));
        command.add(planted("package-info").toString());
        for (String name : names) {
            command.add(planted(name).toString());
        }
        return run(command);
    }

    @Test
    void the_build_gives_the_compiler_its_arguments() throws Exception {
        assertThat(texts(pom().getElementsByTagName("arg")))
                .contains("-Werror")
                .anyMatch(arg -> arg.startsWith("-Xlint:all"))
                .anyMatch(arg -> arg.startsWith("-Xplugin:ErrorProne") && arg.contains("-Xep:NullAway:ERROR"));
    }

    @ParameterizedTest
    @CsvSource({
        "ErrorProneBug, ErrorProneBug.java:9: error: [CollectionIncompatibleType]",
        "NullBug, NullBug.java:9: error: [NullAway]",
        "LintBug, LintBug.java:8: warning: [rawtypes]|error: warnings found",
    })
    void each_analyzer_rejects_its_planted_bug(String bug, String messages) throws Exception {
        Conclusion conclusion = compile(bug);
        assertThat(conclusion.said).contains(messages.split("\\|", -1));
        assertThat(conclusion.exit).isNotZero();
    }

    @Test
    void their_clean_twins_compile() throws Exception {
        assertThat(compile("ErrorProneClean", "NullClean", "LintClean", "FormatClean"))
                .isEqualTo(new Conclusion(0, ""));
    }

    private Conclusion format(String name) throws Exception {
        List<String> command = new ArrayList<>(List.of(TestProcess.javaHome("java")));
        command.addAll(jvmFlags(""));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        command.addAll(
                List.of("com.palantir.javaformat.java.Main", "--palantir", "--dry-run", "--set-exit-if-changed"));
        command.add(planted(name).toString());
        return run(command);
    }

    @Test
    void the_formatter_of_the_build_rejects_another_format() throws Exception {
        Conclusion conclusion = format("FormatBug");
        assertThat(conclusion.said).contains("FormatBug.java");
        assertThat(conclusion.exit).isEqualTo(1);
        assertThat(format("FormatClean")).isEqualTo(new Conclusion(0, ""));
    }

    @Test
    void the_build_checks_the_format_of_every_module() throws Exception {
        Document pom = pom();
        NodeList plugins = pom.getElementsByTagName("plugin");
        List<String> goals = new ArrayList<>();
        for (int i = 0; i < plugins.getLength(); i++) {
            Element plugin = (Element) plugins.item(i);
            boolean managed =
                    plugin.getParentNode().getParentNode().getNodeName().equals("pluginManagement");
            if (!managed && texts(plugin.getElementsByTagName("artifactId")).contains("spotless-maven-plugin")) {
                goals.addAll(texts(plugin.getElementsByTagName("goal")));
            }
        }
        assertThat(goals).containsExactly("check");
        assertThat(texts(pom.getElementsByTagName("palantirJavaFormat")))
                .singleElement()
                .asString()
                .contains("${palantir.version}");
    }
}
