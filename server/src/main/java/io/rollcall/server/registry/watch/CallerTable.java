package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows which clients of this node ask for which names: the subscribers, and those that have read lately. Thread-safe.
 * A repeated read takes no lock.
 *
 * <p>If the table is full, a read of a specific name displaces reads of the whole list, because those do not show which
 * applications a client calls.
 */
public final class CallerTable {
    /** The name that a reader of the whole list asks for. */
    public static final String ALL = "*";

    /** A read is forgotten this long after its answer has expired. */
    public static final Duration MEMORY = Duration.ofMinutes(5);

    /** The heap of a remembered read, without the characters of its names. */
    private static final int READ_BYTES = 320;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long SWEEP_INTERVAL = 10 * SECOND;

    /**
     * The table may always use 1% of the heap, up to this size. That part does not count against the heap budget, so a
     * full registry cannot empty the table.
     */
    private static final long MAX_BASE_BYTES = 32 << 20;

    private final Reads named = new Reads();
    private final Reads ofWholeList = new Reads();
    private final List<Subscribers> subscribers = new CopyOnWriteArrayList<>();
    private final LongSupplier nanos;
    private final LongSupplier capacity;

    /** The capacity at the last {@link #trim}. */
    private volatile long maxBytes;

    /** The heap size of the table. Changing it, or adding or removing a read, requires the lock of this object. */
    private volatile long bytes;

    private volatile long sweptAt;
    private volatile long incompleteUntil;
    private volatile long lacksLastRunUntil;

    /** The application to which a client says it belongs. Nothing verifies the name, so it must never grant a right. */
    public record Claim(String name) {
        /** This object and its string, without the characters. */
        private static final int BYTES = 64;

        /** Returns null for a blank text. A long text is cut, because a name must not make a read fail. */
        public static @Nullable Claim of(String text) {
            String name = text.strip().toUpperCase(Locale.ROOT);
            if (name.length() > InstanceKey.MAX_LENGTH) {
                name = name.substring(0, name.offsetByCodePoints(InstanceKey.MAX_LENGTH + 1, -1));
            }
            return name.isEmpty() ? null : new Claim(name);
        }

        /** The approximate heap. */
        public static int bytes(@Nullable Claim claim) {
            return claim == null ? 0 : BYTES + 2 * claim.name.length();
        }

        /** Takes a name in upper case. A Nacos client names itself without its group, so it matches in each group. */
        public boolean names(String application) {
            return application.equals(name)
                    || (application.endsWith(name)
                            && application.startsWith("@@", application.length() - name.length() - 2));
        }
    }

    /**
     * What one client asks for.
     *
     * @param name an application or an alias, or the start of one and an asterisk; converted to upper case
     * @param identity the name in the access file; null for an anonymous client
     * @param claim null if the client names no application
     */
    public record Interest(
            Namespace namespace,
            String name,
            InetAddress address,
            @Nullable String identity,
            String protocol,
            @Nullable Claim claim) {
        public Interest {
            name = name.toUpperCase(Locale.ROOT);
        }

        public static Interest of(
                Namespace namespace, String name, InetAddress address, @Nullable Identity identity, String protocol) {
            return new Interest(namespace, name, address, identity == null ? null : identity.name(), protocol, null);
        }

        public Interest by(@Nullable Claim client) {
            return client == null ? this : new Interest(namespace, name, address, identity, protocol, client);
        }

        /** The name of the claim, if there is one. */
        public @Nullable String application() {
            return claim == null ? null : claim.name;
        }

        /** The application and its aliases must be in upper case. */
        public boolean concerns(String application, Set<String> aliases) {
            return name.equals(application)
                    || aliases.contains(name)
                    || (name.endsWith(ALL) && application.regionMatches(0, name, 0, name.length() - 1));
        }

        // The generated equals and hashCode call method handles, which the JVM's first compiler does not inline.
        @Override
        public boolean equals(Object other) {
            return other instanceof Interest that
                    && name.equals(that.name)
                    && address.equals(that.address)
                    && namespace.equals(that.namespace)
                    && Objects.equals(identity, that.identity)
                    && protocol.equals(that.protocol)
                    && Objects.equals(application(), that.application());
        }

        @Override
        public int hashCode() {
            return 31 * (31 * name.hashCode() + namespace.hashCode())
                    + 65_599 * address.hashCode()
                    + Objects.hashCode(application());
        }

        private boolean isNamed() {
            return !name.equals(ALL);
        }

        private long bytes() {
            int characters = name.length() + (identity == null ? 0 : identity.length());
            return READ_BYTES + 2L * characters + namespace.name().length() + Claim.bytes(claim);
        }
    }

    /** The open subscriptions of one protocol. Any thread may call, and the method must not wait. */
    @FunctionalInterface
    public interface Subscribers {
        /**
         * Calls {@code each} for every subscription that can see an application, or whose client claims to be that
         * application. It may also pass other subscriptions, and may pass a subscription twice.
         *
         * @param application the stored name, or {@link #ALL} for all subscriptions
         * @param each gets the subscription, and an object whose identity represents the client
         */
        void of(String application, BiConsumer<Interest, Object> each);
    }

    /** Times by the node's clock, in nanoseconds. */
    private record Read(long at, long forgetAt) {}

    /** The reads of one kind. The methods need the table's lock. */
    private final class Reads {
        final Map<Interest, Read> last = new ConcurrentHashMap<>();

