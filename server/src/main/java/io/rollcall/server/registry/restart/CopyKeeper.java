package io.rollcall.server.registry.restart;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the copy of one remote in a {@link ListFile} of its own, which earlier releases ignore. The time of that file is the
 * remote's last confirmation, so a restart does not make a copy younger. Thread-safe; the loop writes the file.
 */
public final class CopyKeeper {
    private static final Logger log = LoggerFactory.getLogger(CopyKeeper.class);

    private static final Duration TICK = Duration.ofSeconds(1);

    /** Interval at which an unchanged file gets its time, and at which a failed write is repeated. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    /** Beyond this number of unwritten changes, the whole copy is written. Their keys take at most a few MiB. */
    private static final int MOST_CHANGES = 4_096;

    private final RemoteNamespace remote;
    private final Loop loop;
    private final ListFile.Address source;
    private final ListFile lastRun;
    private final ListFile file;
    private final UnsavedFiles.Saver saver;

    private final Set<InstanceKey> changed = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean lacksChanges = new AtomicBoolean();

    /** These three are guarded by this. */
    private ChangeFeed.@Nullable Subscription subscription;

    private long heartbeatNanos;
    private boolean isClosed;

    /**
     * @param sourceHash of the remote's settings. It takes the place of the port, so that another registry never inherits the file
     * @param keep an older file is ignored
     * @param age of the copy; empty while there is none
     */
    public CopyKeeper(
            Config config,
            Environment environment,
            UnsavedFiles unsaved,
            RemoteNamespace remote,
            int sourceHash,
            Duration keep,
            Supplier<Optional<Duration>> age) {
        String kind = "copy-" + remote.name();
        InstantSource wall = environment.wall();
        this.remote = remote;

        this.loop = environment.loop(kind);
        this.source = new ListFile.Address(sourceHash, false);
        this.lastRun = new ListFile(config, kind, wall, keep);
        this.file = new ListFile(
                config, kind, () -> age.get().map(wall.instant()::minus).orElse(Instant.EPOCH), keep);
        this.saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + file.path(),
                "this node needs the remote or a peer after a restart;"
                        + " set data-dir to a directory that this process can write to");
    }

    /** Passes on each instance of the last run's copy, with the age of that copy. */
    public synchronized void restore(BiConsumer<RegisteredInstance, Duration> action) {
        try {
            lastRun.read(source, (saved, old) -> action.accept(RemoteNamespace.original(saved), old));
        } catch (NoSuchFileException none) {
            log.debug("the last run has left no copy of remote {}", remote.name());
        } catch (UnusableListException unusable) {
            log.info("this node ignores {}: it is damaged, older than remotes-keep, or from other URLs", file.path());
        } catch (IOException failed) {
            log.warn("this node ignores {}, because it cannot be read ({})", file.path(), failed.toString());
        }
    }

    /** Replaces the file by the present copy, and follows its changes from now on. */
    public synchronized void start(ChangeFeed changes) {
        if (!isClosed) {
            subscription = changes.subscribe(this::changed);
            heartbeatNanos = loop.nanos();
            loop.execute(this::tick);
        }
    }

    private void changed(InstanceKey key) {
        if (!remote.name().contains(key)) {
            return;
        }
        if (changed.size() < MOST_CHANGES) {
            changed.add(key);
        } else {
            lacksChanges.set(true);
        }
    }

    private synchronized void tick() {
        if (isClosed) {
            return;
        }
        if (loop.nanos() - heartbeatNanos >= 0 || (!saver.hasFailed() && !changed.isEmpty())) {
            write();
        }
        loop.after(TICK, this::tick);
    }

    private void write() {
        heartbeatNanos = loop.nanos() + HEARTBEAT.toNanos();
        List<InstanceKey> keys = List.copyOf(changed);
        keys.forEach(changed::remove);
        saver.save(() -> {
            // The feed does not report the changes of a hidden copy.
            if (remote.copies().isEmpty() || remote.isOccupied()) {
                Files.deleteIfExists(file.path());
            } else if (!lacksChanges.getAndSet(false) && file.takesAppends() && Files.exists(file.path())) {
                file.append(source, out -> write(keys, out));
            } else {
                file.replace(source, out -> write(remote.copies().keySet(), out));
            }
        });
    }

    private void write(Collection<InstanceKey> keys, ListFormat.Output out) throws IOException {
        for (InstanceKey key : keys) {
            LiveInstance copy = remote.copies().get(key);
            if (copy == null) {
                out.writeRemoval(key);
            } else {
                out.write(RemoteNamespace.saved(copy));
            }
        }
    }

    /** Writes the last changes. Before {@link #start}, it leaves the file of the last run as it is. */
    public synchronized void close() {
        if (subscription != null && !isClosed) {
            subscription.close();
            write();
        }
        isClosed = true;
    }
}
