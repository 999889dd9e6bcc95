package io.rollcall.raft.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Checks the log of one group before the engine opens it. It truncates a torn tail, finishes an interrupted purge, and
 * rewrites a truncated {@link VoteFile} if that is safe. It refuses any other damage.
 */
public final class LogCheck {
    private final Path directory;
    private final String self;
    private final OptionalLong votedUpTo;
    private final long applied;
    private final List<String> repairs = new ArrayList<>();
    private long lastTerm;

    /**
     * @param directory contains {@code current} and {@code sm}
     * @param votedUpTo last term in which this member may have voted, or 0 if its earlier votes do not matter; empty if
     *     unknown
     * @param applied index up to which this member has certainly written and applied the log; -1 if unknown
     */
    public LogCheck(Path directory, String self, OptionalLong votedUpTo, long applied) {
        this.directory = directory;
        this.self = self;
        this.votedUpTo = votedUpTo;
        this.applied = applied;
    }

    /** Returns a description of each repair. Fails if the damage cannot be repaired. */
    public List<String> run() throws IOException {
        List<Path> current = LogFile.listed(directory.resolve("current"), "*");
        VoteFile vote = new VoteFile(directory);
        // The engine forces the vote file to the disk before it renames it from .tmp. If only .tmp files exist, the
        // engine was killed before it stored anything.
        boolean begun = current.stream().anyMatch(file -> !file.toString().endsWith(".tmp"));
        if ((begun || applied >= 0) && !current.contains(vote.path())) {
            throw new DamagedStoreException("the file " + vote.path() + " is missing. It records this member's vote");
        }
        long snapshot = snapshotIndex();
        List<LogFile> files = purged(LogFile.in(directory), snapshot);
        long due = -1;
        for (LogFile file : files) {
            if (due >= 0 && file.from() != due) {
                throw new DamagedStoreException("the log in " + directory + " lacks the entries " + due + " to "
                        + (file.from() - 1) + ": a file is missing before " + file.path());
            }
            due = check(file, snapshot);
        }
        requireApplied(Math.max(due - 1, snapshot));
        LogFile last = files.isEmpty() ? null : files.getLast();
        if (last != null && last.open() && due <= snapshot) {
            // A leader applies entries that the followers have written before it has written them itself, so it may be
            // killed with a snapshot that is newer than its log. The engine would then drop all older files but
            // continue this one, and fail at the gap.
            Files.delete(last.path());
            repairs.add("deleted " + last.path() + ": the snapshot contains its entries, and goes up to " + snapshot);
        }
        if (!files.isEmpty() && files.get(0).from() > snapshot + 1) {
            throw new DamagedStoreException("the log in " + directory + " begins with entry "
                    + files.get(0).from() + ", and "
                    + (snapshot < 0 ? "there is no snapshot" : "the newest snapshot ends with " + snapshot)
                    + ": what lies between is missing");
        }
        if (vote.isTruncated()) {
            repair(vote);
        }
        return List.copyOf(repairs);
    }

    private void repair(VoteFile vote) throws IOException {
        long term = Math.max(
                lastTerm,
                votedUpTo.orElseThrow(() -> new DamagedStoreException("the file " + vote.path()
                        + " is cut off because the disk was full. It records this member's vote. Empty the node's data"
                        + " directory, and it joins its group anew")));
        vote.write(term, self);
        repairs.add("wrote " + vote.path() + " anew, which was cut off: no vote is given before term " + (term + 1));
    }

    private long snapshotIndex() throws IOException {
        long newest = -1;
        for (SnapshotName snapshot : SnapshotName.in(directory)) {
            newest = Math.max(newest, snapshot.index());
            lastTerm = Math.max(lastTerm, snapshot.term());
        }
        return newest;
    }

    /**
     * Deletes old files before a gap that the snapshot covers, and returns the rest. The engine purges the newest file
     * first, so it was killed during a purge.
     */
    private List<LogFile> purged(List<LogFile> files, long snapshot) throws IOException {
        int keep = 0;
        for (int i = 1; i < files.size(); i++) {
            if (files.get(i).from() > files.get(i - 1).to() + 1 && files.get(i).from() - 1 <= snapshot) {
                keep = i;
            }
        }
        for (LogFile old : files.subList(0, keep)) {
            Files.delete(old.path());
            repairs.add("deleted " + old.path() + ", which was being purged");
        }
        return files.subList(keep, files.size());
    }

    private long check(LogFile file, long snapshot) throws IOException {
        long size = Files.size(file.path());
        Segment segment = Segment.read(file);
        long due = segment.last() < 0 ? file.from() : segment.last() + 1;
        if (!file.open() && (segment.isTorn() || segment.last() != file.to())) {
            throw new DamagedStoreException("the log " + file.path() + " is damaged at byte " + segment.end()
                    + ": by its name it has entries up to " + file.to() + ", and only those up to " + (due - 1)
                    + " can be read");
        }
        if (file.open() && segment.isTorn()) {
            requireApplied(Math.max(due - 1, snapshot));
            cut(file.path(), segment.end(), size);
        }
        lastTerm = Math.max(lastTerm, segment.lastTerm());
        return due;
    }

    private void requireApplied(long last) throws DamagedStoreException {
        if (last < applied) {
            throw new DamagedStoreException("the log in " + directory + " ends with entry " + last
                    + ", and entries up to " + applied
                    + " were applied here: what lies between is missing. Put it back;"
                    + " in a group, empty the node's data directory, and it joins its group anew");
        }
    }

    private void cut(Path file, int end, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
        repairs.add("cut " + file + " from " + size + " to " + end + " bytes: its last write had not ended");
    }
}
