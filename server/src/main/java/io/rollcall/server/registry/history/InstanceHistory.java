package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Dot;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The events of each instance, oldest first, in bounded memory. When it is full, the instances that people ask about
 * least are forgotten first: a storm of registrations does not remove the reason why another instance is gone.
 * Thread-safe.
 */
public final class InstanceHistory {
    /** The events of an instance that is gone stay this long, unless memory is short. */
    public static final Duration KEPT = Duration.ofDays(1);

    /** How much the heap grows by an event, with the author and the share of the map: 184 bytes for a registration. */
    static final int BYTES_PER_EVENT = 200;

    /** The characters of key and texts that {@link #BYTES_PER_EVENT} includes. Most texts are constants. */
    private static final int USUAL_CHARACTERS = 160;

    /** How many events {@link #comingsAndGoings} returns. */
    public static final int MOST_PER_APPLICATION = 50;

    /** An application takes up to 400 bytes in the index, which so adds a fifth to the memory at most. */
    private static final int BYTES_PER_INDEXED_APPLICATION = 2_000;

    private static final int MOST_PER_INSTANCE = 16;

    /** The size of {@link #latest}. It takes 56 bytes for each instance, and has none that is forgotten. */
    static final int MOST_LATEST = 1_000;

    /** Within one millisecond, the numbers of the writes tell the order. */
    private static final Comparator<InstanceEvent> IN_ORDER = Comparator.comparingLong(InstanceEvent::atMillis)
            .thenComparing(InstanceEvent::write, Comparator.nullsFirst(Comparator.comparingLong(Dot::seq)));

    private final InstantSource wall;
    private final long startedAt;
    private final long maxBytes;
    /** Each in the order of the last events. */
    private final Map<Shelf, Map<InstanceKey, List<InstanceEvent>>> shelves = new EnumMap<>(Shelf.class);

    private final RecentInstances recent;

    /** The instances with the newest events, oldest first. */
    private final Set<InstanceKey> latest = new LinkedHashSet<>();

    private final AtomicLong bytes = new AtomicLong();

    /** Groups of instances, of which the first is forgotten first. */
    private enum Shelf {
        /** Registered instances. Their present state answers most questions. */
        REGISTERED,
        GONE,
        /** Instances that are gone, and about which an operator or a client made a decision. */
        GONE_BY_DECISION,
        DECIDED;

        static Shelf of(List<InstanceEvent> events) {
            EventType type = last(events).type();
            boolean isGone = type.isEnd() || type == EventType.HIDDEN;
            for (InstanceEvent event : events) {
                if (event.type().isDecision()) {
                    return isGone ? GONE_BY_DECISION : DECIDED;
                }
            }
            return isGone ? GONE : REGISTERED;
        }
    }

    /** @param maxBytes approximate limit of the memory for all events */
    public InstanceHistory(InstantSource wall, long maxBytes) {
        this.wall = wall;
        this.startedAt = wall.millis();
        this.maxBytes = maxBytes;
        this.recent = new RecentInstances(maxBytes / BYTES_PER_INDEXED_APPLICATION, MOST_PER_APPLICATION);
        for (Shelf shelf : Shelf.values()) {
            shelves.put(shelf, new LinkedHashMap<>());
        }
    }

    /** When this node began to record events, in milliseconds since the epoch. */
    public long startedAt() {
        return startedAt;
    }

    long now() {
        return wall.millis();
    }

    /** Returns the events of an instance. A node that does not remember it has none. */
    public synchronized List<InstanceEvent> of(InstanceKey key) {
        forgetOld();
        return shelfWith(key).getOrDefault(key, List.of());
    }

    /** An event, and the instance that it concerns. */
    public record EventOf(InstanceKey key, InstanceEvent event) {}

    /** Returns the newest events by which instances of an application came or went, oldest first. */
    public List<EventOf> comingsAndGoings(String app) {
        List<InstanceKey> keys;
        synchronized (this) {
            keys = recent.of(app);
        }
        List<EventOf> all = keys.stream()
                .flatMap(key -> of(key).stream().map(event -> new EventOf(key, event)))
                .filter(each -> each.event.type().isComingOrGoing())
                .sorted(Comparator.comparing(EventOf::event, IN_ORDER))
                .toList();
        return all.subList(Math.max(0, all.size() - MOST_PER_APPLICATION), all.size());
    }

    /**
     * Returns all events of the instances that changed last, oldest first.
     *
     * @param app adds the instances of this application that came or went last
     */
    public List<EventOf> latest(@Nullable String app) {
        Set<InstanceKey> keys;
        synchronized (this) {
            keys = new LinkedHashSet<>(latest);
            keys.addAll(app == null ? List.of() : recent.of(app));
        }
        return keys.stream()
                .filter(key -> app == null || key.app().equals(app))
                .flatMap(key -> of(key).stream().map(event -> new EventOf(key, event)))
                .sorted(Comparator.comparing(EventOf::event, IN_ORDER))
                .toList();
    }

