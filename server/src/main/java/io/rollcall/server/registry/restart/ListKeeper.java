package io.rollcall.server.registry.restart;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link ListFile} of the last list current. Writers of the registry only note
 * a key; the loop writes the file. Thread-safe.
 */
public final class ListKeeper {
    /** Interval at which the file gets the time, and the renewals of long leases. */
    static final Duration HEARTBEAT = Duration.ofMinutes(1);

    /** Changes within this time are written together. */
    public static final Duration DELAY = Duration.ofMillis(500);

    private static final Logger log = LoggerFactory.getLogger(ListKeeper.class);

    /** The pause after a write is this multiple of its duration, so that a slow disk is mostly free for Raft. */
    private static final int PAUSE_FACTOR = 9;

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final ListFile file;
    private final ListFile.Address address;
    private final List<String> peers;
    private final LastList list;
    private final RestartGrace grace;
    private final Loop loop;
    private final UnsavedFiles.Saver saver;

    /** The end of the pause after the last write, by the loop's clock. */
    private volatile long pausedUntilNanos;

    /** Whether the file lacks a change. */
    private volatile boolean isDue;

    /** These three are guarded by this. */
    private boolean isStarted;

    private boolean hasWritten;
    private boolean isClosed;

    public ListKeeper(
            ListFile file,
            ListFile.Address address,
            Config config,
            LastList list,
            RestartGrace grace,
            Loop loop,
            UnsavedFiles unsaved) {
        this.file = file;
        this.address = address;
        this.peers = ListRestorer.peers(config);
        this.list = list;
        this.grace = grace;
        this.loop = loop;
        this.saver = unsaved.track(
                UnsavedFiles.Severity.PROBLEM,
                "write " + file.path(),
                "this node will not know its instances and drains after a restart;"
                        + " set data-dir to a directory that this process can write to, or set remember to false");
    }

    /** Replaces the file by the present list, and follows its changes from now on. Further calls do nothing. */
    public synchronized void start() {
        if (!isClosed && !isStarted) {
            isStarted = true;
            pausedUntilNanos = loop.nanos();
            isDue = true;
            list.onChange(() -> {
                isDue = true;
                loop.after(delay(), this::flush);
            });
            loop.execute(this::heartbeat);
            if (!grace.isOver()) {
                loop.after(grace.remaining(), this::writeChanges);
            }
        }
    }

    private Duration delay() {
        return Duration.ofNanos(Math.max(DELAY.toNanos(), pausedUntilNanos - loop.nanos()));
    }

    /** Writes the pending changes at once, on the caller's thread. */
    public synchronized void flush() {
        if (isDue) {
            writeChanges();
        }
    }

    /** After a failure, only the heartbeat tries again. */
    private synchronized void writeChanges() {
        if (!saver.hasFailed()) {
            write();
        }
    }

    private synchronized void heartbeat() {
        loop.after(HEARTBEAT, this::heartbeat);
        list.noteRenewedLongLeases(HEARTBEAT.plus(LONGEST_PAUSE));
        write();
    }

    private void write() {
        if (isClosed) {
            return;
        }
        isDue = false;
        long begin = loop.nanos();
        saver.save(this::writeOrDiscard);
        // The first write of a process loads classes, so its duration says little about the disk.
        if (hasWritten) {
            long end = loop.nanos();
            pausedUntilNanos = end + Math.min(PAUSE_FACTOR * (end - begin), LONGEST_PAUSE.toNanos());
        }
        hasWritten = true;
    }

    /** Discards the list after a failure: it lacks changes, such as a drain, and a full disk needs its room. */
    private void writeOrDiscard() throws IOException {
        boolean isComplete = grace.isOver();
        Optional<LastList.Changes> changes = list.takeChanges();
        try {
            // In this order, a crash never leaves an incomplete list without its mark.
            if (!isComplete) {
                file.markIncomplete();
            }
            if (changes.isPresent() && file.takesAppends() && Files.exists(file.path())) {
                file.append(address, out -> commit(changes.get(), out));
            } else {
                replace();
            }
            if (isComplete) {
                file.markComplete();
            }
        } catch (IOException failed) {
            try {
                file.discard();
            } catch (IOException stays) {
                failed.addSuppressed(stays);
            }
            throw failed;
        }
    }

    /** Begins again if the replica has dropped changes meanwhile. That takes thousands of removed records each time. */
    private void replace() throws IOException {
        while (true) {
            try {
                file.replace(address, out -> {
                    write(list.takeAll(), out);
                    commit(list.takeChanges().orElseThrow(ConcurrentModificationException::new), out);
                });
                return;
            } catch (ConcurrentModificationException dropped) {
                log.debug(
                        "many records were removed while this node saved its registry, so it saves the registry again");
            }
        }
    }

    private void commit(LastList.Changes changes, ListFormat.Output out) throws IOException {
        write(changes.keys(), out);
        out.write(new RecordFormat.Commit(changes.checkpoint(), peers));
    }

    private void write(Iterable<KeyRecords> keys, ListFormat.Output out) throws IOException {
        for (KeyRecords records : keys) {
            out.write(list.saved(records));
        }
    }

    /** Writes the last changes. Before {@link #start}, it leaves the file of the last run as it is. */
    public synchronized void close() {
        if (isStarted && !isClosed) {
            list.noteRenewedLongLeases(HEARTBEAT.plus(LONGEST_PAUSE));
            write();
        }
        isClosed = true;
    }
}
