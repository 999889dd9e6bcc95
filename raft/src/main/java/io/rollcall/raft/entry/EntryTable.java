package io.rollcall.raft.entry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The committed persistent entries, and the number of changes that led to them.
 *
 * <p>One lock guards all writes. It is held during the calls to listeners, so that they receive every change once and
 * in order. Any thread may read single entries without the lock.
 */
public final class EntryTable {
    private static final Logger log = LoggerFactory.getLogger(EntryTable.class);

    /** Number of recent changes kept for {@link #since}. */
    static final int RECENT = 10_000;

    private final Map<InstanceKey, PersistentEntry> entries = new ConcurrentHashMap<>();
    /** The keys of the last changes. Their entries would keep replaced statements in memory. */
    private final ArrayDeque<InstanceKey> recent = new ArrayDeque<>();

    private final ProposerSessions sessions = new ProposerSessions();
    private final List<AppliedListener> listeners = new ArrayList<>();
    private volatile long seq;
    /** Sum of the entries' checksums, so that a change costs no more than its entry. */
    private long checksums;

    private volatile TableDigest digest = TableDigest.EMPTY;

    private final HeapLimit heap;
    /** The heap of all entries. */
    private long bytes;

    private volatile long logBytes;

    public EntryTable() {
        this(HeapLimit.NONE);
    }

    public EntryTable(HeapLimit heap) {
        this.heap = heap;
    }

    /** Leaves this much heap to the engine's log. */
    public void reserveForLog(long bytes) {
        logBytes = bytes;
    }

    /**
     * Applies a batch and notifies the listeners. If the batch was applied before, the results are those of that time,
     * or none if the proposer no longer waits for them.
     *
     * @throws HeapTooSmallException before any change
     */
    public synchronized List<ProposeResult> apply(Batch batch) {
        if (batch.commands().isEmpty()) {
            return List.of();
        }
        Optional<List<ProposeResult>> before = sessions.before(batch.id());
        if (before.isPresent()) {
            return before.get();
        }
        long added = batch.commands().stream().mapToLong(this::addedBy).sum();
        if (added > 0) {
            requireRoom(bytes + added);
        }
        List<ProposeResult> results = new ArrayList<>(batch.commands().size());
        List<Applied> changes = new ArrayList<>(batch.commands().size());
        for (Command command : batch.commands()) {
            results.add(apply(command, batch.at(), changes));
        }
        sessions.remember(batch.id(), results);
        updateDigest();
        changes.forEach(change -> recent.add(change.key()));
        while (recent.size() > RECENT) {
            recent.removeFirst();
        }
        if (!changes.isEmpty()) {
            List<Applied> applied = List.copyOf(changes);
            listeners.forEach(listener -> call(() -> listener.applied(applied)));
        }
        return Collections.unmodifiableList(results);
    }

    private ProposeResult apply(Command command, long at, List<Applied> changes) {
        PersistentEntry before = entries.get(command.key());
        if (!command.expected().allows(before)) {
            return new ProposeResult.Conflict(before == null ? 0 : before.version());
        }
        long next = seq + 1;
        PersistentEntry after;
        if (command instanceof Command.Register register) {
            after = put(before, command, register.instance(), next, at);
        } else if (command instanceof Command.Adopt adopt) {
            after = put(before, command, adopt.instance(), next, at);
        } else if (before == null) {
            return new ProposeResult.Missing();
        } else if (command instanceof Command.Update update) {
            after = before.withInstance(update.instance(), next, at);
        } else if (command instanceof Command.SetOverride override) {
            after = before.withOverride(override.status(), next, at);
        } else if (command instanceof Command.ClearOverride) {
            after = before.withOverride(null, next, at);
        } else if (command instanceof Command.Cancel || command instanceof Command.Release) {
            after = null;
        } else {
            throw new IllegalStateException("a command of a kind without a rule: " + command.getClass());
        }
        if (after == null) {
            entries.remove(command.key());
        } else if (after.version() == next) {
            entries.put(command.key(), after);
        } else {
            return new ProposeResult.Committed(after.version(), seq); // The entry has the requested state already.
        }
        checksums += checksum(after) - checksum(before);
        bytes += bytes(after) - bytes(before);
        seq = next;
        changes.add(new Applied(next, command.key(), after, command instanceof Command.Release ? before : null));
        return new ProposeResult.Committed(next, next);
    }

