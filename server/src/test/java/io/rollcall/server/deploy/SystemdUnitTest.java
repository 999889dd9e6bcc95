package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets systemd check the unit file, on machines that have {@code systemd-analyze}. */
@Tag("system")
class SystemdUnitTest {
    private static final Path UNIT = Path.of("deploy", "systemd", "rollcall.service");

    @Test
    void a_stop_during_the_start_of_the_jvm_is_no_failure() throws Exception {
        assertThat(Files.readAllLines(UNIT)).contains("SuccessExitStatus=143");
    }

    @Test
    void systemd_accepts_every_line_of_the_unit(@TempDir Path folder) throws Exception {
        Path analyze = Needs.program("systemd-analyze", "apt-get install systemd");
        Path script = Path.of("bin", "rollcall").toAbsolutePath();
        // The checker also wants the program to exist.
        String unit = Files.readString(UNIT).replace("/opt/rollcall/bin/rollcall", script.toString());
        Path file = Files.writeString(folder.resolve("rollcall.service"), unit);

        assertThat(TestProcess.run(Eventually.PATIENCE, List.of(analyze.toString(), "verify", file.toString())))
                .isEmpty();
    }
}
