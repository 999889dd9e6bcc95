package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the access file of a running node, whose clock is simulated. */
class AccessFileReloadsTest {
    private static final String LINE = "orders read " + GeneratedSecret.of("a").text() + "\n";

    @TempDir
    Path folder = Path.of(".");

    private final ManualLoop loop = new ManualLoop();
    private final List<Integer> versions = new ArrayList<>();
    private Path file = folder;

    @AutoClose
    private final CapturedLog log = new CapturedLog(AccessFileReloads.class.getName());

    @BeforeEach
    void start() throws IOException {
        file = Files.writeString(folder.resolve("access"), LINE);
        new AccessFileReloads(
                        file,
                        AccessFile.read(file),
                        Set.of(),
                        loop,
                        next -> versions.add(next.entries().size()))
                .start();
    }

    private void pass(int seconds) {
        loop.advance(Duration.ofSeconds(seconds));
    }

    @Test
    void a_changed_file_is_used_after_a_second() throws IOException {
        pass(10);
        assertThat(versions).isEmpty();

        Files.writeString(file, LINE.repeat(2));
        loop.advance(Duration.ofMillis(1_100));
        assertThat(versions).containsExactly(2);
        pass(10);
        assertThat(versions).hasSize(1);
        assertThat(log.linesWith("ERROR ")).isEmpty();
    }

    @Test
    void a_wrong_file_is_logged_once_and_the_last_good_one_stays() throws IOException {
        Files.writeString(file, LINE + "cart raed sha256:" + "a".repeat(64));
        pass(60);
        assertThat(log.linesWith("ERROR "))
                .singleElement()
                .asString()
                .contains(file + ", line 2: 'raed' is no role")
                .endsWith("The last good version stays in use");

        Files.delete(file);
        pass(60);
        assertThat(log.linesWith("ERROR "))
                .hasSize(2)
                .last()
                .asString()
                .contains("cannot be read: the file does not exist");
        assertThat(versions).isEmpty();

        Files.writeString(file, LINE);
        pass(2);
        assertThat(versions).containsExactly(1);
        assertThat(log.linesWith("ERROR ")).hasSize(2);
    }

    @Test
    void a_file_that_is_still_being_written_is_not_used() throws IOException {
        Files.writeString(file, "# beginning\n");
        pass(1);
        Files.writeString(file, LINE.repeat(3));
        pass(1);

        assertThat(versions).containsExactly(3);
    }
}
