package io.rollcall.server.registry.history;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.network.LocalAddress;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The last two sources of each ephemeral instance that has registered at this node, in bounded memory. The notable ones are
 * forgotten last. Thread-safe.
 */
public final class RegistrationSources {
    /** The key, its entry in a map, and the list. */
    private static final int BYTES_PER_INSTANCE = 160;

    /** The record, its address, and two strings without their characters. */
    private static final int BYTES_PER_SOURCE = 200;

    private final InstantSource wall;
    private final long maxBytes;

    /** Both in the order of the last change. Each list has the newer source first. */
    private final Map<InstanceKey, List<RegistrationSource>> ordinary = new LinkedHashMap<>();

    private final Map<InstanceKey, List<RegistrationSource>> notable = new LinkedHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    public RegistrationSources(InstantSource wall, long maxBytes) {
        this.wall = wall;
        this.maxBytes = maxBytes;
    }

    /**
     * Records an accepted registration.
     *
     * @param hasRival whether it met another address that had registered at another node
     */
    public void registered(Instance instance, InetAddress from, boolean hasRival) {
        boolean isLocalElsewhere = isLocalElsewhere(instance.ipAddr(), from)
                || (!instance.hostName().equals(instance.ipAddr()) && isLocalElsewhere(instance.hostName(), from));
        add(instance, from, hasRival, isLocalElsewhere);
    }

    private static boolean isLocalElsewhere(String host, InetAddress from) {
        Optional<LocalAddress> kind = LocalAddress.of(host);
        return kind.isPresent() && kind.get().isLeftBy(from);
    }

    private synchronized void add(Instance instance, InetAddress from, boolean hasRival, boolean isLocalElsewhere) {
        long now = wall.millis();
        long first = now;
        boolean isContested = hasRival;
        List<RegistrationSource> others = new ArrayList<>(2);
        for (RegistrationSource known : of(instance.key())) {
            if (known.from().equals(from) && known.states(instance)) {
                first = known.firstMillis();
                isContested |= known.hasRival();
            } else {
                others.add(known);
                isContested |= !known.states(instance);
            }
        }
        RegistrationSource source = new RegistrationSource(
                from,
                instance.hostName(),
                instance.ipAddr(),
                instance.lastDirtyTimestamp(),
                first,
                now,
                isContested,
                isLocalElsewhere);
        put(instance.key(), source, others);
    }

    /**
     * Records a renewal with an outdated lastDirtyTimestamp. If a source has registered with it, its process still runs,
     * although another one has taken the id. Such a client never registers again, so nothing else shows it.
     */
    public synchronized void renewedOutdated(InstanceKey key, long dirty) {
        List<RegistrationSource> others = new ArrayList<>(of(key));
        for (RegistrationSource known : of(key)) {
            if (known.dirty() == dirty) {
                others.remove(known);
                RegistrationSource renewed = new RegistrationSource(
                        known.from(),
                        known.hostName(),
                        known.ipAddr(),
                        dirty,
                        known.firstMillis(),
                        wall.millis(),
                        true,
                        known.isLocalElsewhere());
                put(key, renewed, others);
                return;
            }
        }
    }

    private void put(InstanceKey key, RegistrationSource newest, List<RegistrationSource> others) {
        forget(key);
        List<RegistrationSource> sources = others.isEmpty() ? List.of(newest) : List.of(newest, others.get(0));
        boolean isNotable =
                newest.isNotable() || (!others.isEmpty() && others.get(0).isNotable());
        (isNotable ? notable : ordinary).put(key, sources);
        bytes.addAndGet(bytes(key, sources));
        while (bytes() > maxBytes) {
            forget((ordinary.isEmpty() ? notable : ordinary).keySet().iterator().next());
        }
    }

    /** Forgets an instance that has gone, so that a later one with its id is no rival. */
    synchronized void forget(InstanceKey key) {
        List<RegistrationSource> sources = ordinary.remove(key);
        if (sources == null) {
            sources = notable.remove(key);
        }
        if (sources != null) {
            bytes.addAndGet(-bytes(key, sources));
        }
    }

    /** The newer one first. */
    public synchronized List<RegistrationSource> of(InstanceKey key) {
        return ordinary.getOrDefault(key, notable.getOrDefault(key, List.of()));
    }

    /** The instances with a local address from another machine, or with a rival; the oldest first. */
    public synchronized List<InstanceKey> notable() {
        return List.copyOf(notable.keySet());
    }

    /** The estimated heap. Takes no lock. */
    public long bytes() {
        return bytes.get();
    }

    private static long bytes(InstanceKey key, List<RegistrationSource> sources) {
        long characters = (long) key.app().length() + key.id().length();
        for (RegistrationSource source : sources) {
            characters += source.hostName().length() + source.ipAddr().length();
        }
        return BYTES_PER_INSTANCE + (long) BYTES_PER_SOURCE * sources.size() + Character.BYTES * characters;
    }
}
