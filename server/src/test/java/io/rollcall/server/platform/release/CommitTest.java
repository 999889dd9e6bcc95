package io.rollcall.server.platform.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitTest {
    private static final String HASH = "0123456789abcdef0123456789abcdef01234567";

    @Test
    void the_id_has_8_digits_and_tells_whether_files_were_modified() {
        assertThat(Commit.parse(HASH + " 2026-03-01\n")).contains(new Commit("01234567", "2026-03-01"));
        assertThat(Commit.parse(HASH + "-modified 2026-03-01")).contains(new Commit("01234567-modified", "2026-03-01"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", " 2026-03-01", HASH + " ", "fatal: 2026-03-01"})
    void a_build_in_which_git_failed_has_no_commit(String line) {
        assertThat(Commit.parse(line)).isEmpty();
    }

    @Test
    @Tag("system")
    void maven_records_the_commit_of_the_clone() {
        Needs.program("git", "apt-get install git");
        Needs.that(Files.exists(Path.of("..", ".git")), "the sources are no Git clone");
        String head = TestProcess.run(Eventually.PATIENCE, List.of("git", "--git-dir=../.git", "rev-parse", "HEAD"));

        assertThat(Commit.OF_THIS_BUILD).hasValueSatisfying(commit -> {
            assertThat(commit.id()).startsWith(head.substring(0, 8));
            assertThat(commit.date()).matches("\\d{4}-\\d\\d-\\d\\d");
        });
    }
}
