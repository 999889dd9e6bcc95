package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.LimitHits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the open connections, in total and for each address. A connection beyond a limit is closed at once. */
final class ConnectionLimits extends BaseFilter {
    private static final Logger log = LoggerFactory.getLogger(ConnectionLimits.class);

    final LimitHits limitHits = new LimitHits();
    private final int most;
    private final int mostPerAddress;
    private final AtomicInteger open = new AtomicInteger();
    private final ConcurrentHashMap<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();

    ConnectionLimits(int most, int mostPerAddress) {
        this.most = most;
        this.mostPerAddress = mostPerAddress;
    }

    @Override
    public NextAction handleAccept(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        if (!(connection.getPeerAddress() instanceof InetSocketAddress client) || !tryOpen(client.getAddress())) {
            connection.terminateSilently();
            return context.getStopAction();
        }
        CloseListener<Closeable, CloseType> leave = (closed, type) -> closed(client.getAddress());
        connection.addCloseListener(leave);
        return context.getInvokeAction();
    }

    boolean tryOpen(InetAddress address) {
        int all = open.incrementAndGet();
        int same = byAddress.merge(address, 1, Integer::sum);
        if (all <= most && same <= mostPerAddress) {
            return true;
        }
        closed(address);
        limitHits.count(all > most ? Keys.LIMIT_CONNECTIONS : Keys.LIMIT_CONNECTIONS_PER_ADDRESS);
        log.warn(
                "a connection of {} was closed: {}",
                address.getHostAddress(),
                all > most
                        ? "all clients together have " + most + " connections (limits.connections)"
                        : "it has " + mostPerAddress + " connections (limits.connections-per-address)");
        return false;
    }

    void closed(InetAddress address) {
        open.decrementAndGet();
        byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }
}
