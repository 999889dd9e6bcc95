package io.rollcall.server.protocol.dns;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.discovery.Dns;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The addresses of registered host names. Only a query starts a look-up, and no method waits for one. A name keeps its
 * last addresses while look-ups fail. Thread-safe.
 */
final class HostAddresses {

    /** The time from the start of a look-up for which queries may wait for it. */
    static final Duration WAIT = Duration.ofSeconds(1);

    /** A query for a result of this age starts the next look-up. The JVM caches addresses for as long. */
    static final Duration REFRESH = Duration.ofSeconds(5);

    /** A query for a result of this age also waits, so that a rare client gets no address of long ago. */
    static final Duration OUTDATED = Duration.ofSeconds(10);

    /** How long after the end of its TTL the target of an SRV record can be asked for. */
    static final Duration TARGET_GRACE = Duration.ofMinutes(1);

    /** Of one application. Each query for it visits these names under the lock. */
    static final int MAX_NAMES = 256;

    /** Of one name, for IPv4 and for IPv6 each. */
    static final int MAX_ADDRESSES = 8;

    static final int THREADS = 8;

    private static final int RETRY_THREADS = 2;

    /** The heap of the longest name with all its addresses and a running look-up. */
    private static final int NAME_BYTES = 2_048;

    private static final int BUDGET_PERCENT = 2;

    private static final Logger log = LoggerFactory.getLogger(HostAddresses.class);

    private final ListedHosts listedHosts;
    private final Domain domain;
    private final Dns resolver;
    private final Loop loop;
    private final HeapBudget budget;
    private final DnsMetrics metrics;
    private final long capacity;
    private final Executor lookups;

    /** Names that failed have threads of their own, so that a dead name server does not delay the other names. */
    private final Executor retries;

    /** The least recently used one first. Guarded by this, with the fields of its values. */
    private final Map<Name, Known> names = new LinkedHashMap<>(16, 0.75f, true);

    private enum Result {
        NONE,
        FOUND,
        FAILED
    }

    private static final class Known {
        final String text;
        AddressRecords addresses = AddressRecords.NONE;
        Result result = Result.NONE;
        long resultNanos;

        /** When a query last found this name in the registry. */
        long listedNanos;

        /** Null unless a look-up is queued or runs. It is done once queries need not wait for that look-up. */
        @Nullable
        CompletableFuture<Void> lookup;

        Known(String text) {
            this.text = text;
        }
    }

    HostAddresses(NodeContext node, Domain domain, Loop loop, DnsMetrics metrics) {
        this.listedHosts = new ListedHosts(node.reader(), DnsFeature.onlyNamespaces(node.config()));
        this.domain = domain;
        this.resolver = node.environment().dns();
        this.loop = loop;
        this.budget = node.budget();
        this.metrics = metrics;
        this.capacity = node.config().get(DnsFeature.RESOLVE_HOSTS)
                ? budget.limitBytes() / 100 * BUDGET_PERCENT / NAME_BYTES
                : 0;
        this.lookups = node.environment().threads("dns-lookup", THREADS);
        this.retries = node.environment().threads("dns-retry", RETRY_THREADS);
    }

    /**
     * Returns what is known now of each host.
     *
     * @param awaited gets each look-up that the query should wait for
     */
    synchronized List<AddressRecords> of(List<Offers.NamedHost> hosts, Consumer<CompletableFuture<?>> awaited) {
        List<AddressRecords> found = new ArrayList<>();
        for (Known known : list(hosts)) {
            found.add(read(known, awaited));
        }
        return found;
    }

    /** Notes the targets of an SRV answer. A proxy may ask for one after its instance has left. */
    synchronized void noteTargets(List<Offers.NamedHost> hosts) {
        list(hosts);
    }

    /**
     * As {@link #of}, for any name that a client asks for. Only a name that is listed, or was lately, has addresses, so the
     * node is no open resolver. The search of the registry holds no lock.
     */
    AddressRecords ofTarget(Name name, Consumer<CompletableFuture<?>> awaited) {
        if (capacity == 0) {
            return AddressRecords.NONE;
        }
        synchronized (this) {
            Known known = names.get(name);
            if (known != null && !hasPassed(known.listedNanos, domain.ttl().plus(TARGET_GRACE))) {
                return read(known, awaited);
            }
        }
        return listedHosts.find(name).map(text -> ofListed(name, text, awaited)).orElse(AddressRecords.NONE);
    }

