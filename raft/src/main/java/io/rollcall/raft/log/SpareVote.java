package io.rollcall.raft.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space to repair the {@link VoteFile} on a full disk. The repair cannot wait for free space,
 * because only the running process knows the member's term. Use it only while no engine runs.
 */
public final class SpareVote {
    private static final Logger log = LoggerFactory.getLogger(SpareVote.class);
    private static final int BYTES = 4_096;

    private final Path spare;
    private final VoteFile vote;

    public SpareVote(Path dataDir, Path group) {
        this.spare = dataDir.resolve("raft-spare");
        this.vote = new VoteFile(group);
    }

    /** Reserves the space. The engine must not start if this fails. */
    public void reserve() throws IOException {
        if (!Files.exists(spare) || Files.size(spare) != BYTES) {
            Files.write(spare, new byte[BYTES]);
        }
    }

    /** Replaces a truncated vote file, so that the member votes for no other candidate up to {@code term}. */
    public void repair(long term, String self) {
        try {
            if (!vote.isTruncated()) {
                return;
            }
            // Truncating the file first would release its space.
            try (RandomAccessFile file = new RandomAccessFile(spare.toFile(), "rw")) {
                file.write(VoteFile.text(term, self).getBytes(StandardCharsets.UTF_8));
                file.setLength(file.getFilePointer());
                file.getFD().sync();
            }
            DurableFile.move(spare, vote.path());
            log.warn("repaired the truncated file {}; this member votes again from term {}", vote.path(), term + 1);
        } catch (IOException failed) {
            log.warn(
                    "cannot repair {} ({}); free up disk space before you restart this node",
                    vote.path(),
                    failed.toString());
        }
    }
}
