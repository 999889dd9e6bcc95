package io.rollcall.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StageReportTest {
    private static final String PASSED = "<testcase name='works'/>";
    private static final String SKIPPED = "<testcase name='works'><skipped message='no nginx'/></testcase>";

    @TempDir
    Path stage = Path.of(".");

    @BeforeEach
    void passOneStep() throws IOException {
        Files.writeString(stage.resolve("steps"), "server 0 5\n");
        write("GoodTest", 1, PASSED);
    }

    private Path write(String name, int seconds, String tests) throws IOException {
        return Files.writeString(
                Files.createDirectories(stage.resolve("server")).resolve("TEST-a." + name + ".xml"),
                "<testsuite name='a.%s' time='%s'>%s</testsuite>".formatted(name, seconds, tests));
    }

    private StageReport inCi(String... allowed) throws IOException {
        return new StageReport(stage, List.of(allowed), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<failure message='wrong'/>", "<error>wrong\nat a.BadTest</error>"})
    void a_failed_test_fails_the_stage_although_its_step_went_on(String cause) throws IOException {
        write("BadTest", 1, "<testcase name='works'>" + cause + "</testcase>");
        assertThat(inCi().failures()).containsExactly("server/BadTest#works: wrong");
    }

    @ParameterizedTest
    @ValueSource(strings = {SKIPPED, ""})
    void a_skipped_test_or_class_fails_only_in_ci(String tests) throws IOException {
        write("ProxyTest", 1, tests);
        assertThat(inCi().failures()).singleElement().asString().startsWith("server/ProxyTest was skipped");

        StageReport local = new StageReport(stage, List.of(), false);
        assertThat(local.failures()).isEmpty();
        assertThat(local.text()).contains("Skips:\n  server/ProxyTest: ");
    }

    @Test
    void the_list_allows_a_skip_only_in_its_step_and_with_a_reason() throws IOException {
        write("ProxyTest", 1, SKIPPED);
        assertThat(inCi("#", "", "server/ProxyTest  It needs a licence.").failures())
                .isEmpty();
        assertThat(inCi("raft/ProxyTest  It needs a licence.").failures()).hasSize(1);
        assertThat(inCi("server/ProxyTest").failures()).anyMatch(line -> line.endsWith("needs a reason"));
    }

    @Test
    void a_step_without_tests_can_fail_or_be_skipped() throws IOException {
        Files.writeString(stage.resolve("steps"), "server 0 5\npage 2 1\nscripts 77 0\n");
        assertThat(new StageReport(stage, List.of(), false).failures())
                .containsExactly("page: the step ended with exit code 2");
        assertThat(inCi().failures()).anyMatch(line -> line.startsWith("scripts was skipped"));
    }

    @Test
    void a_stage_without_tests_fails() throws IOException {
        Files.writeString(stage.resolve("steps"), "page 0 1\n");
        assertThat(inCi().failures()).containsExactly("No test has run");
    }

    @Test
    void a_truncated_report_fails_the_stage() throws IOException {
        Path report = write("KilledTest", 1, "<testcase");
        assertThat(inCi().failures()).singleElement().asString().startsWith(report + " cannot be read");
    }

    @Test
    void the_report_lists_the_twenty_slowest_classes() throws IOException {
        for (int seconds = 2; seconds <= 21; seconds++) {
            write("Slow" + seconds + "Test", seconds, PASSED);
        }
        assertThat(inCi().text())
                .containsSubsequence("21 s  server/Slow21Test", "Slow9Test", "Slow2Test")
                .doesNotContain("GoodTest");
    }
}
