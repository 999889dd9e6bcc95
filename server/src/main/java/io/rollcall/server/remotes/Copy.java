package io.rollcall.server.remotes;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.compose.Need;
import io.rollcall.server.registry.compose.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which instances of one remote the view shows, and counts their heap. Confined to the remote's loop, except for
 * the counts and the age.
 */
final class Copy {
    /** The time within which the clients of a restarted server register again. */
    static final Duration RETENTION = Duration.ofSeconds(LeaseTerms.DEFAULT.durationSeconds());

    /** Estimates for an instance that is parsed in the client, and encoded in the view. */
    private static final int INSTANCE_BYTES = 1_024;

    private static final int METADATA_ENTRY_BYTES = 160;
    private static final int BYTES_PER_JSON_BYTE = 3;

    private final Loop loop;
    private final LongSupplier room;
    private final Supplier<Function<String, Need>> needs;
    private final Consumer<List<InstanceUpdate>> view;
    private final Consumer<InstanceKey> dropped;

    /** All that the client or the view has. */
    private final Map<InstanceKey, Entry> entries = new HashMap<>();

    private final Set<InstanceKey> retained = new LinkedHashSet<>();
    private Loop.Timer release = () -> {};

    /** The applications that may get instances; null for all. Later pages would bring only a part of a dropped one. */
    private @Nullable Predicate<String> accepted;

    private volatile long bytes;
    private volatile int shown;
    private volatile int retainedCount;

    /** When the remote last confirmed the content, to any node; null while there is no copy. */
    private volatile @Nullable Long confirmedNanos;

    private record Entry(long bytes, boolean isShown) {}

    /**
     * @param room the bytes that the copy may take now
     * @param dropped removes an instance that the remote may still have
     */
    Copy(
            Loop loop,
            LongSupplier room,
            Supplier<Function<String, Need>> needs,
            Consumer<List<InstanceUpdate>> view,
            Consumer<InstanceKey> dropped) {
        this.dropped = dropped;
        this.room = room;
        this.needs = needs;
        this.loop = loop;
        this.view = view;
    }

    /** False if the remote has itself borrowed or copied an instance. Two regions would keep such instances alive. */
    static boolean isOriginal(RegisteredInstance listed) {
        return Origin.isOriginal(listed.instance());
    }

    long bytes() {
        return bytes;
    }

    int shown() {
        return shown;
    }

    int retained() {
        return retainedCount;
    }

    @Nullable
    Long confirmedNanos() {
        return confirmedNanos;
    }

    Optional<Duration> age() {
        return Optional.ofNullable(confirmedNanos).map(at -> Duration.ofNanos(loop.nanos() - at));
    }

    void confirm(long atNanos) {
        confirmedNanos = atNanos;
    }

    /** Like {@link #apply} for the whole list of the remote. */
    boolean replaceAll(List<RegisteredInstance> listed) {
        accepted = null;
        return replace(listed, any -> true);
    }

    /** Lets the pages of a peer bring a failover that has begun after a lack of room. Call it before the first page. */
    void acceptNewFailovers() {
        if (accepted != null) {
            Set<String> present =
                    entries.keySet().stream().map(InstanceKey::app).collect(Collectors.toSet());
            Function<String, Need> need = needs.get();
            accepted = name -> present.contains(name) || need.apply(name) == Need.FAILOVER;
        }
    }

    /** Like {@link #apply}, and removes each other instance that {@code scope} accepts. */
    boolean replace(List<RegisteredInstance> listed, Predicate<InstanceKey> scope) {
        Set<InstanceKey> kept = listed.stream().map(RegisteredInstance::key).collect(Collectors.toSet());
        return apply(
                listed,
                entries.keySet().stream()
                        .filter(key -> scope.test(key) && !kept.contains(key))
                        .sorted()
                        .toList());
    }

