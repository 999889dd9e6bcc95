package io.rollcall.server.registry.routing;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time after the restart of a single node in which instances register again. The node has no peer to copy them from,
 * and proxies would take an empty answer as the order to drop their servers. Thread-safe.
 *
 * <p>A marker file tells a restart from a first start. It names the protocol as proxies must configure it, such as
 * {@code https}. If that has changed, no proxy of the last run can read this one. The file lies beside the node's
 * directory, where earlier releases and the Raft store never look.
 */
public final class RestartGrace {

    private static final Logger log = LoggerFactory.getLogger(RestartGrace.class);
    private static final int MAX_MARKER_BYTES = 256;

    private final Optional<Path> marker;
    private final String protocol;
    private final Duration duration;
    private final LongSupplier nanos;

    private volatile long endNanos;
    private final boolean isRestart;

    /** Reads the marker of a feature, such as {@code dns}. */
    public RestartGrace(Config config, String feature, String protocol, LongSupplier nanos) {
        this.marker = marker(config, feature);
        this.protocol = protocol;
        this.duration = config.get(Keys.RESTART_GRACE);
        this.nanos = nanos;
        this.endNanos = nanos.getAsLong() + duration.toNanos();
        this.isRestart = marker.filter(this::namesProtocol).isPresent();
    }

    /** Empty if the node needs no grace. A node's name has no plus sign, so no directory of a node has this name. */
    public static Optional<Path> marker(Config config, String feature) {
        boolean isSingle = config.get(Keys.PEERS).isEmpty()
                && config.get(Keys.EUREKA_PEERS).isEmpty();
        return isSingle && !config.get(Keys.RESTART_GRACE).isZero()
                ? Optional.of(config.get(Keys.DATA_DIR).resolve(config.get(Keys.NAME) + "+" + feature))
                : Optional.empty();
    }

    private boolean namesProtocol(Path file) {
        try {
            return TextFile.read(file, MAX_MARKER_BYTES).lines().equals(List.of(protocol));
        } catch (IOException none) {
            return false;
        }
    }

    /** Starts the grace, or leaves the marker for the next start. Call it once clients can register. */
    public void start() {
        if (!isRestart) {
            marker.ifPresent(this::write);
            return;
        }
        endNanos = nanos.getAsLong() + duration.toNanos();
        log.info(
                "this node has restarted ({} exists); for {} s ({}), proxies get an error in place of an empty answer",
                marker.orElseThrow(),
                duration.toSeconds(),
                Keys.RESTART_GRACE.name());
    }

    private void write(Path file) {
        try {
            createPrivately(file.resolveSibling(""));
            Files.writeString(file, protocol + "\n");
        } catch (IOException failed) {
            log.warn(
                    "cannot write {} ({}), so proxies will drop their servers when this node restarts; set data-dir to"
                            + " a directory that this process can write to",
                    file,
                    failed.toString());
        }
    }

    /** Creates the directory with the same mode as the Raft store would. */
    private static void createPrivately(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
        } else {
            Files.createDirectories(directory);
        }
    }

    /** Whether an application that this node does not know can be reported as missing. */
    public boolean isOver() {
        return !isRestart || nanos.getAsLong() - endNanos >= 0;
    }
}
