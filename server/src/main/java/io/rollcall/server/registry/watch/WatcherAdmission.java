package io.rollcall.server.registry.watch;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.LimitHits;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of watchers, in total and for each address. Thread-safe. */
final class WatcherAdmission {
    private final int most;
    private final int mostPerAddress;
    private final LimitHits limitHits;
    private final AtomicInteger admitted = new AtomicInteger();

    /** The part of the admitted clients that the hub serves. */
    private final AtomicInteger watchers = new AtomicInteger();

    private final ConcurrentHashMap<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
    private volatile boolean closed;

    WatcherAdmission(Config config, LimitHits limitHits) {
        this.most = config.get(Keys.LIMIT_WATCHERS);
        this.mostPerAddress = config.get(Keys.LIMIT_WATCHERS_PER_ADDRESS);
        this.limitHits = limitHits;
    }

    /** Reserves a place, or returns why the watcher is refused. */
    Optional<String> admit(InetAddress address) {
        Optional<String> refusal = reserve(address);
        if (refusal.isEmpty()) {
            watchers.incrementAndGet();
        }
        return refusal;
    }

    /** The same for a client that the hub does not serve. */
    Optional<String> reserve(InetAddress address) {
        if (closed) {
            return Optional.of("this node is stopping; watch another");
        }
        if (admitted.incrementAndGet() > most) {
            admitted.decrementAndGet();
            limitHits.count(Keys.LIMIT_WATCHERS);
            return Optional.of("this node has " + most + " watchers; watch another");
        }
        if (byAddress.merge(address, 1, Integer::sum) > mostPerAddress) {
            free(address);
            limitHits.count(Keys.LIMIT_WATCHERS_PER_ADDRESS);
            return Optional.of("this node has " + mostPerAddress + " watchers of your address; watch another");
        }
        return Optional.empty();
    }

    void release(InetAddress address) {
        watchers.decrementAndGet();
        free(address);
    }

    /** Undoes {@link #reserve}. */
    void free(InetAddress address) {
        byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
        admitted.decrementAndGet();
    }

    int count() {
        return watchers.get();
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }
}
