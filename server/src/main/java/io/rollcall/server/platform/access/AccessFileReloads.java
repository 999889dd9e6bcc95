package io.rollcall.server.platform.access;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the access file every second and passes on each new version. If a version is wrong, the last good one stays in
 * use, and the log names the cause once. Confined to its loop, except for {@link #warning}.
 */
final class AccessFileReloads {
    private static final Logger log = LoggerFactory.getLogger(AccessFileReloads.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A new version is read twice, with this time between, because an editor may not have written all of it yet. */
    private static final Duration SETTLING = Duration.ofMillis(100);

    private final Path file;
    private final Set<String> sources;
    private final Loop loop;
    private final Consumer<AccessFile> changed;
    private Reading decided;
    private Reading last;
    private volatile Optional<String> warning = Optional.empty();

    /** @param failure why the file could not be read; empty if it was read */
    private record Reading(List<String> lines, String failure) {}

    /**
     * Prepares to reload the file.
     *
     * @param changed receives each new version
     */
    AccessFileReloads(Path file, AccessFile first, Set<String> sources, Loop loop, Consumer<AccessFile> changed) {
        this.file = file;
        this.sources = sources;
        this.loop = loop;
        this.changed = changed;
        decided = new Reading(first.lines(), "");
        last = decided;
        warnAbout(first);
    }

    private void warnAbout(AccessFile version) {
        List<String> unknown = version.unknownSources(file, sources);
        warning = unknown.stream().findFirst().map(line -> "access.file: " + line);
        Stream.concat(unknown.stream(), version.warnings(file).stream())
                .forEach(line -> log.warn("access.file: {}", line));
    }

    void start() {
        loop.after(INTERVAL, this::readAgain);
    }

    /** Present while the file has an error, or a line with an unknown source. */
    Optional<String> warning() {
        return warning;
    }

    private void readAgain() {
        Reading now = read();
        boolean isSettled = now.equals(last);
        last = now;
        loop.after(isSettled ? INTERVAL : SETTLING, this::readAgain);
        if (isSettled && !now.equals(decided)) {
            decided = now;
            decide(now);
        }
    }

    private Reading read() {
        try {
            return new Reading(AccessFile.readLines(file), "");
        } catch (InvalidConfigException unreadable) {
            return new Reading(List.of(), String.valueOf(unreadable.getMessage()));
        }
    }

    private void decide(Reading now) {
        try {
            if (!now.failure.isEmpty()) {
                throw new InvalidConfigException(now.failure);
            }
            AccessFile next = AccessFile.parse(file, now.lines);
            changed.accept(next);
            warnAbout(next);
            log.info(
                    "access.file: {} was read again; it has {} passwords{}",
                    file,
                    next.entries().size(),
                    next.rules().isEmpty() ? "" : " and " + next.rules().size() + " conditions");
        } catch (InvalidConfigException wrong) {
            log.error("access.file: {}. The last good version stays in use", wrong.getMessage());
            warning = Optional.of("access.file: " + place(wrong) + ": this version was rejected, and the log has the"
                    + " cause. The last good version stays in use, with all its passwords");
        }
    }

    /** Cuts off the cause. Every reader sees the warning, and the cause can quote names and secrets. */
    private String place(InvalidConfigException wrong) {
        String message = String.valueOf(wrong.getMessage());
        int cause = message.indexOf(':', file.toString().length());
        return cause < 0 ? file.toString() : message.substring(0, cause);
    }
}
