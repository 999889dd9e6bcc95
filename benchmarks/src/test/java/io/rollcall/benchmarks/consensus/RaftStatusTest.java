package io.rollcall.benchmarks.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RaftStatusTest {
    private static RaftStatus read(String json) throws IOException {
        return RaftStatus.of(new ObjectMapper().readTree(json));
    }

    @Test
    void values_are_found_by_their_paths_and_lists_are_skipped() throws IOException {
        RaftStatus status = read("""
                {"role":"LEADER","leader":"b","term":7,"members":[{"name":"a","port":1}],
                 "disk":{"usableBytes":12,"nearlyFull":false},"counts":{"batches":3},"seq":9,"why":null}
                """);

        assertThat(status.leads()).isTrue();
        assertThat(status.numbers())
                .containsOnlyKeys("term", "disk.usableBytes", "counts.batches", "seq")
                .containsEntry("counts.batches", 3L)
                .containsEntry("seq", 9L);
        assertThat(status.words()).containsEntry("leader", "b");
    }

    @Test
    void a_missing_number_is_an_error_that_lists_the_existing_ones() throws IOException {
        RaftStatus status = read("{\"state\":\"NONE\",\"term\":0}");

        assertThat(status.leads()).isFalse();
        assertThatThrownBy(() -> status.number("seq")).hasMessageContainingAll("seq", "term");
    }
}
