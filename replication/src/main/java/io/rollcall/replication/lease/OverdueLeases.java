package io.rollcall.replication.lease;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The expired leases, grouped by application and ordered by expiry within each group. Guarded by the replica's lock.
 */
final class OverdueLeases {
    private final Map<String, Set<Lease>> byApplication = new LinkedHashMap<>();

    /** The applications for which {@link #keys} is outdated. */
    private final Set<String> changed = new HashSet<>();

    /** The leases that were drained when they expired. A later drain must not end a hold, or the drain would end with it. */
    private final Set<Lease> drained = new HashSet<>();

    private HeldKeys keys = HeldKeys.NONE;
    private int size;

    void add(Lease lease) {
        if (byApplication
                .computeIfAbsent(lease.key().app(), first -> new LinkedHashSet<>())
                .add(lease)) {
            size++;
            if (lease.isDrained()) {
                drained.add(lease);
            }
            changed.add(lease.key().app());
        }
    }

    void remove(Lease lease) {
        String application = lease.key().app();
        Set<Lease> leases = byApplication.get(application);
        if (leases != null && leases.remove(lease)) {
            size--;
            drained.remove(lease);
            changed.add(application);
            if (leases.isEmpty()) {
                byApplication.remove(application);
            }
        }
    }

    int undrained() {
        return size - drained.size();
    }

    boolean contains(Lease lease) {
        return byApplication.getOrDefault(lease.key().app(), Set.of()).contains(lease);
    }

    boolean isEmpty() {
        return size == 0;
    }

    Stream<Lease> stream() {
        return byApplication.values().stream().flatMap(Set::stream);
    }

    List<Lease> of(String application) {
        return List.copyOf(byApplication.getOrDefault(application, Set.of()));
    }

    /** Returns the keys of the leases. The result is the same object until a lease is added or removed. */
    HeldKeys keys() {
        keys = keys.with(changed.stream()
                .collect(Collectors.toMap(
                        name -> name, name -> of(name).stream().map(Lease::key).toList())));
        changed.clear();
        return keys;
    }
}
