package io.rollcall.raft.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A snapshot of the engine. The name of its file has the term and the index of the last log entry in it. */
public record SnapshotName(Path path, long term, long index) {
    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");

    /** Snapshots of a group, in no particular order. */
    public static List<SnapshotName> in(Path group) throws IOException {
        List<SnapshotName> snapshots = new ArrayList<>();
        for (Path path : LogFile.listed(group.resolve("sm"), "*")) {
            Matcher name = NAME.matcher(path.getFileName().toString());
            if (name.matches()) {
                snapshots.add(new SnapshotName(path, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
            }
        }
        return snapshots;
    }
}
