package io.rollcall.server.protocol.remotes;

import io.rollcall.client.RegistryChange;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceUpdate;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.compose.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides which instances of one remote the view shows, and counts their heap. Confined to the remote's loop, except for
 * the counts.
 */
final class Copy {
    /** The time within which the clients of a restarted server register again. */
    static final Duration HOLD = Duration.ofSeconds(LeaseTerms.DEFAULT.durationSeconds());

    /** Estimates for an instance that is parsed in the client, and encoded in the view. */
    private static final int INSTANCE_BYTES = 1_024;

    private static final int METADATA_ENTRY_BYTES = 160;
    private static final int BYTES_PER_JSON_BYTE = 3;

    private final Loop loop;
    private final Consumer<List<InstanceUpdate>> view;

    /** All that the client or the view has. */
    private final Map<InstanceKey, Entry> entries = new HashMap<>();

    private final Set<InstanceKey> held = new LinkedHashSet<>();
    private Loop.Timer release = () -> {};

    private volatile long bytes;
    private volatile int shown;
    private volatile int heldCount;

    private record Entry(long bytes, boolean isShown) {}

    Copy(Loop loop, Consumer<List<InstanceUpdate>> view) {
        this.loop = loop;
        this.view = view;
    }

    /** False if the remote has itself borrowed or copied an instance. Two regions would keep such instances alive. */
    static boolean isOriginal(RegisteredInstance listed) {
        return !Origin.isMarked(listed.instance());
    }

    long bytes() {
        return bytes;
    }

    int shown() {
        return shown;
    }

    int held() {
        return heldCount;
    }

    /** Applies changes. If they exceed the limit, returns false and removes everything. */
    boolean apply(List<RegistryChange> changes, long maxBytes) {
        List<InstanceUpdate> updates = new ArrayList<>();
        List<InstanceKey> gone = new ArrayList<>();
        for (RegistryChange change : changes) {
            InstanceKey key = change.key();
            if (change.action() == ActionType.DELETED) {
                if (!held.contains(key) && forget(key)) {
                    gone.add(key);
                }
                continue;
            }
            boolean wasShown = forget(key);
            Entry entry = new Entry(bytesOf(change.instance()), isOriginal(change.instance()));
            entries.put(key, entry);
            count(entry, 1);
            if (entry.isShown) {
                updates.add(new InstanceUpdate.Shown(change.instance()));
            } else if (wasShown) {
                gone.add(key);
            }
        }
        if (bytes > maxBytes) {
            view.accept(removals(gone));
            clear();
            return false;
        }
        // Additions come first, so that an application whose instances are replaced is never empty.
        updates.addAll(removals(gone));
        view.accept(updates);
        return true;
    }

    /**
     * Keeps what the first list after a lost connection lacks, if that is more than half: the remote has probably
     * restarted. Call it before the changes that lead to this list.
     */
    void holdIfRestarted(List<RegisteredInstance> listed) {
        Set<InstanceKey> own = new HashSet<>();
        listed.stream().filter(Copy::isOriginal).forEach(instance -> own.add(instance.key()));
        if (own.size() * 2L >= shown) {
            return;
        }
        int before = held.size();
        entries.entrySet().stream()
                .filter(entry -> entry.getValue().isShown && !own.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .forEach(held::add);
        heldCount = held.size();
        // A remote that restarts again and again must not keep the same instances listed.
        if (held.size() > before) {
            release.cancel();
            release = loop.after(HOLD, () -> remove(held));
        }
    }

    void clear() {
        release.cancel();
        remove(entries.keySet());
    }

    private void remove(Collection<InstanceKey> keys) {
        List<InstanceKey> gone = new ArrayList<>();
        for (InstanceKey key : keys.stream().sorted().toList()) {
            if (forget(key)) {
                gone.add(key);
            }
        }
        view.accept(removals(gone));
    }

    /** Returns whether the instance was shown. */
    private boolean forget(InstanceKey key) {
        held.remove(key);
        heldCount = held.size();
        Entry entry = entries.remove(key);
        if (entry != null) {
            count(entry, -1);
        }
        return entry != null && entry.isShown;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes
    private void count(Entry entry, int sign) {
        bytes += sign * entry.bytes;
        shown += entry.isShown ? sign : 0;
    }

    private static List<InstanceUpdate> removals(List<InstanceKey> keys) {
        return keys.stream().<InstanceUpdate>map(InstanceUpdate.Gone::new).toList();
    }

    private static long bytesOf(RegisteredInstance listed) {
        return INSTANCE_BYTES
                + (long) METADATA_ENTRY_BYTES * listed.instance().metadata().size()
                + (long) BYTES_PER_JSON_BYTE * EurekaJson.registration(listed.instance()).length;
    }
}
