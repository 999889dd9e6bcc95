package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The events of the instances of one namespace, in the order in which they are forgotten. The lock of {@link
 * InstanceHistory} guards it.
 */
final class NamespaceEvents {

    /** The size of {@link #latest}. It takes 56 bytes for each instance, and has none that is forgotten. */
    private static final int MOST_LATEST = 1_000;

    /** The characters of key and texts that {@link InstanceHistory#BYTES_PER_EVENT} includes. Most texts are constants. */
    private static final int USUAL_CHARACTERS = 160;

    /** The heap of an {@link EventDetail} without its address. */
    private static final int DETAIL_BYTES = 24;

    /** Each in the order of the last events. */
    private final Map<Shelf, Map<InstanceKey, List<InstanceEvent>>> shelves = new EnumMap<>(Shelf.class);

    /** The instances with the newest events, oldest first. */
    private final Set<InstanceKey> latest = new LinkedHashSet<>();

    private final Consumer<InstanceKey> forgotten;
    private long bytes;

    /** Groups of instances, of which the first is forgotten first. */
    private enum Shelf {
        /** Registered instances. Their present state answers most questions. */
        REGISTERED,
        GONE,
        /** Instances that are gone, and about which an operator or a client made a decision. */
        GONE_BY_DECISION,
        DECIDED;

        static Shelf of(List<InstanceEvent> events) {
            EventType type = events.getLast().type();
            boolean isGone = type.isEnd() || type == EventType.HIDDEN;
            for (InstanceEvent event : events) {
                if (event.type().isDecision()) {
                    return isGone ? GONE_BY_DECISION : DECIDED;
                }
            }
            return isGone ? GONE : REGISTERED;
        }
    }

    NamespaceEvents(Consumer<InstanceKey> forgotten) {
        this.forgotten = forgotten;
        for (Shelf shelf : Shelf.values()) {
            shelves.put(shelf, new LinkedHashMap<>());
        }
    }

    /** The estimated heap of the events; 0 if there are none. */
    long bytes() {
        return bytes;
    }

    List<InstanceEvent> of(InstanceKey key) {
        return shelfWith(key).getOrDefault(key, List.of());
    }

    Set<InstanceKey> latest() {
        return latest;
    }

    /** The last event of each instance that is gone or hidden. */
    List<EventOf> gone() {
        List<EventOf> gone = new ArrayList<>();
        for (Shelf shelf : List.of(Shelf.GONE, Shelf.GONE_BY_DECISION)) {
            shelf(shelf).forEach((key, events) -> gone.add(new EventOf(key, events.getLast())));
        }
        return gone;
    }

    /** Sets the events of an instance that has a new one. */
    void put(InstanceKey key, List<InstanceEvent> events) {
        bytes += bytes(key, events)
                - bytes(key, Objects.requireNonNullElse(shelfWith(key).remove(key), List.of()));
        shelf(Shelf.of(events)).put(key, events);
        latest.remove(key);
        latest.add(key);
        if (latest.size() > MOST_LATEST) {
            latest.remove(latest.iterator().next());
        }
    }

    /** Replaces the events of a known instance, which keeps its place. */
    void correct(InstanceKey key, List<InstanceEvent> events) {
        bytes += bytes(key, events) - bytes(key, of(key));
        shelfWith(key).put(key, events);
    }

    /** Forgets the instances that have been gone since before a time, in milliseconds since the epoch. */
    void forgetGone(long before) {
        forgetGone(Shelf.GONE, before);
        forgetGone(Shelf.GONE_BY_DECISION, before);
    }

    private void forgetGone(Shelf shelf, long before) {
        Collection<List<InstanceEvent>> oldestFirst = shelf(shelf).values();
        while (!oldestFirst.isEmpty() && oldestFirst.iterator().next().getLast().atMillis() < before) {
            forgetOldest(shelf);
        }
    }

    /** Forgets the instance that people are least likely to ask about. */
    void forgetOne() {
        for (Shelf shelf : Shelf.values()) {
            if (!shelf(shelf).isEmpty()) {
                forgetOldest(shelf);
                return;
            }
        }
    }

    private void forgetOldest(Shelf shelf) {
        var instances = shelf(shelf).entrySet().iterator();
        var oldest = instances.next();
        bytes -= bytes(oldest.getKey(), oldest.getValue());
        forgotten.accept(oldest.getKey());
        latest.remove(oldest.getKey());
        instances.remove();
    }

    private static long bytes(InstanceKey key, List<InstanceEvent> events) {
        long sum = 0;
        for (InstanceEvent event : events) {
            int characters = key.app().length()
                    + key.id().length()
                    + event.says().length()
                    + event.by().length();
            sum += InstanceHistory.BYTES_PER_EVENT
                    + (long) Character.BYTES * Math.max(0, characters - USUAL_CHARACTERS);
            InstanceAddress address = event.address();
            sum += (event.detail() == null ? 0 : DETAIL_BYTES) + (address == null ? 0 : address.bytes());
        }
        return sum;
    }

    /** The shelf that has an instance, or any shelf if none has it. */
    private Map<InstanceKey, List<InstanceEvent>> shelfWith(InstanceKey key) {
        for (Map<InstanceKey, List<InstanceEvent>> shelf : shelves.values()) {
            if (shelf.containsKey(key)) {
                return shelf;
            }
        }
        return shelf(Shelf.REGISTERED);
    }

    private Map<InstanceKey, List<InstanceEvent>> shelf(Shelf shelf) {
        return Objects.requireNonNull(shelves.get(shelf));
    }
}
