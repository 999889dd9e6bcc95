package io.rollcall.server.registry.restart;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time in which instances register again, after a restart at which the node got the registry neither from a peer nor
 * from its last list. Proxies and Nacos clients would take an empty answer as the order to drop their servers.
 * Thread-safe once the node has started.
 *
 * <p>Each protocol with such readers leaves a marker file, which tells a restart from a first start even without a last
 * list. It names the protocol as readers must configure it, such as {@code https}. If that has changed, no reader of the
 * last run can read this one.
 */
public final class RestartGrace {
    /** What a caller gets in place of an empty answer. */
    public static final String REFUSAL =
            "this node has restarted, and instances are still registering again (proxies.restart-grace); keep the servers that you have";

    private static final Logger log = LoggerFactory.getLogger(RestartGrace.class);
    private static final int MAX_MARKER_BYTES = 256;

    private final Config config;
    private final Duration duration;
    private final LongSupplier nanos;

    /** The protocol for each marker that the last run has not left. */
    private final Map<Path, String> missingMarkers = new LinkedHashMap<>();

    private final List<BooleanSupplier> doubts = new ArrayList<>();

    private boolean hasReaders;
    private boolean hasMarker;
    private volatile long endNanos;

    public RestartGrace(Config config, LongSupplier nanos) {
        this.config = config;
        this.duration = config.get(Keys.RESTART_GRACE);
        this.nanos = nanos;
        this.endNanos = nanos.getAsLong();
    }

    /** Declares that a feature, such as {@code dns}, has readers that believe an empty answer. Call it when it opens. */
    public RestartGrace protect(String feature, String protocol) {
        hasReaders = true;
        if (!duration.isZero()) {
            Path marker = config.nodeFile(feature);
            if (names(marker, protocol)) {
                hasMarker = true;
            } else {
                missingMarkers.put(marker, protocol);
            }
        }
        return this;
    }

    private static boolean names(Path marker, String protocol) {
        try {
            return TextFile.read(marker, MAX_MARKER_BYTES).lines().equals(List.of(protocol));
        } catch (IOException none) {
            return false;
        }
    }

    public boolean isInNetwork() {
        return !config.isLoopback()
                || !config.get(Keys.PEERS).isEmpty()
                || !config.get(Keys.EUREKA_PEERS).isEmpty();
    }

    /** Declares that a feature may be about to add applications. Call it when the feature opens. */
    public void doubtWhile(BooleanSupplier isCopying) {
        doubts.add(isCopying);
    }

    /** Whether an earlier run had one of these readers. */
    public boolean hasMarker() {
        return hasMarker;
    }

    /** Leaves the markers for the next start. */
    public void writeMarkers(UnsavedFiles unsaved) {
        missingMarkers.forEach((marker, protocol) -> {
            UnsavedFiles.Saver saver = unsaved.track(
                    UnsavedFiles.Severity.NOTE,
                    "write " + marker,
                    "proxies will drop their servers when this node restarts;"
                            + " set data-dir to a directory that this process can write to");
            saver.save(() -> {
                DataFolder.createFor(marker);
                // A marker has no secret, so it gets the default permissions.
                Files.newOutputStream(marker, StandardOpenOption.CREATE).close();
                SyncedFile.update(marker, protocol + "\n");
            });
        });
    }

    /** Starts the grace. Call it before the node answers its first read. */
    public void start() {
        if (hasReaders && !duration.isZero()) {
            endNanos = nanos.getAsLong() + duration.toNanos();
            log.info(
                    "this node has restarted without the registry; for {} s ({}), proxies and Nacos clients get an error"
                            + " in place of an empty response",
                    duration.toSeconds(),
                    Keys.RESTART_GRACE.name());
        }
    }

    /** Zero once the grace is over. */
    Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - nanos.getAsLong()));
    }

    /** Whether an application that this node does not know can be reported as missing. */
    public boolean mayDeny() {
        for (int i = 0; i < doubts.size(); i++) {
            if (doubts.get(i).getAsBoolean()) {
                return false;
            }
        }
        return isOver();
    }

    /** Whether the own instances have had their time, so that the node can give lists of all applications. */
    public boolean isOver() {
        return nanos.getAsLong() - endNanos >= 0;
    }
}
