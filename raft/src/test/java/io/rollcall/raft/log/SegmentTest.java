package io.rollcall.raft.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentTest {
    @Test
    void a_log_file_that_is_too_long_is_refused_before_it_is_read(@TempDir Path group) throws IOException {
        Path path = group.resolve("log_inprogress_0");
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "rw")) {
            log.setLength((256L << 20) + 1);
        }

        assertThatThrownBy(() -> Segment.read(new LogFile(path, 0, Long.MAX_VALUE, true)))
                .isInstanceOf(DamagedStoreException.class)
                .hasMessageContaining("has 268435457 bytes; no such file has over 268435456");
    }
}
