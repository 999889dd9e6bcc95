package io.rollcall.server.outages;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code NAME+outages}, which keeps the outages and retirements through a stop of all nodes. Its first line is
 * the time of the write, in milliseconds since the epoch. Only one thread may call {@link #save}.
 */
public final class OutageFile {
    private static final Logger log = LoggerFactory.getLogger(OutageFile.class);

    /** The times of an outage can move without a change of its kind, so they are written again this often. */
    private static final Duration REWRITE = Duration.ofMinutes(1);

    private final Path path;
    private final InstantSource wall;
    private final Loop disk;
    private final UnsavedFiles.Saver saver;

    /** The text that waits for the disk; empty if none does. */
    private final AtomicReference<String> pending = new AtomicReference<>("");

    private List<?> saved = List.of();
    private long savedAt;

    /** @param disk waits for the disk, so that no verdict does */
    public OutageFile(Path path, InstantSource wall, Loop disk, UnsavedFiles unsaved) {
        this.path = path;
        this.wall = wall;
        this.disk = disk;
        saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + path,
                "a restart of all nodes ends their alerts; check data-dir");
    }

    /** Returns the saved news, aged by the time since the write; none if the file is missing or unusable. */
    OutageNews read() {
        if (!Files.exists(path)) {
            return OutageNews.NONE;
        }
        try {
            String[] parts =
                    TextFile.read(path, WireLimits.MESSAGE_BYTES).text().split("\n", 2);
            Duration age = Duration.ofMillis(Math.max(0, wall.millis() - Long.parseLong(parts[0])));
            OutageNews news = ClusterVerdicts.CODEC
                    .decode(parts[parts.length - 1])
                    .orElseThrow(() -> new IOException("it is damaged"));
            saved = kinds(news);
            return new OutageNews(
                    news.absences().stream().map(each -> each.after(age)).toList(), List.of(), news.retirements());
        } catch (IOException | NumberFormatException unusable) {
            log.warn("this node ignores the outages in {} ({})", path, unusable.getMessage());
            return OutageNews.NONE;
        }
    }

    /** Returns at once, and writes the file if it is outdated. */
    void save(OutageNews known) {
        List<?> kinds = kinds(known);
        boolean mayBeOld = (!kinds.isEmpty() || saver.hasFailed()) && disk.nanos() - savedAt >= REWRITE.toNanos();
        if (kinds.equals(saved) && !mayBeOld) {
            return;
        }
        saved = kinds;
        savedAt = disk.nanos();
        if (pending.getAndSet(wall.millis() + "\n" + ClusterVerdicts.CODEC.encode(known))
                .isEmpty()) {
            disk.execute(() -> saver.save(() -> DataFolder.write(path, pending.getAndSet(""))));
        }
    }

    private static List<?> kinds(OutageNews news) {
        return Stream.concat(
                        news.absences().stream()
                                .map(each -> List.of(
                                        each.application(), each.failedFor().isZero())),
                        news.retirements().stream())
                .toList();
    }
}