        /** The iterator is reused, because a new one would scan all emptied slots again. */
        private Iterator<Interest> nextToDrop = Collections.emptyIterator();

        void forgetOld(long now) {
            last.forEach((interest, read) -> {
                if (now - read.forgetAt > 0 && last.remove(interest, read)) {
                    release(interest);
                }
            });
        }

        void dropDownTo(long tableBytes, long now) {
            while (bytes > tableBytes && !last.isEmpty()) {
                if (!nextToDrop.hasNext()) {
                    nextToDrop = last.keySet().iterator();
                }
                Interest interest = nextToDrop.next();
                if (last.remove(interest) != null) {
                    release(interest);
                    incompleteUntil = now + MEMORY.toNanos();
                }
            }
        }
    }

    public CallerTable(LongSupplier nanos, HeapBudget budget) {
        this(nanos, () -> baseBytes(budget) + budget.capacity(Share.CALLERS));
        long base = baseBytes(budget);
        budget.report(Share.CALLERS, () -> Math.max(0, bytes - base));
    }

    CallerTable(LongSupplier nanos, LongSupplier capacity) {
        this.nanos = nanos;
        this.capacity = capacity;
        maxBytes = capacity.getAsLong();
        sweptAt = nanos.getAsLong();
        incompleteUntil = sweptAt;
        lacksLastRunUntil = sweptAt;
    }

    private static long baseBytes(HeapBudget budget) {
        return Math.min(budget.heapBytes() / 100, MAX_BASE_BYTES);
    }

    public void include(Subscribers more) {
        subscribers.add(more);
    }

    public void read(Interest interest) {
        read(interest, Duration.ZERO);
    }

    /** Notes a read whose request may wait, or whose answer the client may cache, for this long. */
    public void read(Interest interest, Duration lasts) {
        long now = nanos.getAsLong();
        long forgetAt = now + lasts.toNanos() + MEMORY.toNanos();
        Map<Interest, Read> reads = readsLike(interest);
        Read known = reads.get(interest);
        if (known == null) {
            add(interest, new Read(now, forgetAt));
        } else if (now - known.at >= SECOND || forgetAt - known.forgetAt >= SECOND) {
            reads.replace(interest, new Read(now, forgetAt - known.forgetAt > 0 ? forgetAt : known.forgetAt));
        }
    }

    private Map<Interest, Read> readsLike(Interest interest) {
        return (interest.isNamed() ? named : ofWholeList).last;
    }

    private void add(Interest interest, Read read) {
        if (interest.name.length() > InstanceKey.MAX_LENGTH) {
            return;
        }
        boolean isSweepDue = read.at - sweptAt >= SWEEP_INTERVAL;
        boolean mayDisplace = interest.isNamed() && !ofWholeList.last.isEmpty();
        if (!((isSweepDue || mayDisplace || hasRoom(interest)) && store(interest, read))) {
            incompleteUntil = read.at + MEMORY.toNanos();
        }
    }

    private boolean hasRoom(Interest interest) {
        return bytes + interest.bytes() <= maxBytes;
    }

    private synchronized boolean store(Interest interest, Read read) {
        if (read.at - sweptAt >= SWEEP_INTERVAL) {
            sweep(read.at);
        }
        if (interest.isNamed()) {
            ofWholeList.dropDownTo(maxBytes - interest.bytes(), read.at);
        }
        if (!hasRoom(interest)) {
            return false;
        }
        if (readsLike(interest).put(interest, read) == null) {
            bytes += interest.bytes();
        }
        return true;
    }

    private synchronized void release(Interest interest) {
        bytes -= interest.bytes();
    }

    private void sweep(long now) {
        sweptAt = now;
        named.forgetOld(now);
        ofWholeList.forgetOld(now);
    }

    /** Fits the table to its capacity, which falls as the registry grows. Must be called regularly. */
    public synchronized void trim() {
        long now = nanos.getAsLong();
        maxBytes = capacity.getAsLong();
        if (now - sweptAt >= (bytes > maxBytes ? SWEEP_INTERVAL : MEMORY.toNanos())) {
            sweep(now);
        }
        ofWholeList.dropDownTo(maxBytes, now);
        named.dropDownTo(maxBytes, now);
    }

    /** False if a read was left out lately for lack of room. */
    public boolean isComplete() {
        return nanos.getAsLong() - incompleteUntil >= 0;
    }

    /** Notes that the node has lost the reads of its last run, whose answers last for the given time. */
    public void restarted(Duration lasts) {
        lacksLastRunUntil = nanos.getAsLong() + lasts.plus(MEMORY).toNanos();
    }

    /** Whether the table could still hold reads of the node's last run, had the node not restarted. */
    public boolean lacksLastRun() {
        return nanos.getAsLong() - lacksLastRunUntil < 0;
    }

    /** Passes each remembered read with its age. */
    public void forEachRead(BiConsumer<Interest, Duration> each) {
        long now = nanos.getAsLong();
        for (Reads reads : List.of(named, ofWholeList)) {
            reads.last.forEach((interest, read) -> {
                if (now - read.forgetAt <= 0) {
                    each.accept(interest, Duration.ofNanos(Math.max(0, now - read.at)));
                }
            });
        }
    }

    /** Like {@link Subscribers#of}, for all protocols. */
    public void forEachSubscription(String application, BiConsumer<Interest, Object> each) {
        subscribers.forEach(protocol -> protocol.of(application, each));
    }
}
