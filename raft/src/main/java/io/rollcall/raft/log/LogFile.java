package io.rollcall.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of the log with the entries {@code from} to {@code to}, as its name says. If the engine still appends to the
 * file, it is {@code open}, and {@code to} is {@link Long#MAX_VALUE}.
 */
public record LogFile(Path path, long from, long to, boolean open) {
    /** One batch and a few short fields. */
    public static final int MAX_ENTRY_BYTES = 1 << 20;

    /** The size at which the engine begins a new file. */
    public static final int MAX_BYTES = 4 << 20;

    private static final int FILES_IN_MEMORY = 4;

    private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");

    public static List<LogFile> in(Path group) throws IOException {
        List<LogFile> files = new ArrayList<>();
        for (Path path : listed(group.resolve("current"), "*")) {
            Matcher closed = CLOSED.matcher(path.getFileName().toString());
            Matcher open = OPEN.matcher(path.getFileName().toString());
            if (closed.matches()) {
                files.add(new LogFile(path, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2)), false));
            } else if (open.matches()) {
                files.add(new LogFile(path, Long.parseLong(open.group(1)), Long.MAX_VALUE, true));
            }
        }
        files.sort(Comparator.comparingLong(LogFile::from).thenComparing(LogFile::open));
        return files;
    }

    /** The heap that the engine needs for this log. The heap budget of a node does not count it. */
    public static long heapFor(Path group) throws IOException {
        long bytes = 0;
        for (LogFile file : in(group)) {
            bytes += Files.size(file.path());
        }
        return Math.min(bytes, FILES_IN_MEMORY * MAX_BYTES);
    }

    /** The entries up to a torn end, each as the engine's protobuf message. Reads the whole file into memory. */
    public List<ByteBuffer> entries() throws IOException {
        return Segment.read(this).entries();
    }

    /** The files of a directory that match {@code glob}, sorted by name; empty if the directory does not exist. */
    public static List<Path> listed(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, glob)) {
                paths.forEach(found::add);
            }
        }
        Collections.sort(found);
        return found;
    }
}
