package io.rollcall.server.liveness;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code NAME+holds}, which keeps the {@link KnownHolds} through a stop of all nodes. Thread-safe. */
public final class HoldFile {
    private static final Logger log = LoggerFactory.getLogger(HoldFile.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Path path;
    private final Loop loop;
    private final Runnable flushList;
    private final UnsavedFiles.Saver saver;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /**
     * @param loop waits for the disk, so that no skip does
     * @param flushList writes the pending changes of the last list
     */
    public HoldFile(Path path, Loop loop, Runnable flushList, UnsavedFiles unsaved) {
        this.path = path;
        this.loop = loop;
        this.flushList = flushList;
        saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + path,
                "dead instances may get calls after a restart of all nodes; check data-dir");
    }

    KnownHolds read() {
        try {
            return Files.exists(path)
                    ? KnownHolds.CODEC
                            .decode(TextFile.read(path, WireLimits.MESSAGE_BYTES)
                                    .text())
                            .filter(KnownHolds::isSaved)
                            .orElseThrow(() -> new IOException("it is damaged"))
                    : KnownHolds.NONE;
        } catch (IOException unusable) {
            log.warn("this node ignores the held instances in {} ({})", path, unusable.getMessage());
            return KnownHolds.NONE;
        }
    }

    /** Returns at once. All changes during one write share the next one. */
    void save(Supplier<KnownHolds> holds) {
        if (!isScheduled.getAndSet(true)) {
            loop.after(saver.hasFailed() ? RETRY : Duration.ZERO, () -> {
                isScheduled.set(false);
                KnownHolds now = holds.get();
                // The last list must get a removal first. Otherwise a crash brings the instance back without its skip.
                flushList.run();
                saver.save(() -> DataFolder.write(path, KnownHolds.CODEC.encode(now)));
                if (saver.hasFailed()) {
                    save(holds);
                }
            });
        }
    }
}
