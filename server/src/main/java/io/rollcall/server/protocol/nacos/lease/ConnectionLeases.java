package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.Naming;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what happens to the instances of connections that have ended. Thread-safe.
 *
 * <p>A client that moves closes its old connection first, and repeats its registrations up to 3 s later. The node
 * therefore waits before it cancels, and then cancels only instances without a newer registration. If many connections end
 * together, the network or a proxy has probably failed. Their leases then run out instead, so that self-preservation
 * can hold them.
 */
public final class ConnectionLeases {
    private static final Logger log = LoggerFactory.getLogger(ConnectionLeases.class);

    public static final Duration RECONNECT_TIME = Duration.ofSeconds(5);

    /** A fault is more than this number, and more than this part, of the connections with instances. */
    private static final int FAULT_CONNECTIONS = 5;

    private static final int FAULT_PERCENT = 15;

    final Naming naming;
    final ClientMemory memory;
    private final Loop loop;

    /** Open connections that have instances. */
    final AtomicInteger holders = new AtomicInteger();

    private final LongAdder spared = new LongAdder();

    /** Ended connections are numbered from 1. Guarded by this, like the next two. */
    private long ended;

    private long decided;
    private long lastOfFault;

    public ConnectionLeases(Naming naming, ClientMemory memory, Loop loop) {
        this.naming = naming;
        this.memory = memory;
        this.loop = loop;
    }

    public ConnectionInstances open() {
        return new ConnectionInstances(this);
    }

    synchronized void closed(ConnectionInstances instances) {
        long number = ++ended;
        long recent = ended - decided;
        if (recent > FAULT_CONNECTIONS && recent * 100 > (holders.get() + recent) * FAULT_PERCENT) {
            if (lastOfFault <= decided) {
                log.warn(
                        "many Nacos connections ended within {} s, probably by a network fault. Their instances stay"
                                + " until their leases end",
                        RECONNECT_TIME.toSeconds());
            }
            lastOfFault = number;
        }
        loop.after(RECONNECT_TIME, () -> {
            if (isPartOfFault(number)) {
                spared.increment();
            } else {
                instances.cancelAll();
            }
            instances.forget();
        });
    }

    private synchronized boolean isPartOfFault(long number) {
        decided++;
        return number <= lastOfFault;
    }

    /** The number of connections whose end counted as a network fault. */
    public long faults() {
        return spared.sum();
    }
}