    private static PersistentEntry put(
            @Nullable PersistentEntry before, Command command, EncodedInstance instance, long version, long at) {
        return before == null
                ? new PersistentEntry(command.key(), instance, null, version, at, at)
                : before.withInstance(instance, version, at);
    }

    private long addedBy(Command command) {
        return command.statement()
                .map(stated -> heap.bytes(command.key(), stated) - bytes(entries.get(command.key())))
                .orElse(0L);
    }

    private long bytes(@Nullable PersistentEntry entry) {
        return entry == null ? 0 : heap.bytes(entry.key(), entry.encoded());
    }

    private synchronized long bytes() {
        return bytes;
    }

    private void requireRoom(long total) {
        heap.whyTooSmall(total, logBytes).ifPresent(why -> {
            throw new HeapTooSmallException(why);
        });
    }

    private static long checksum(@Nullable PersistentEntry entry) {
        return entry == null ? 0 : TableDigest.checksum(entry);
    }

    private void updateDigest() {
        digest = new TableDigest(checksums + seq, sessions.lastBatches());
    }

    /** A failure is only logged, because the log must go on and the other listeners must receive the change. */
    private static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException failure) {
            log.error("a listener of the persistent entries failed; it may have missed changes", failure);
        }
    }

    public @Nullable PersistentEntry get(InstanceKey key) {
        return entries.get(key);
    }

    public int size() {
        return entries.size();
    }

    public long seq() {
        return seq;
    }

    public TableDigest digest() {
        return digest;
    }

    public synchronized StoreCopy copy() {
        return new StoreCopy(seq, List.copyOf(entries.values()), sessions.copy());
    }

    /**
     * Replaces the content by a snapshot. Both are in memory for a moment, so they share the entries that are equal.
     * Throws {@link HeapTooSmallException} or {@link MalformedBytesException} before any change.
     */
    public void load(Path snapshot) throws IOException {
        AtomicLong total = new AtomicLong(bytes());
        StoreCopy copy = SnapshotFile.read(snapshot, read -> {
            PersistentEntry stored = get(read.key());
            if (stored != null && stored.equals(read)) {
                return Optional.of(stored);
            }
            // Keeps nothing more once the heap is full, but counts on, so that the message names the whole size.
            return heap.whyTooSmall(total.addAndGet(bytes(read)), logBytes).isEmpty()
                    ? Optional.of(read)
                    : Optional.empty();
        });
        requireRoom(total.get());
        replace(copy);
    }

    public synchronized void replace(StoreCopy copy) {
        entries.clear();
        copy.entries().forEach(entry -> entries.put(entry.key(), entry));
        sessions.replace(copy.sessions());
        recent.clear();
        seq = copy.seq();
        bytes = copy.entries().stream().mapToLong(this::bytes).sum();
        checksums = copy.entries().stream().mapToLong(TableDigest::checksum).sum();
        updateDigest();
        listeners.forEach(listener -> call(() -> listener.replaced(copy)));
    }

    /** The key of each change after {@code after}; empty if some of them are no longer kept or were never received. */
    public synchronized Optional<List<InstanceKey>> since(long after) {
        if (after > seq || after < seq - recent.size()) {
            return Optional.empty();
        }
        return Optional.of(recent.stream().skip(recent.size() - (seq - after)).toList());
    }

    public synchronized void listen(AppliedListener listener) {
        listeners.add(listener);
        StoreCopy copy = copy();
        call(() -> listener.replaced(copy));
    }
}
