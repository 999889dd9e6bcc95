package io.rollcall.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteFileTest {
    /** The file as the engine writes it: a comment, a date, and two properties in any order. */
    private static final String VOTED = "#\n#Mon Nov 30 13:12:44 UTC 2026\nvotedFor=n1\nterm=16\n";

    private final Path group;

    VoteFileTest(@TempDir Path group) {
        this.group = group;
    }

    private boolean isTruncated(String text) throws IOException {
        Path current = Files.createDirectories(group.resolve("current"));
        Files.writeString(current.resolve("raft-meta"), text);
        return new VoteFile(group).isTruncated();
    }

    @Test
    void a_vote_is_whole_and_so_is_a_term_without_one() throws IOException {
        assertThat(isTruncated(VOTED)).isFalse();
        assertThat(isTruncated(VOTED.replace("n1", ""))).isFalse();
        assertThat(isTruncated("#\nterm=16\nvotedFor=\n")).isFalse();
        assertThat(new VoteFile(group.resolve("none")).isTruncated()).isFalse();
    }

    @Test
    void wherever_it_is_cut_that_is_seen() throws IOException {
        for (int length = 0; length < VOTED.length(); length++) {
            assertThat(isTruncated(VOTED.substring(0, length)))
                    .as("%s characters", length)
                    .isTrue();
        }
        assertThat(isTruncated("#\nterm=16\nvotedFor")).isTrue();
    }

    @Test
    void a_file_that_is_too_long_is_not_whole() throws IOException {
        assertThat(isTruncated("#" + "x".repeat(4_096) + VOTED)).isTrue();
    }

    @Test
    void a_rewritten_file_is_complete() throws IOException {
        Files.createDirectories(group.resolve("current"));
        VoteFile file = new VoteFile(group);

        file.write(7, "n2");

        assertThat(file.isTruncated()).isFalse();
        assertThat(Files.readString(file.path())).contains("votedFor=n2", "term=7");
    }
}
