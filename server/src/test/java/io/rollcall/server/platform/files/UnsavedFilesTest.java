package io.rollcall.server.platform.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.logging.CapturedLog;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class UnsavedFilesTest {
    private static UnsavedFiles.Write failing(String cause) {
        return () -> {
            throw new IOException(cause);
        };
    }

    @Test
    void a_series_of_failures_is_logged_once_and_listed_with_its_last_cause() {
        UnsavedFiles unsaved = new UnsavedFiles();
        UnsavedFiles.Saver saver = unsaved.track(UnsavedFiles.Severity.PROBLEM, "write the sample", "it is lost");
        try (CapturedLog log = new CapturedLog(UnsavedFiles.class.getName())) {
            saver.save(failing("full"));
            saver.save(failing("read-only"));
            assertThat(unsaved.problems())
                    .containsExactly("cannot write the sample (java.io.IOException: read-only), so it is lost");

            saver.save(() -> {});
            assertThat(unsaved.all()).isEmpty();
            saver.save(failing("gone"));

            assertThat(log.linesWith("the sample"))
                    .containsExactly(
                            "WARN cannot write the sample (java.io.IOException: full), so it is lost",
                            "INFO this node can write the sample again",
                            "WARN cannot write the sample (java.io.IOException: gone), so it is lost");
        }
    }
}
