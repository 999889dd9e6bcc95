package io.rollcall.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptFlagsTest {
    @TempDir
    Path folder = Path.of(".");

    @Test
    void the_flags_are_those_of_the_start_script_for_this_java_and_then_the_given_ones() throws Exception {
        Path release = Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");

        List<String> flags = StartScript.flags(Path.of("../server/bin/rollcall"), release, List.of("-Xmx1g"));

        assertThat(flags)
                .startsWith("-XX:+ExitOnOutOfMemoryError", "-XX:+UseG1GC")
                .contains("--sun-misc-unsafe-memory-access=allow")
                .endsWith("-Xmx1g")
                .noneMatch(flag -> flag.contains("Archive"));
    }

    @Test
    void a_given_garbage_collector_replaces_that_of_the_script() throws Exception {
        Path release = Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");

        List<String> flags = StartScript.flags(Path.of("../server/bin/rollcall"), release, List.of("-XX:+UseSerialGC"));

        assertThat(flags).filteredOn(flag -> flag.endsWith("GC")).containsExactly("-XX:+UseSerialGC");
    }

    @Test
    void a_script_that_fails_is_reported_with_its_message() throws Exception {
        Path release = Files.createFile(folder.resolve("release"));
        Path script = Files.writeString(folder.resolve("script"), "echo no Java found; exit 2");

        assertThatThrownBy(() -> StartScript.flags(script, release, List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ended with 2: no Java found");
    }
}
