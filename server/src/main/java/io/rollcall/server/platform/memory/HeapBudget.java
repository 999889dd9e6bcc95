package io.rollcall.server.platform.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The bytes that callers can make one node keep, divided into {@link Share}s. A part of the node either takes bytes and
 * gives them back, or reports a total that it counts itself.
 *
 * <p>Thread-safe and lock-free. Two shares that grow at the same moment can exceed the budget by what they take.
 */
public final class HeapBudget {
    private static final long MIB = 1 << 20;

    /** Heap that a node needs without any caller. */
    private static final long BASE_BYTES = 24 * MIB;

    /** Part of the remaining heap. The rest is for requests in progress, and for the garbage collector. */
    private static final int BUDGET_PERCENT = 75;

    /** Part of the budget that peers may add to a full registry, as when a partition ends. Until then, reads use it. */
    private static final int PEER_RESERVE_PERCENT = Share.READS.guaranteedPercent;

    private static final int HEAP_STEP_MIB = 64;

    private static final Share[] SHARES = Share.values();

    private final long heapBytes;
    private final long limitBytes;
    private final Account[] accounts =
            Stream.generate(Account::new).limit(SHARES.length).toArray(Account[]::new);

    private static final class Account {
        final AtomicLong taken = new AtomicLong();
        final List<LongSupplier> reported = new CopyOnWriteArrayList<>();
        final LongAdder refusals = new LongAdder();
    }

    /** @param heapBytes the size to which the heap may grow */
    public HeapBudget(long heapBytes) {
        this.heapBytes = heapBytes;
        this.limitBytes = Math.max(heapBytes - BASE_BYTES, heapBytes / 4) / 100 * BUDGET_PERCENT;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** The size of the whole budget. */
    public long limitBytes() {
        return limitBytes;
    }

    /** Takes bytes if the share has room for them. */
    public boolean tryTake(Share share, long bytes) {
        take(share, bytes);
        if (used(share) <= capacity(share)) {
            return true;
        }
        giveBack(share, bytes);
        return false;
    }

    /** Takes bytes that the node must not refuse, or has in memory already. The share may then exceed its capacity. */
    public void take(Share share, long bytes) {
        account(share).taken.addAndGet(bytes);
    }

    public void giveBack(Share share, long bytes) {
        account(share).taken.addAndGet(-bytes);
    }

    /** Adds a total to a share. Any thread reads it, at each registration, so it must be quick and take no lock. */
    public void report(Share share, LongSupplier bytes) {
        account(share).reported.add(bytes);
    }

    public long used(Share share) {
        Account account = account(share);
        long used = account.taken.get();
        for (LongSupplier bytes : account.reported) {
            used += bytes.getAsLong();
        }
        return used;
    }

    /** The size to which clients can grow a share now. It falls as other shares grow, but not below the guaranteed part. */
    public long capacity(Share share) {
        long free = limitBytes;
        for (Share other : SHARES) {
            if (other != share) {
                boolean givesWay = other.isDroppable() && other.compareTo(share) > 0;
                free -= givesWay ? guaranteed(other) : Math.max(guaranteed(other), used(other));
            }
        }
        return Math.max(guaranteed(share), Math.min(free, percent(share.maxPercent)));
    }

    /** The bytes that clients can add to a share now; negative if it exceeds its capacity. */
    public long room(Share share) {
        return capacity(share) - used(share);
    }

    /** The bytes that Eureka servers and known instances can add to the registry. */
    public long roomWithReserve() {
        return room(Share.REGISTRY) + percent(PEER_RESERVE_PERCENT);
    }

    /**
     * What other nodes can add to the registry. They have accepted it, so it may also take what is guaranteed to the other
     * shares, at the expense of the garbage collector.
     */
    public long roomForPeers() {
        return limitBytes - used(Share.REGISTRY) - takenFromRegistry();
    }

    /** What other shares use beyond their guaranteed parts, and cannot drop. */
    private long takenFromRegistry() {
        long taken = 0;
        for (Share other : SHARES) {
            if (other != Share.REGISTRY && !other.isDroppable()) {
                taken += Math.max(0, used(other) - guaranteed(other));
            }
        }
        return taken;
    }

    /** Whether a registry of this size fits into the heap at all. Beyond the budget, it competes with the Raft log. */
    public boolean canHold(long registryBytes, long logBytes) {
        return registryBytes <= Math.max(limitBytes, heapBytes - BASE_BYTES - logBytes);
    }

    /** The value of {@code -Xmx} in MiB with which a registry of this size can still grow by a tenth. */
    public static long heapMibFor(long registryBytes) {
        int percent = 100;
        for (Share other : SHARES) {
            percent -= other == Share.REGISTRY ? 0 : other.guaranteedPercent;
        }
        long bytes = BASE_BYTES + registryBytes * 110 / percent * 100 / BUDGET_PERCENT;
        return (bytes / MIB / HEAP_STEP_MIB + 1) * HEAP_STEP_MIB;
    }

    /** The message of a node that cannot hold {@code what}, with which the registry has the given size. */
    public String tooSmallFor(String what, long registryBytes) {
        long neededMib = heapMibFor(registryBytes + takenFromRegistry());
        return "this node's heap of " + mib(heapBytes) + " MiB is too small for " + what + ": the registry takes "
                + mib(registryBytes) + " MiB or more. Start it with -Xmx" + neededMib + "m in ROLLCALL_JAVA_OPTS";
    }

    /** Counts a refusal, and returns the message for the caller or the log. */
    public String refuse(Share share) {
        account(share).refusals.increment();
        return "the heap budget has no room for more " + share.description() + ": they use " + mib(used(share)) + " of "
                + mib(capacity(share)) + " MiB. The budget follows from this node's heap of " + mib(heapBytes)
                + " MiB; raise it with -Xmx in ROLLCALL_JAVA_OPTS";
    }

    public long refusals(Share share) {
        return account(share).refusals.sum();
    }

    private long guaranteed(Share share) {
        return percent(share.guaranteedPercent);
    }

    private long percent(int percent) {
        return limitBytes / 100 * percent;
    }

    @SuppressWarnings("EnumOrdinal")
    private Account account(Share share) {
        return accounts[share.ordinal()];
    }

    private static long mib(long bytes) {
        return (bytes + MIB / 2) / MIB;
    }
}
