package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real JVMs by the start script, with a class archive in each state. */
@Tag("system")
@LongRun
class StartScriptIT {
    private static final String BUILD_AGENT = """
            echo 'public class Idle { public static void premain(String options) {} }' >Idle.java
            echo 'Premain-Class: Idle' >manifest
            "$JAVA_HOME/bin/javac" Idle.java
            "$JAVA_HOME/bin/jar" cfm agent.jar manifest Idle.class
            """;

    private static final String AGENTS =
            "-javaagent:agent.jar -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    /** At its low priority, the JVM that builds the archive would get almost no CPU time beside other tests. */
    private static final String WITHOUT_NICE = "nice() { \"$@\"; }; export -f nice; ";

    private final Path folder;

    @AutoClose
    private final Shell shell;

    StartScriptIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        shell = new Shell(folder);
        shell.environment.put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Files.copy(Path.of("bin/rollcall"), folder.resolve("script"));
        Files.copy(RollcallJar.CURRENT.file(), folder.resolve("rollcall.jar"));
    }

    /** Starts and stops a node, and returns whether its classes came from the archive. */
    private boolean usesArchive(String options) throws IOException {
        shell.environment.put("ROLLCALL_JAVA_OPTS", "-Xmx128m -Xlog:class+load:file=loaded " + options);
        TestProcess node = shell.start(WITHOUT_NICE + "exec bash script --port 0");
        node.awaitLine(Pattern.compile("Eureka clients"), Eventually.PATIENCE);
        assertThat(node.stop()).as(node.output()).isZero();
        return Files.readString(folder.resolve("loaded")).contains("io.rollcall.server.Main source: shared");
    }

    @Test
    void a_node_warns_if_its_heap_leaves_too_little_memory() {
        shell.environment.put("ROLLCALL_JAVA_OPTS", "-Xshare:auto -XX:MaxRAMPercentage=90");

        shell.start("exec bash script --port 0")
                .awaitLine(Pattern.compile("WARN .*The heap may grow to .*MaxRAMPercentage=60"), Eventually.PATIENCE);
    }

    @Test
    void a_node_starts_with_agents_and_with_a_damaged_archive_which_is_then_replaced() throws IOException {
        shell.run(BUILD_AGENT);
        assertThat(usesArchive(AGENTS)).isFalse();
        assertThat(usesArchive("-Xshare:off")).isFalse();
        assertThat(usesArchive("")).isFalse();
        File archive = Eventually.present(
                "the archive",
                () -> Stream.of(folder.resolve("cache/rollcall").toFile().listFiles())
                        .filter(file -> file.getName().endsWith(".jsa"))
                        .findFirst());
        assertThat(usesArchive("-javaagent:agent.jar")).isTrue();

        long half = archive.length() / 2;
        assertThat(archive.setWritable(true)).isTrue();
        try (RandomAccessFile damaged = new RandomAccessFile(archive, "rw")) {
            damaged.seek(half);
            damaged.write(new byte[1 << 20]);
            assertThat(usesArchive("-javaagent:agent.jar")).isFalse();
            damaged.setLength(half);
        }
        assertThat(usesArchive("")).isFalse();

        Eventually.until("a new archive", () -> archive.length() > half);
        assertThat(usesArchive("")).isTrue();
    }
}