    private synchronized AddressRecords ofListed(Name name, String text, Consumer<CompletableFuture<?>> awaited) {
        Known known = note(name, text, loop.nanos());
        return known == null ? AddressRecords.NONE : read(known, awaited);
    }

    private List<Known> list(List<Offers.NamedHost> hosts) {
        List<Known> listed = new ArrayList<>();
        long now = loop.nanos();
        for (Offers.NamedHost host : hosts.subList(0, (int) Math.min(hosts.size(), Math.min(MAX_NAMES, capacity)))) {
            Known known = note(host.name(), host.text(), now);
            if (known != null) {
                listed.add(known);
            }
        }
        return listed;
    }

    /** Notes that a name is listed. Returns null if there is no room for it. */
    private @Nullable Known note(Name name, String text, long nowNanos) {
        Known known = names.get(name);
        if (known == null) {
            if (!makeRoom()) {
                return null;
            }
            known = new Known(text);
            names.put(name, known);
            metrics.hostNames = names.size();
        }
        known.listedNanos = nowNanos;
        return known;
    }

    /** A name with a look-up stays, which bounds the queues of the threads. */
    private boolean makeRoom() {
        if (names.size() < capacity) {
            budget.take(Share.CACHED_ANSWERS, NAME_BYTES);
            return true;
        }
        metrics.droppedHostNames.increment();
        Iterator<Known> oldest = names.values().iterator();
        if (oldest.next().lookup != null) {
            return false;
        }
        oldest.remove();
        return true;
    }

    private AddressRecords read(Known known, Consumer<CompletableFuture<?>> awaited) {
        if (known.lookup == null && (known.result == Result.NONE || hasPassed(known.resultNanos, REFRESH))) {
            start(known);
        }
        if (known.lookup != null && !known.lookup.isDone()) {
            awaited.accept(known.lookup);
        }
        return known.addresses;
    }

    private boolean hasPassed(long sinceNanos, Duration time) {
        return loop.nanos() - sinceNanos >= time.toNanos();
    }

    private void start(Known known) {
        CompletableFuture<Void> lookup = new CompletableFuture<>();
        known.lookup = lookup;
        if (known.result != Result.NONE && !hasPassed(known.resultNanos, OUTDATED)) {
            lookup.complete(null);
        }
        Loop.Timer patience = loop.after(WAIT, () -> lookup.complete(null));
        (known.result == Result.FAILED ? retries : lookups).execute(() -> {
            finish(known, lookUp(known.text));
            patience.cancel();
            lookup.complete(null);
        });
    }

    /** Blocks for as long as the system's resolver takes. The result is empty after a failure. */
    private AddressRecords lookUp(String host) {
        try {
            List<InetAddress> found = resolver.addresses(host).stream()
                    .flatMap(text -> IpLiteral.read(text).stream())
                    .toList();
            return new AddressRecords(encode(found, true), encode(found, false));
        } catch (IOException | RuntimeException failed) {
            log.debug("the look-up of {} failed", host, failed);
            return AddressRecords.NONE;
        }
    }

    private List<byte[]> encode(List<InetAddress> addresses, boolean isVersion4) {
        return addresses.stream()
                .filter(address -> (address instanceof Inet4Address) == isVersion4)
                .limit(MAX_ADDRESSES)
                .map(domain::address)
                .toList();
    }

    private void finish(Known known, AddressRecords found) {
        boolean isNewFailure;
        synchronized (this) {
            isNewFailure = found.isEmpty() && known.result != Result.FAILED;
            known.addresses = found.isEmpty() ? known.addresses : found;
            known.result = found.isEmpty() ? Result.FAILED : Result.FOUND;
            known.resultNanos = loop.nanos();
            known.lookup = null;
        }
        (found.isEmpty() ? metrics.failedHosts : metrics.foundHosts).increment();
        if (isNewFailure) {
            log.warn(
                    "this node finds no address for the registered host name {}, so DNS gives its last address, or else"
                            + " a CNAME that many clients do not follow; check the name and this machine's resolver",
                    known.text);
        }
    }
}
