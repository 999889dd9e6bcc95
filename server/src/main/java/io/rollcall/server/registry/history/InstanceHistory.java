package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events of each instance, oldest first, in bounded memory. When it is full, the instances that people ask about
 * least are forgotten first: a storm of registrations does not remove the reason why another instance is gone. The
 * namespace with the most events gives way first, so a storm in one leaves the events of the others. Thread-safe.
 */
public final class InstanceHistory {
    /** The events of an instance that is gone stay this long, unless memory is short. */
    public static final Duration KEPT = Duration.ofDays(1);

    /** The heap of an event, including its author and its part of the map. A registration takes 192 bytes. */
    static final int BYTES_PER_EVENT = 200;

    /** How many events {@link #recentChanges} returns. */
    public static final int MOST_PER_APPLICATION = 50;

    /** An application takes up to 400 bytes in the index, which so adds a fifth to the memory at most. */
    private static final int BYTES_PER_INDEXED_APPLICATION = 2_000;

    private static final int MOST_PER_INSTANCE = 16;

    /** The empty maps of a namespace, and its name. */
    private static final int BYTES_PER_NAMESPACE = 1_000;

    /** A namespace with more than this part of the memory is large, and gives way before the others. */
    private static final int LARGE_PART = 8;

    /** How often all namespaces are searched for old events. */
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

    /** Within one millisecond, the numbers of the writes tell the order. Derived states follow the writes. */
    private static final Comparator<InstanceEvent> IN_ORDER = Comparator.comparingLong(InstanceEvent::atMillis)
            .thenComparing(event -> EventType.isSeenByEachNode(event.type().name()))
            .thenComparing(InstanceEvent::write, Comparator.nullsFirst(Comparator.comparingLong(Dot::seq)));

    private final InstantSource wall;
    private final long startedAt;
    private final long maxBytes;
    /** The namespaces with events, in the order of their last one. */
    private final Map<Namespace, NamespaceEvents> namespaces = new LinkedHashMap<>();

    private final Set<Namespace> large = new LinkedHashSet<>();
    private final RecentInstances recent;
    private final AtomicLong bytes = new AtomicLong();
    private long sweptAt;
    private volatile Function<InstanceKey, Optional<InstanceEvent>> overrides = key -> Optional.empty();

    /** @param maxBytes approximate limit of the memory for all events */
    public InstanceHistory(InstantSource wall, long maxBytes) {
        this.wall = wall;
        this.startedAt = wall.millis();
        this.maxBytes = maxBytes;
        this.recent = new RecentInstances(maxBytes / BYTES_PER_INDEXED_APPLICATION, MOST_PER_APPLICATION);
    }

    /** When this node began to record events, in milliseconds since the epoch. */
    public long startedAt() {
        return startedAt;
    }

    public long now() {
        return wall.millis();
    }

    /** Returns the events of an instance. A node that does not remember it has none. */
    public synchronized List<InstanceEvent> of(InstanceKey key) {
        NamespaceEvents events = current(Namespace.of(key));
        return events == null ? List.of() : events.of(key);
    }

    /** Sets the source of {@link #withOverride}. It is called without this object's lock. */
    public void readOverridesFrom(Function<InstanceKey, Optional<InstanceEvent>> source) {
        overrides = source;
    }

    /** Same as {@link #of}, with the event of the present override even if a restart has erased that event. */
    public List<InstanceEvent> withOverride(InstanceKey key) {
        Optional<InstanceEvent> override = overrides.apply(key);
        List<InstanceEvent> events = of(key);
        return events.stream().anyMatch(event -> event.type() == EventType.STATUS_SET)
                ? events
                : Stream.concat(override.stream(), events.stream()).toList();
    }

