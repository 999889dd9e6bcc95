package io.rollcall.server.registry.restart;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.replica.LastList;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the last list from its {@link ListFile}, and then keeps that file current. Writers of the registry only note
 * a key; the loop writes the file. Thread-safe.
 */
public final class ListKeeper {
    /** Interval at which the file gets the time, and the renewals of long leases. */
    static final Duration HEARTBEAT = Duration.ofMinutes(1);

    /** Changes within this time are written together. */
    static final Duration DELAY = Duration.ofMillis(500);

    private static final Logger log = LoggerFactory.getLogger(ListKeeper.class);

    /** Heap for the keys of unwritten changes. Beyond it, the whole list is written. */
    private static final int MAX_CHANGED_BYTES = 2 << 20;

    private static final int KEY_BYTES = 120;

    /** The pause after a write is this multiple of its duration, so that a slow disk is mostly free for Raft. */
    private static final int PAUSE_FACTOR = 9;

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final ListFile file;
    private final ListFile.Address address;
    private final RegistryCore core;
    private final LastList list;
    private final RestartGrace grace;
    private final Loop loop;

    /** Guards the changed keys, and is never held during I/O. */
    private final Object noting = new Object();

    private Set<InstanceKey> changed = new HashSet<>();
    private long changedBytes;
    private boolean isWriteDue;
    private volatile Duration delay = DELAY;

    /** Null unless the last write has failed. */
    private volatile @Nullable String warning;

    /** These two are guarded by this. */
    private ChangeFeed.@Nullable Subscription subscription;

    private boolean isClosed;

    public ListKeeper(ListFile file, ListFile.Address address, RegistryCore core, RestartGrace grace, Loop loop) {
        this.file = file;
        this.address = address;
        this.core = core;
        this.list = core.replica().lastList();
        this.grace = grace;
        this.loop = loop;
    }

    /**
     * Lists the instances of the file as remembered ones, in the namespaces that no other server has provided. Returns
     * whether it restored a complete list, and logs why not.
     */
    public synchronized boolean restore(Predicate<Namespace> isMissing, Duration least) {
        AtomicInteger leftOut = new AtomicInteger();
        try {
            file.requireWritable();
            file.read(address, (saved, downtime) -> {
                InstanceKey key = saved.key();
                if (!isMissing.test(Namespace.of(key))) {
                    return;
                }
                if (list.hasRecord(key)
                        || Footprint.of(key, saved.encoded()) <= core.budget().roomForPeers()) {
                    list.restore(saved, least, downtime);
                } else {
                    leftOut.incrementAndGet();
                }
            });
        } catch (NoSuchFileException none) {
            return false;
        } catch (IOException unusable) {
            String why = unusable instanceof UnusableListException
                    ? unusable.getMessage()
                    : "it cannot be read (" + unusable + ")";
            log.warn("this node ignores its last list {}, because {}; clients register again", file.path(), why);
            return false;
        }
        if (list.rememberedCount() > 0) {
            log.info(
                    "no peer has the registry, so this node serves {} instances of its last list {} until they register"
                            + " again or their leases end",
                    list.rememberedCount(),
                    file.path());
        }
        if (leftOut.get() > 0) {
            log.warn(
                    "the heap has no room for {} instances of the last list; raise -Xmx in ROLLCALL_JAVA_OPTS",
                    leftOut);
        }
        if (!file.isComplete()) {
            log.info("the last list may lack instances, because the last run ended within proxies.restart-grace");
            return false;
        }
        return leftOut.get() == 0;
    }

    /** Corrects a peer's copy by the file: the peer may have started from an older list, without the latest removals. */
    public synchronized void correct() {
        try {
            file.read(address, (saved, downtime) -> list.correct(saved));
        } catch (IOException unusable) {
            log.debug(
                    "this node keeps its peer's copy as it is, because it cannot use {}: {}",
                    file.path(),
                    unusable.toString());
        }
    }

    /** Replaces the file by the present list, and follows its changes from now on. */
    public synchronized void start() {
        if (!isClosed) {
            subscription = core.reader().changes().subscribe(this::changed);
            loop.execute(this::heartbeat);
            if (!grace.isOver()) {
                loop.after(grace.remaining(), this::writeChanges);
            }
        }
    }

    private void changed(InstanceKey key) {
        if (core.entries().isPersistent(key) || core.views().isInRemote(key)) {
            return;
        }
        synchronized (noting) {
            if (changedBytes <= MAX_CHANGED_BYTES && changed.add(key)) {
                changedBytes += KEY_BYTES + 2L * key.id().length();
            }
            if (!isWriteDue) {
                isWriteDue = true;
                loop.after(delay, this::writeChanges);
            }
        }
    }

    /** After a failure, only the heartbeat tries again. */
    private synchronized void writeChanges() {
        if (warning == null) {
            write();
        }
    }

    private synchronized void heartbeat() {
        loop.after(HEARTBEAT, this::heartbeat);
        list.renewedLongLeases(HEARTBEAT.plus(LONGEST_PAUSE), this::changed);
        write();
    }

    private void write() {
        if (isClosed) {
            return;
        }
        boolean isComplete = grace.isOver();
        Set<InstanceKey> keys;
        boolean hasAll;
        synchronized (noting) {
            keys = changed;
            hasAll = changedBytes <= MAX_CHANGED_BYTES;
            changed = new HashSet<>();
            changedBytes = 0;
            isWriteDue = false;
        }
        long begin = loop.nanos();
        try {
            // In this order, a crash never leaves an incomplete list without its mark.
            if (!isComplete) {
                file.markIncomplete();
            }
            if (hasAll && file.takesAppends() && Files.exists(file.path())) {
                file.append(address, keys, list::saved);
            } else {
                file.replace(address, list.keys(), list::saved);
            }
            if (isComplete) {
                file.markComplete();
            }
            if (warning != null) {
                log.info("this node can write its last list {} again", file.path());
            }
            warning = null;
        } catch (IOException failed) {
            fail(failed);
        }
        long pause = Math.min(PAUSE_FACTOR * (loop.nanos() - begin), LONGEST_PAUSE.toNanos());
        delay = Duration.ofNanos(Math.max(DELAY.toNanos(), pause));
    }

    /** Discards the list: it lacks changes, such as a drain, and a full disk needs its room. */
    private void fail(IOException failed) {
        try {
            file.discard();
        } catch (IOException stays) {
            failed.addSuppressed(stays);
        }
        String text = "cannot write " + file.path() + " (" + failed
                + "), so this node will not know its instances and drains after a restart; set data-dir to a"
                + " directory that this process can write to, or set remember to false";
        if (warning == null) {
            log.warn("{}", text);
        }
        warning = text;
    }

    /** Why the last write has failed. It does not wait for the disk. */
    public Optional<String> warning() {
        return Optional.ofNullable(warning);
    }

    /** Writes the last changes. Before {@link #start}, it leaves the file of the last run as it is. */
    public synchronized void close() {
        if (subscription != null && !isClosed) {
            subscription.close();
            list.renewedLongLeases(HEARTBEAT.plus(LONGEST_PAUSE), this::changed);
            write();
        }
        isClosed = true;
    }
}