    /** Returns false if the result exceeds the room. Only the applications with the greatest {@link Need} then stay. */
    boolean apply(List<RegisteredInstance> offered, List<InstanceKey> removed) {
        Predicate<String> wanted = accepted;
        List<RegisteredInstance> listed = wanted == null
                ? offered
                : offered.stream().filter(each -> wanted.test(each.key().app())).toList();
        List<InstanceKey> gone = new ArrayList<>();
        for (InstanceKey key : removed) {
            if (!retained.contains(key) && forget(key)) {
                gone.add(key);
            }
        }
        for (RegisteredInstance instance : listed) {
            Entry entry = new Entry(bytesOf(instance), isOriginal(instance));
            if (forget(instance.key()) && !entry.isShown) {
                gone.add(instance.key());
            }
            entries.put(instance.key(), entry);
            count(entry, 1);
        }
        boolean fits = bytes <= room.getAsLong();
        if (!fits) {
            drop(narrow());
        }
        // Additions come first, so that an application whose instances are replaced is never empty.
        List<InstanceUpdate> updates = new ArrayList<>();
        listed.stream()
                .filter(instance -> isOriginal(instance) && entries.containsKey(instance.key()))
                .forEach(instance -> updates.add(new InstanceUpdate.Shown(instance)));
        gone.forEach(key -> updates.add(new InstanceUpdate.Gone(key)));
        view.accept(updates);
        return fits && listed.size() == offered.size();
    }

    /**
     * Chooses the applications that stay, and returns the instances that must go.
     *
     * <p>Failovers may fill the room. Other applications may fill half of it, the smallest first, because the next reading needs
     * heap too. An application stays whole or goes, so that a few instances never get all its traffic.
     */
    private List<InstanceKey> narrow() {
        Function<String, Need> need = needs.get();
        Map<String, Long> sizes = new TreeMap<>();
        entries.forEach((key, entry) -> sizes.merge(key.app(), entry.isShown ? entry.bytes : 0, Long::sum));
        List<Map.Entry<String, Long>> inOrder = new ArrayList<>(sizes.entrySet());
        inOrder.sort(Map.Entry.<String, Long>comparingByKey(Comparator.comparing(need))
                .thenComparing(Map.Entry.comparingByValue()));
        Set<String> kept = new HashSet<>();
        long most = room.getAsLong();
        long used = 0;
        for (Map.Entry<String, Long> application : inOrder) {
            long limit = switch (need.apply(application.getKey())) {
                case FAILOVER -> most;
                case BORROWED, STANDBY -> most / 2;
                case NONE -> 0;
            };
            if (used + application.getValue() <= limit) {
                kept.add(application.getKey());
                used += application.getValue();
            }
        }
        accepted = name -> kept.contains(name) || (need.apply(name) == Need.FAILOVER && !sizes.containsKey(name));
        return entries.entrySet().stream()
                .filter(entry -> !entry.getValue().isShown
                        || !kept.contains(entry.getKey().app()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * Keeps what the first list after a lost connection lacks, if that is more than half: the remote has probably
     * restarted. Call it before the changes that lead to this list.
     */
    void retainIfRestarted(List<RegisteredInstance> listed) {
        Set<InstanceKey> own = new HashSet<>();
        listed.stream().filter(Copy::isOriginal).forEach(instance -> own.add(instance.key()));
        if (own.size() * 2L >= shown) {
            return;
        }
        int before = retained.size();
        entries.entrySet().stream()
                .filter(entry -> entry.getValue().isShown && !own.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .forEach(retained::add);
        retainedCount = retained.size();
        // A remote that restarts again and again must not keep the same instances listed.
        if (retained.size() > before) {
            release.cancel();
            release = loop.after(RETENTION, () -> drop(retained));
        }
    }

    void clear() {
        confirmedNanos = null;
        accepted = null;
        release.cancel();
        drop(entries.keySet());
    }

    private void drop(Collection<InstanceKey> keys) {
        for (InstanceKey key : keys.stream().sorted().toList()) {
            if (forget(key)) {
                dropped.accept(key);
            }
        }
    }

    /** Returns whether the instance was shown. */
    private boolean forget(InstanceKey key) {
        retained.remove(key);
        retainedCount = retained.size();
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

    private static long bytesOf(RegisteredInstance listed) {
        return INSTANCE_BYTES
                + (long) METADATA_ENTRY_BYTES * listed.instance().metadata().size()
                + (long) BYTES_PER_JSON_BYTE * EurekaJson.registration(listed.instance()).length;
    }
}