    /**
     * Whether an instance reports OUT_OF_SERVICE, and its last drain has replaced the override UP. It stays true once that
     * override is back, so that an undrain can be repeated. No record keeps a replaced override, so a restart forgets it.
     */
    public boolean isPromotedStandby(LiveInstance registered) {
        if (registered.encoded().status() != InstanceStatus.OUT_OF_SERVICE
                || registered.overriddenStatus() == InstanceStatus.UNKNOWN) {
            return false;
        }
        boolean wasUp = false;
        boolean wasDrained = false;
        for (InstanceEvent event : of(registered.key())) {
            InstanceStatus override = event.type() == EventType.STATUS_SET ? event.status() : null;
            if (override == InstanceStatus.OUT_OF_SERVICE) {
                wasDrained = wasUp;
            } else if (override == InstanceStatus.UP) {
                wasUp = true;
            } else if (event.changesAvailability()) {
                wasUp = false;
                wasDrained = false;
            }
        }
        return wasDrained;
    }

    /** An event, and the instance that it concerns. */
    public record EventOf(InstanceKey key, InstanceEvent event) {}

    /** Returns the newest {@linkplain InstanceEvent#isNotable notable} events of an application, oldest first. */
    public List<EventOf> recentChanges(String app) {
        List<InstanceKey> keys;
        synchronized (this) {
            keys = recent.of(app);
        }
        List<EventOf> all = keys.stream()
                .flatMap(key -> of(key).stream().map(event -> new EventOf(key, event)))
                .filter(each -> each.event.isNotable())
                .sorted(Comparator.comparing(EventOf::event, IN_ORDER))
                .toList();
        return FairSelection.newest(all, each -> each.key.id(), MOST_PER_APPLICATION);
    }

    /**
     * Returns all events of a namespace's most recently changed instances, oldest first.
     *
     * @param app if not null, the result covers only this application. It then also covers the application's own most
     *     recently changed instances, which {@link #recentChanges} uses
     * @param more further instances to cover
     */
    public List<EventOf> latest(Namespace namespace, @Nullable String app, Stream<InstanceKey> more) {
        Set<InstanceKey> keys;
        synchronized (this) {
            NamespaceEvents events = current(namespace);
            keys = new LinkedHashSet<>(events == null ? Set.of() : events.latest());
            keys.addAll(app == null ? List.of() : recent.of(app));
        }
        more.forEach(keys::add);
        return keys.stream()
                .filter(key -> app == null || key.app().equals(app))
                .flatMap(key -> of(key).stream().map(event -> new EventOf(key, event)))
                .sorted(Comparator.comparing(EventOf::event, IN_ORDER))
                .toList();
    }

    /** Returns the last event of each instance that is gone or hidden. */
    public synchronized List<EventOf> gone() {
        sweep();
        return namespaces.values().stream()
                .flatMap(events -> events.gone().stream())
                .toList();
    }

    /** Same as {@link #gone()}, for one namespace. */
    public synchronized List<EventOf> gone(Namespace namespace) {
        NamespaceEvents events = current(namespace);
        return events == null ? List.of() : events.gone();
    }

    /** Returns the stored names of the applications with {@link #recentChanges}, in no particular order. */
    public synchronized List<String> applications() {
        return recent.applications();
    }

    /** The estimated heap of all events. Takes no lock. */
    public long bytes() {
        return bytes.get();
    }

    /**
     * Records an event that happens now and causes no write.
     *
     * @param author empty if the registry itself causes the event
     */
    public void add(InstanceKey key, EventType type, String says, String author) {
        add(key, new InstanceEvent(now(), type, says, author, null, 1));
    }

    public void statusIgnored(InstanceKey key, String author) {
        add(
                key,
                EventType.STATUS_IGNORED,
                "kept its status, because a new registration does not switch between UP and OUT_OF_SERVICE",
                author);
    }

    /** Records that a limit refused a registration. */
    public void refused(InstanceKey key, Limit limit, String author) {
        String says = switch (limit) {
            case INSTANCES -> "could not register, because the registry is full";
            case NAMESPACE_INSTANCES -> "could not register, because its namespace is full";
            case NAMESPACE_HEAP -> "could not register, because the remaining heap budget is reserved";
            case NAMESPACES -> "could not register, because the registry has too many namespaces";
            case HEAP -> "could not register, because the heap budget is full";
        };
        add(key, new InstanceEvent(now(), EventType.REFUSED, says, author, null, 1, new EventDetail.Refusal(limit)));
    }

