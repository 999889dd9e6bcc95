package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rollcall.server.process.Shell;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.PrivateRepository;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tutorial in one shell, in a clone of the committed files, as printed except for the ports. The name of a block
 * says how its output is checked: {@code see-*} only reads, and is repeated until it shows what the page shows;
 * {@code calls*} counts answers, and runs once, so that a failed call is noticed.
 */
@Tag("system")
@LongRun
class TutorialIT {
    private static final Guide TUTORIAL = new Guide("docs/tutorial.md");

    /** On a busy machine, the build and the start of three Spring applications each take minutes. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Pattern PORT = Pattern.compile("\\b(876[1-3]|808[0-2])\\b");
    private static final Pattern COUNTED_ANSWER = Pattern.compile("(?m)^ *(\\d+) (.*)$");

    /** Six standard deviations of the canary's share of 200 calls. Without its weight, it would be off by 82. */
    private static final int CHANCE = 25;

    private final Map<String, Integer> ports = new HashMap<>();

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void each_command_prints_what_the_page_shows(@TempDir Path folder) throws IOException {
        Needs.that(Files.exists(Path.of("..", ".git")), "the sources are no Git clone");
        try (PrivateRepository repository = new PrivateRepository(folder.resolve("repository"));
                Shell shell = new Shell(folder)) {
            shell.environment.put("MAVEN_OPTS", repository.mavenOption());
            // The start script may still write a class archive while JUnit deletes the folder.
            shell.environment.put(
                    "XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath().toString());
            shell.run("git clone -q '" + Path.of("..").toRealPath() + "' clone");
            TestProcess build = shell.start("cd clone\n" + TUTORIAL.text("build"));
            assertThat(build.awaitEnd(PATIENCE)).as(build::output).isZero();

            // Several JVMs share the machine, and start sooner this way.
            shell.environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
            TestProcess terminal = shell.start(List.of("bash"));
            try {
                terminal.say("cd clone");
                TUTORIAL.names().stream().skip(1).forEach(name -> follow(name, terminal));
            } finally {
                // Closing the shell kills the jobs that are left.
                terminal.say("wait; exit");
            }
        }
    }

    private void follow(String name, TestProcess terminal) {
        if (name.startsWith("see-")) {
            soon(name).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> assertShows(name, type(name, terminal)));
        } else if (name.startsWith("calls")) {
            assertCounts(name, type(name, terminal));
        } else if (TUTORIAL.hasOutput(name)) {
            assertShows(name, type(name, terminal));
        } else {
            assertThat(type(name, terminal)).as(name).isBlank();
        }
    }

    private static ConditionFactory soon(String name) {
        return Awaitility.await(name).atMost(PATIENCE);
    }

    /** Enters a block, and returns its output once its commands in the foreground have ended. */
    private String type(String name, TestProcess terminal) {
        int start = terminal.output().length();
        String end = "end of the block at " + start;
        terminal.say(withFreePorts(TUTORIAL.text(name)) + "\necho '" + end + "'");
        soon(name).until(() -> terminal.output().contains(end));
        String all = terminal.output();
        String output = all.substring(start, all.indexOf(end));
        System.out.println(name + ":" + output);
        return output;
    }

    private void assertShows(String name, String output) {
        String shown = withFreePorts(TUTORIAL.output(name));
        new ShownOutput(shown).assertIsIn(output);
        // ShownOutput lets all numbers vary, but the numbers of instances must be those of the page.
        shown.lines()
                .filter(line -> line.endsWith(" up") || line.endsWith(" instances."))
                .forEach(line -> assertThat(output).contains(line));
    }

    private void assertCounts(String name, String output) {
        Map<String, Integer> shown = counts(withFreePorts(TUTORIAL.output(name)));
        Map<String, Integer> real = counts(output);
        assertThat(real.keySet()).as("%s: %s", name, output).isNotEmpty().isEqualTo(shown.keySet());
        shown.forEach((answer, count) ->
                assertThat(real.get(answer)).as("%s: %s", name, output).isCloseTo(count, within(CHANCE)));
    }

    /** Reads the output of {@code uniq -c}. A failed call is a line of its own there. */
    private static Map<String, Integer> counts(String output) {
        return COUNTED_ANSWER
                .matcher(output)
                .results()
                .collect(Collectors.toMap(line -> line.group(2), line -> Integer.parseInt(line.group(1))));
    }

    private String withFreePorts(String printed) {
        return PORT.matcher(printed)
                .replaceAll(port -> String.valueOf(ports.computeIfAbsent(port.group(), _ -> Ports.free())));
    }
}
