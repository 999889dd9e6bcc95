package io.rollcall.server.outages;

import io.rollcall.server.platform.StoredName;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores the {@link Incident} of each application that has one, in bounded memory. When the memory is full, it evicts
 * the oldest incident that is not an outage. The incidents of many finished batch jobs therefore cannot displace an
 * outage and clear its alert.
 *
 * <p>Thread-safe. Writers of the registry call this class under their locks, so an {@code action} passed to it must not
 * read the registry.
 */
final class Incidents {
    private final long maxBytes;
    private final Map<StoredName, Incident> all = new ConcurrentHashMap<>();

    /** The applications whose incident is not an outage and may be evicted, oldest first. */
    private final Set<StoredName> dispensable = new LinkedHashSet<>();

    /** The applications whose incident has changed since {@link #takeChanged}. */
    private final Set<StoredName> changed = new LinkedHashSet<>();

    private long bytes;
    private long failureBytes;
    private long dropped;

    Incidents(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Applies the action to an application's incident, and first creates the incident if there is none. */
    synchronized void open(StoredName application, long now, Consumer<Incident> action) {
        changed.add(application);
        apply(findOrAdd(application, now), action);
    }

    /** Applies the action to an application's incident. If there is none, returns without taking a lock. */
    void ifOpen(StoredName application, Consumer<Incident> action) {
        if (all.containsKey(application)) {
            synchronized (this) {
                Incident incident = all.get(application);
                if (incident != null) {
                    changed.add(application);
                    apply(incident, action);
                }
            }
        }
    }

    /** Like {@link #open}, but does not mark the incident as changed, and removes it if it is over. */
    synchronized void update(StoredName application, long now, Consumer<Incident> action) {
        Incident incident = findOrAdd(application, now);
        apply(incident, action);
        // Keep an incident with a pending change, because the caller read the registry before that change.
        if (incident.isOver(now) && !changed.contains(application)) {
            remove(application);
        }
    }

    private Incident findOrAdd(StoredName application, long now) {
        Incident incident = all.get(application);
        if (incident == null) {
            incident = new Incident(application, now);
            all.put(application, incident);
            bytes += incident.bytes();
        }
        return incident;
    }

    private void apply(Incident incident, Consumer<Incident> action) {
        count(incident, -1);
        action.accept(incident);
        count(incident, 1);
        if (incident.isOutage()) {
            dispensable.remove(incident.application);
        } else {
            dispensable.add(incident.application);
        }
        while (bytes > maxBytes) {
            remove(
                    dispensable.isEmpty()
                            ? incident.application
                            : dispensable.iterator().next());
            dropped++;
        }
    }

    private void remove(StoredName application) {
        Incident incident = all.remove(application);
        if (incident != null) {
            count(incident, -1);
        }
        dispensable.remove(application);
        changed.remove(application);
    }

    private void count(Incident incident, int sign) {
        bytes += sign * incident.bytes();
        failureBytes += sign * incident.failures.bytes();
    }

    /**
     * Whether another instance failure may be recorded. Failures may use half of the memory, so that a mass expiry
     * leaves room for the incidents themselves. They never evict an outage.
     */
    synchronized boolean hasRoomForFailures() {
        return failureBytes < maxBytes / 2 && (bytes < maxBytes / 2 || !dispensable.isEmpty());
    }

    boolean has(StoredName application) {
        return all.containsKey(application);
    }

    synchronized <T> Optional<T> read(StoredName application, Function<Incident, Optional<T>> reader) {
        return Optional.ofNullable(all.get(application)).flatMap(reader);
    }

    /** Returns the applications that have an incident, sorted by name. */
    List<StoredName> applications() {
        return all.keySet().stream()
                .sorted(Comparator.comparing(StoredName::text))
                .toList();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    synchronized boolean hasChanged() {
        return !changed.isEmpty();
    }

    synchronized List<StoredName> takeChanged() {
        List<StoredName> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    synchronized long dropped() {
        return dropped;
    }
}