    /** Returns the last event of each instance that is gone or hidden. */
    public synchronized List<EventOf> gone() {
        forgetOld();
        List<EventOf> gone = new ArrayList<>();
        for (Shelf shelf : List.of(Shelf.GONE, Shelf.GONE_BY_DECISION)) {
            shelf(shelf).forEach((key, events) -> gone.add(new EventOf(key, last(events))));
        }
        return gone;
    }

    /** The estimated heap of all events. Takes no lock. */
    public long bytes() {
        return bytes.get();
    }

    /** Adds events to the total, or subtracts them if {@code sign} is -1. */
    private void count(InstanceKey key, List<InstanceEvent> events, int sign) {
        long sum = 0;
        for (InstanceEvent event : events) {
            int characters = key.app().length()
                    + key.id().length()
                    + event.says().length()
                    + event.by().length();
            sum += BYTES_PER_EVENT + (long) Character.BYTES * Math.max(0, characters - USUAL_CHARACTERS);
        }
        bytes.addAndGet(sign * sum);
    }

    /**
     * Records an event that happens now and causes no write.
     *
     * @param author empty if the registry itself causes the event
     */
    public void add(InstanceKey key, EventType type, String says, String author) {
        add(key, new InstanceEvent(now(), type, says, author, null, 1));
    }

    /** Records that a limit refused a registration. */
    public void refused(InstanceKey key, String author) {
        add(key, EventType.REFUSED, "could not register, because the registry is full", author);
    }

    synchronized void add(InstanceKey key, InstanceEvent event) {
        List<InstanceEvent> before = Objects.requireNonNullElse(shelfWith(key).remove(key), List.of());
        count(key, before, -1);
        List<InstanceEvent> now = before.isEmpty() ? List.of(event) : with(before, event);
        count(key, now, 1);
        shelf(Shelf.of(now)).put(key, now);
        latest.remove(key);
        latest.add(key);
        if (latest.size() > MOST_LATEST) {
            latest.remove(latest.iterator().next());
        }
        if (event.type().isComingOrGoing()) {
            recent.add(key);
        }
        forgetOld();
    }

    /** Adds who caused the event of a write, which only the node knows that received the request. */
    synchronized void attribute(InstanceKey key, Dot write, String author) {
        shelfWith(key).computeIfPresent(key, (unused, before) -> {
            List<InstanceEvent> now = new ArrayList<>(before);
            now.replaceAll(event -> write.equals(event.write()) ? event.by(author) : event);
            count(key, before, -1);
            count(key, now, 1);
            return List.copyOf(now);
        });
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

    private static List<InstanceEvent> with(List<InstanceEvent> before, InstanceEvent event) {
        List<InstanceEvent> now = new ArrayList<>(before);
        InstanceEvent added = event;
        for (InstanceEvent each : before) {
            if (event.isRepetitionOf(each)) {
                now.remove(each);
                added = event.times(each.times() + 1);
            }
        }
        if (now.size() == MOST_PER_INSTANCE) {
            now.remove(leastImportant(now));
        }
        now.add(added);
        return List.copyOf(now);
    }

    /** Returns the index of the oldest event that is no decision, or else of the oldest one. */
    private static int leastImportant(List<InstanceEvent> events) {
        for (int i = 0; i < events.size(); i++) {
            if (!events.get(i).type().isDecision()) {
                return i;
            }
        }
        return 0;
    }

    private void forgetOld() {
        long before = now() - KEPT.toMillis();
        forgetGone(Shelf.GONE, before);
        forgetGone(Shelf.GONE_BY_DECISION, before);
        if (bytes() <= maxBytes) {
            return;
        }
        for (Shelf shelf : Shelf.values()) {
            while (bytes() > maxBytes && !shelf(shelf).isEmpty()) {
                forgetOldest(shelf);
            }
        }
    }

    private void forgetGone(Shelf shelf, long before) {
        Collection<List<InstanceEvent>> oldestFirst = shelf(shelf).values();
        while (!oldestFirst.isEmpty() && last(oldestFirst.iterator().next()).atMillis() < before) {
            forgetOldest(shelf);
        }
    }

    private void forgetOldest(Shelf shelf) {
        var instances = shelf(shelf).entrySet().iterator();
        var oldest = instances.next();
        count(oldest.getKey(), oldest.getValue(), -1);
        recent.remove(oldest.getKey());
        latest.remove(oldest.getKey());
        instances.remove();
    }

    private Map<InstanceKey, List<InstanceEvent>> shelf(Shelf shelf) {
        return Objects.requireNonNull(shelves.get(shelf));
    }

    private static InstanceEvent last(List<InstanceEvent> events) {
        return events.get(events.size() - 1);
    }
}
