package io.rollcall.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that records how far this member has applied its log. The engine learns the commit index only from the other
 * members. With this file, a member that starts while the others are down shows the same entries as before, and notices
 * if a part of its log is missing. Writes are not forced to the disk, because an older mark is still true. The engine's
 * apply thread calls {@link #advance}; another thread everything else.
 */
public final class AppliedMark {
    private static final Logger log = LoggerFactory.getLogger(AppliedMark.class);
    public static final String NAME = "raft-applied";
    private static final int POSITION_BYTES = 4 * Long.BYTES;
    private static final int BYTES = POSITION_BYTES + Integer.BYTES;

    private final Path file;
    private volatile @Nullable FileChannel channel;
    /** Guarded by this, like the file. */
    private Positions now = Positions.UNKNOWN;

    /** Last applied position at the last call of {@link #settle}, and at the call before it. */
    private TermIndex before = TermIndex.INITIAL_VALUE;

    private TermIndex earlier = TermIndex.INITIAL_VALUE;

    /**
     * The last applied position, and one that was applied at least a second ago, so its entry is certainly on this
     * disk. The engine may apply an entry that the other members have committed before it has written it here.
     */
    public record Positions(TermIndex last, TermIndex settled) {
        static final Positions UNKNOWN = new Positions(TermIndex.INITIAL_VALUE, TermIndex.INITIAL_VALUE);
    }

    public AppliedMark(Path dataDir) {
        this.file = dataDir.resolve(NAME);
    }

    public synchronized Positions read() {
        try {
            if (Files.exists(file) && Files.size(file) == BYTES) {
                ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
                Positions positions = new Positions(position(bytes), position(bytes));
                return encode(positions).equals(bytes.rewind()) ? positions : Positions.UNKNOWN;
            }
        } catch (IOException unreadable) {
            log.warn("{}. Entries are shown once a leader is known", Failures.reason(unreadable));
        }
        return Positions.UNKNOWN;
    }

    private static TermIndex position(ByteBuffer bytes) {
        long index = bytes.getLong();
        return TermIndex.valueOf(bytes.getLong(), index);
    }

    public synchronized void delete() throws IOException {
        close();
        Files.deleteIfExists(file);
    }

    public synchronized void open() throws IOException {
        if (channel == null) {
            now = read();
            before = now.settled;
            earlier = now.settled;
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
    }

    public synchronized void advance(TermIndex to) {
        write(new Positions(to, now.settled));
    }

    /**
     * Marks the position of the last call but one as settled. Called once a second. Three calls span two intervals, and
     * at least one of them lasts a full second even if the process was suspended in between.
     */
    public synchronized void settle() {
        if (!earlier.equals(now.settled)) {
            write(new Positions(now.last, earlier));
        }
        earlier = before;
        before = now.last;
    }

    /** Tests the disk by writing the mark again and syncing the file. Blocks while the disk hangs. */
    public void probeDisk() {
        synchronized (this) {
            write(now);
        }
        FileChannel open = channel;
        try {
            if (open != null) {
                open.force(false);
            }
        } catch (IOException failed) {
            log.debug("the file {} cannot be forced; the engine reports a failing disk", file, failed);
        }
    }

    private void write(Positions positions) {
        now = positions;
        FileChannel open = channel;
        if (open == null) {
            return;
        }
        try {
            open.write(encode(positions), 0);
        } catch (IOException failed) {
            log.warn(
                    "the file {} cannot be written: {}. After the next start, entries are shown once a leader is known",
                    file,
                    Failures.reason(failed));
            close();
        }
    }

    private static ByteBuffer encode(Positions positions) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(positions.last.getIndex())
                .putLong(positions.last.getTerm())
                .putLong(positions.settled.getIndex())
                .putLong(positions.settled.getTerm());
        CRC32C sum = new CRC32C();
        sum.update(bytes.array(), 0, POSITION_BYTES);
        return bytes.putInt((int) sum.getValue()).flip();
    }

    public void close() {
        FileChannel open = channel;
        channel = null;
        IOUtils.cleanup(log, open);
    }
}
