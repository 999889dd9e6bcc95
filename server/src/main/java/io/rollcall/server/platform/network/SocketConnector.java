package io.rollcall.server.platform.network;

import io.rollcall.client.loop.Loop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects with non-blocking sockets, which its loop polls while any is open. Any thread may close it.
 *
 * <p>A closed socket answers input with RST, which crashes some servers. So an accepted connection sends FIN, and then
 * discards its input until the server has closed too.
 */
public final class SocketConnector implements PortConnector, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SocketConnector.class);

    private static final Duration POLL = Duration.ofMillis(50);

    /** After a longer time between two polls, the whole machine may have stood still. */
    private static final Duration PAUSE = Duration.ofMillis(900);

    private static final Duration LINGER = Duration.ofSeconds(30);
    private static final int MOST_LINGERING = 512;

    /** Listing the interfaces takes several system calls, so one list serves all instances for this long. */
    private static final Duration OWN_ADDRESSES_AGE = Duration.ofSeconds(10);

    private final Loop loop;
    private final Queue<Attempt> connecting = new ArrayDeque<>();
    private final Queue<Attempt> lingering = new ArrayDeque<>();
    private final ByteBuffer discarded = ByteBuffer.allocate(16 << 10);
    private boolean isPolling;
    private boolean isClosed;
    private long resumedAt;
    private long polls;
    private Set<InetAddress> ownAddresses = Set.of();
    private long listOwnAt;

    private record Attempt(SocketChannel channel, long startedAt, Consumer<Result> whenDone) {}

    public SocketConnector(Loop loop) {
        this.loop = loop;
        this.resumedAt = loop.nanos();
        this.listOwnAt = loop.nanos();
    }

    @Override
    public synchronized void connect(InetSocketAddress target, Consumer<Result> whenDone) {
        if (isClosed) {
            return;
        }
        SocketChannel channel = null;
        try {
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.connect(target);
            connecting.add(new Attempt(channel, loop.nanos(), whenDone));
            pollSoon();
        } catch (IOException | UnsupportedAddressTypeException failed) {
            log.debug("a probe of {} failed at once", target, failed);
            release(channel);
            Result result = failed instanceof ConnectException ? Result.REFUSED : Result.LOCAL_FAILURE;
            loop.execute(() -> whenDone.accept(result));
        }
    }

    @Override
    public boolean isOwn(InetAddress address) {
        if (loop.nanos() - listOwnAt >= 0) {
            listOwnAt = loop.nanos() + OWN_ADDRESSES_AGE.toNanos();
            try {
                ownAddresses = NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .collect(Collectors.toSet());
            } catch (SocketException failed) {
                log.debug("the addresses of this machine cannot be listed", failed);
            }
        }
        return ownAddresses.contains(address);
    }

    private void pollSoon() {
        if (!isPolling && !(connecting.isEmpty() && lingering.isEmpty())) {
            isPolling = true;
            long scheduledAt = loop.nanos();
            loop.after(POLL, () -> poll(scheduledAt));
        }
    }

    private synchronized void poll(long scheduledAt) {
        isPolling = false;
        long now = loop.nanos();
        if (now - scheduledAt > PAUSE.toNanos()) {
            resumedAt = now;
        }
        connecting.removeIf(attempt -> finish(attempt, now));
        // No result waits for these sockets, so they are read less often.
        if (++polls % 10 == 0 || lingering.size() > MOST_LINGERING) {
            lingering.removeIf(attempt -> drain(attempt, now - attempt.startedAt > LINGER.toNanos()));
        }
        while (lingering.size() > MOST_LINGERING) {
            drain(lingering.remove(), true);
        }
        pollSoon();
    }

    /** Reports the result of a connect, and returns false if it has none yet. */
    private boolean finish(Attempt attempt, long now) {
        Result seen = resultOf(attempt.channel);
        if (seen == null && now - attempt.startedAt < TIMEOUT.toNanos()) {
            return false;
        }
        Result result;
        if (seen == Result.ACCEPTED) {
            lingering.add(attempt);
            result = seen;
        } else {
            release(attempt.channel);
            boolean wasPaused = resumedAt - attempt.startedAt > 0;
            result = wasPaused ? Result.LOCAL_FAILURE : seen == null ? Result.UNANSWERED : seen;
        }
        loop.execute(() -> attempt.whenDone.accept(result));
        return true;
    }

    private static @Nullable Result resultOf(SocketChannel channel) {
        try {
            if (!channel.finishConnect()) {
                return null;
            }
            // TCP connects a socket to itself if nothing listens, and the kernel has chosen the same port for this end.
            if (channel.getLocalAddress().equals(channel.getRemoteAddress())) {
                // Otherwise TIME_WAIT would keep the port from its owner.
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                return Result.REFUSED;
            }
            channel.shutdownOutput();
            return Result.ACCEPTED;
        } catch (ConnectException refused) {
            // The kernel's own time-out has this type too, but takes at least 3 s. The message depends on the locale.
            return Result.REFUSED;
        } catch (SocketException unreachable) {
            // A reset just after the accept looks the same, so a single failure proves nothing.
            return Result.UNANSWERED;
        } catch (IOException unclear) {
            return Result.LOCAL_FAILURE;
        }
    }

    /** Discards the input, and returns whether the socket is now closed. */
    private boolean drain(Attempt attempt, boolean mustClose) {
        try {
            if (attempt.channel.read(discarded.clear()) >= 0 && !mustClose) {
                return false;
            }
        } catch (IOException reset) {
            log.debug("a server has reset an empty connection", reset);
        }
        release(attempt.channel);
        return true;
    }

    private static void release(@Nullable SocketChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException failed) {
            log.debug("a socket did not close", failed);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (Attempt attempt : connecting) {
            if (resultOf(attempt.channel) == Result.ACCEPTED) {
                lingering.add(attempt);
            } else {
                release(attempt.channel);
            }
        }
        connecting.clear();
        lingering.removeIf(attempt -> drain(attempt, true));
    }
}