    synchronized void add(InstanceKey key, InstanceEvent event) {
        Namespace namespace = Namespace.of(key);
        NamespaceEvents known = namespaces.remove(namespace);
        namespaces.put(namespace, known != null ? known : new NamespaceEvents(recent::remove));
        change(namespace, events -> {
            List<InstanceEvent> before = events.of(key);
            events.put(key, before.isEmpty() ? List.of(event) : with(before, event));
        });
        if (event.isNotable()) {
            recent.add(key);
        }
        if (Math.abs(now() - sweptAt) >= SWEEP_INTERVAL.toMillis()) {
            sweep();
        }
        while (bytes() > maxBytes && !namespaces.isEmpty()) {
            change(givingWay(), NamespaceEvents::forgetOne);
        }
    }

    /** Adds who caused the event of a write, which only the node knows that received the request. */
    synchronized void attribute(InstanceKey key, Dot write, String author) {
        change(Namespace.of(key), events -> {
            List<InstanceEvent> now = new ArrayList<>(events.of(key));
            if (!now.isEmpty()) {
                now.replaceAll(event -> write.equals(event.write()) ? event.by(author) : event);
                events.correct(key, List.copyOf(now));
            }
        });
    }

    private static List<InstanceEvent> with(List<InstanceEvent> before, InstanceEvent event) {
        List<InstanceEvent> now = new ArrayList<>(before);
        InstanceEvent added = event;
        for (Iterator<InstanceEvent> events = now.iterator(); events.hasNext(); ) {
            InstanceEvent each = events.next();
            if (event.isRepetitionOf(each)) {
                events.remove();
                added = event.times(each.times() + 1);
            }
        }
        if (now.size() == MOST_PER_INSTANCE) {
            now.remove(leastImportant(now));
        }
        now.add(added);
        return List.copyOf(now);
    }

    /**
     * Returns the index of the event to forget. Deliberate changes, such as overrides and cancellations, are kept
     * longest. So are the last loss and the last status change, because they explain an outage.
     */
    private static int leastImportant(List<InstanceEvent> events) {
        int lastLoss = -1;
        int lastStatus = -1;
        for (int i = 0; i < events.size(); i++) {
            lastLoss = events.get(i).isFailure() ? i : lastLoss;
            lastStatus = events.get(i).status() != null ? i : lastStatus;
        }
        for (int i = 0; i < events.size(); i++) {
            if (!events.get(i).type().isDecision() && i != lastLoss && i != lastStatus) {
                return i;
            }
        }
        return 0;
    }

    /** The largest of the large namespaces, or else the one that has been quiet for the longest time. */
    private Namespace givingWay() {
        Namespace chosen = namespaces.keySet().iterator().next();
        long most = 0;
        for (Namespace namespace : large) {
            long size = Objects.requireNonNull(namespaces.get(namespace)).bytes();
            if (size > most) {
                chosen = namespace;
                most = size;
            }
        }
        return chosen;
    }

    private void sweep() {
        sweptAt = now();
        List.copyOf(namespaces.keySet()).forEach(this::current);
    }

    /** The events of a namespace, after it has forgotten the old ones; null if it has none. */
    private @Nullable NamespaceEvents current(Namespace namespace) {
        change(namespace, events -> events.forgetGone(now() - KEPT.toMillis()));
        return namespaces.get(namespace);
    }

    /** Changes the events of a known namespace, and counts their heap again. */
    private void change(Namespace namespace, Consumer<NamespaceEvents> change) {
        NamespaceEvents events = namespaces.get(namespace);
        if (events == null) {
            return;
        }
        long before = bytes(namespace, events);
        change.accept(events);
        bytes.addAndGet(bytes(namespace, events) - before);
        if (events.bytes() > maxBytes / LARGE_PART) {
            large.add(namespace);
        } else {
            large.remove(namespace);
        }
        if (events.bytes() == 0) {
            namespaces.remove(namespace);
        }
    }

    private static long bytes(Namespace namespace, NamespaceEvents events) {
        return events.bytes() + (events.bytes() == 0 || namespace.isPublic() ? 0 : BYTES_PER_NAMESPACE);
    }
}
