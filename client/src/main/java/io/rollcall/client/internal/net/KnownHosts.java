package io.rollcall.client.internal.net;

import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.internal.HostAndPort;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Resolves the names of servers, and keeps their last addresses for as long as DNS fails or hangs. Java cannot tell a
 * removed name from a failed name server, so only a new answer replaces the addresses. Thread-safe.
 */
public final class KnownHosts {
    /** The shortest time between two look-ups of a host. The JVM's DNS cache can delay a new address further. */
    public static final Duration REFRESH = Duration.ofSeconds(2);

    /**
     * How long callers wait for a running look-up before they use the last addresses. A working DNS answers within this
     * time, so a changed address takes effect at once.
     */
    private static final Duration PROMPT_ANSWER = Duration.ofMillis(100);

    /** A look-up that takes longer counts as failed. */
    private static final Duration HANGING = Duration.ofSeconds(5);

    /** A host that has not been looked up for this long is left out of {@link #failures}. */
    private static final Duration UNUSED = Duration.ofMinutes(2);

    /** The connect timeout is divided among the addresses of a host. This is the minimum share of one address. */
    private static final long SHORTEST_ATTEMPT_MILLIS = 500;

    private static final int MAX_HOSTS = 1_024;

    /** Resolves a host name to at least one address. A call may block indefinitely. */
    @FunctionalInterface
    public interface Resolver {
        Resolver SYSTEM = host -> List.of(InetAddress.getAllByName(host));

        List<InetAddress> resolve(String host) throws IOException;
    }

    /** Thrown if the first look-up of a host is still running. The host name may well be correct. */
    public static final class SlowLookUpException extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        public SlowLookUpException(String host) {
            super("DNS does not respond for " + host);
        }
    }

    private final Resolver resolver;
    private final Executor executor;
    private final LongSupplier nanos;

    /** The least recently used host is the first. */
    private final Map<String, Host> hosts = new LinkedHashMap<>(8, 0.75f, true);

    private volatile Map<String, List<InetAddress>> saved = Map.of();

    /**
     * Creates an instance that knows no host yet.
     *
     * @param executor runs at most one look-up for each host, and needs a thread for each
     */
    public KnownHosts(Resolver resolver, Executor executor, LongSupplier nanos) {
        this.resolver = resolver;
        this.executor = executor;
        this.nanos = nanos;
    }

    /** Sets the addresses of an earlier run. A host gets them only if its look-up fails or hangs before DNS has answered. */
    public void restore(Map<String, List<InetAddress>> saved) {
        this.saved = Map.copyOf(saved);
    }

    /** Returns the last addresses of each host name that DNS has resolved in this run. */
    public synchronized Map<String, List<InetAddress>> resolved() {
        Map<String, List<InetAddress>> resolved = new TreeMap<>();
        hosts.forEach((name, host) -> {
            if (host.wasResolved) {
                resolved.put(name, host.addresses);
            }
        });
        return resolved;
    }

    /** Starts a look-up in the background, so that the addresses are known if DNS fails before the first connection. */
    public void prepare(String host) {
        host(host).refresh();
    }

    /**
     * Returns at least one address. Their order stays the same even if DNS rotates them.
     *
     * @param host a name or an IP address
     * @param wait how long to wait if the host has never been resolved; the look-up continues after that time
     * @throws UnknownHostException if DNS has never answered for this host, and no saved address applies
     */
    public List<InetAddress> addresses(String host, Duration wait) throws IOException {
        try {
            return host(host).addresses(wait);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during the look-up of " + host);
        }
    }

    /** Returns the {@link #addresses} in the order in which to try them. The last one to fail at this port is last. */
    List<InetAddress> candidates(String host, int port, Duration wait) throws IOException {
        List<InetAddress> all = addresses(host, wait);
        return all.size() == 1 ? all : host(host).byFailure(all, port);
    }

    /** Makes an address the last of the {@link #candidates}. A server that hangs still accepts connections. */
    void demote(String host, InetAddress address, int port) {
        host(host).demote(new InetSocketAddress(address, port));
    }

    /**
     * Connects to the first of the host's {@link #candidates} that accepts. An interrupt closes the channel.
     *
     * @param timeout applies once to the host's first DNS look-up, and once more to connecting
     * @throws IOException a {@link ConnectException} if the first address with a route refused
     */
    public SocketChannel connect(String host, int port, Duration timeout) throws IOException {
        List<InetAddress> addresses = candidates(host, port, timeout);
        long start = nanos.getAsLong();
        long leftMillis = Math.max(1, timeout.toMillis());
        List<IOException> failures = new ArrayList<>();
        for (int i = 0; i < addresses.size() && leftMillis > 0; i++) {
            long share = Math.max(SHORTEST_ATTEMPT_MILLIS, leftMillis / (addresses.size() - i));
            try {
                return open(new InetSocketAddress(addresses.get(i), port), Math.min(share, leftMillis));
            } catch (IOException failed) {
                demote(host, addresses.get(i), port);
                if (Thread.currentThread().isInterrupted()) {
                    throw failed;
                }
                failures.add(failed);
            }
            leftMillis = timeout.minusNanos(nanos.getAsLong() - start).toMillis();
        }
        // On a machine without IPv6, the failure of an IPv6 address would hide the real cause.
        throw failures.stream()
                .filter(each -> each instanceof ConnectException || each instanceof SocketTimeoutException)
                .findFirst()
                .orElse(failures.get(0));
    }

    private static SocketChannel open(InetSocketAddress address, long timeoutMillis) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().setTcpNoDelay(true);
            channel.socket().connect(address, (int) Math.min(timeoutMillis, Integer.MAX_VALUE));
            return channel;
        } catch (UnsupportedAddressTypeException noIpv6) {
            throw new IOException("this JVM has no IPv6", noIpv6);
        } finally {
            if (!channel.isConnected()) {
                channel.close();
            }
        }
    }

    /** Returns the hosts in use whose look-up fails or hangs, each with its last addresses, which may be none. */
    public synchronized Map<String, List<InetAddress>> failures() {
        Map<String, List<InetAddress>> failures = new TreeMap<>();
        hosts.forEach((name, host) -> {
            if (host.isFailing()) {
                failures.put(name, host.addresses);
            }
        });
        return failures;
    }

    /** Whether one of the hosts has this address. It starts no look-up. */
    public synchronized boolean isKnown(InetAddress address) {
        for (Host host : hosts.values()) {
            if (host.addresses.contains(address)) {
                return true;
            }
        }
        return false;
    }

    private synchronized Host host(String name) {
        Host host = hosts.computeIfAbsent(name, Host::new);
        if (hosts.size() > MAX_HOSTS) {
            hosts.remove(hosts.keySet().iterator().next());
        }
        return host;
    }

    private record Attempt(long startNanos, CountDownLatch done) {
        boolean isRunning() {
            return done.getCount() > 0;
        }
    }

    private final class Host {
        private final String name;
        private final boolean isLiteral;

        /** The addresses and ports at which a request has failed, the latest one last. Guarded by this. */
        private final List<InetSocketAddress> demoted = new ArrayList<>();

        private volatile List<InetAddress> addresses;
        private volatile boolean hasFailed;
        private volatile boolean wasResolved;
        private volatile Attempt last = new Attempt(nanos.getAsLong() - REFRESH.toNanos(), new CountDownLatch(0));

        Host(String name) {
            this.name = name;
            addresses = HostAndPort.ipAddress(name.replace("[", "").replace("]", "")).stream()
                    .toList();
            isLiteral = !addresses.isEmpty();
        }

        List<InetAddress> addresses(Duration wait) throws InterruptedException, UnknownHostException {
            refresh();
            useSavedIfFailing();
            Attempt attempt = last;
            long limit = addresses.isEmpty()
                    ? wait.toNanos()
                    : Math.min(wait.toNanos(), PROMPT_ANSWER.toNanos() - age(attempt));
            boolean isDone = attempt.done.await(limit, TimeUnit.NANOSECONDS);
            useSavedIfFailing();
            if (addresses.isEmpty()) {
                throw isDone
                        ? new UnknownHostException("DNS has no address for " + name)
                        : new SlowLookUpException(name);
            }
            return addresses;
        }

        private synchronized void useSavedIfFailing() {
            List<InetAddress> earlier = addresses.isEmpty() && isFailing() ? saved.get(name) : null;
            if (earlier != null) {
                addresses = earlier;
                SafeLog.of(KnownHosts.class)
                        .warn(
                                "DNS does not resolve {}; this node uses the saved address {}",
                                name,
                                earlier.get(0).getHostAddress());
            }
        }

        synchronized void refresh() {
            if (isLiteral || last.isRunning() || age(last) < REFRESH.toNanos()) {
                return;
            }
            Attempt attempt = new Attempt(nanos.getAsLong(), new CountDownLatch(1));
            try {
                executor.execute(() -> lookUp(attempt));
                last = attempt;
            } catch (RejectedExecutionException closed) {
                // The executor has shut down. The remaining requests use the last known addresses.
            }
        }

        /**
         * Resolves the host. The logger is loaded only when needed, because a command that logs nothing then starts
         * faster.
         */
        private void lookUp(Attempt attempt) {
            boolean wasKnown = !addresses.isEmpty();
            boolean hadFailed = hasFailed;
            try {
                replace(resolver.resolve(name));
                hasFailed = false;
            } catch (IOException failed) {
                hasFailed = true;
            } finally {
                attempt.done.countDown();
            }
            if (wasKnown && hasFailed && !hadFailed) {
                SafeLog.of(KnownHosts.class)
                        .warn(
                                "DNS does not resolve {}; its last address {} stays in use",
                                name,
                                addresses.get(0).getHostAddress());
            } else if (wasKnown && !hasFailed && hadFailed) {
                SafeLog.of(KnownHosts.class).info("DNS resolves {} again", name);
            }
        }

        private synchronized void replace(List<InetAddress> found) {
            addresses = Stream.concat(addresses.stream().filter(found::contains), found.stream())
                    .distinct()
                    .toList();
            wasResolved = true;
            demoted.removeIf(each -> !found.contains(each.getAddress()));
        }

        synchronized void demote(InetSocketAddress address) {
            demoted.remove(address);
            demoted.add(address);
        }

        synchronized List<InetAddress> byFailure(List<InetAddress> all, int port) {
            return all.stream()
                    .sorted(Comparator.comparingInt(each -> demoted.indexOf(new InetSocketAddress(each, port))))
                    .toList();
        }

        boolean isFailing() {
            Attempt attempt = last;
            return attempt.isRunning()
                    ? hasFailed || age(attempt) > HANGING.toNanos()
                    : hasFailed && age(attempt) < UNUSED.toNanos();
        }

        private long age(Attempt attempt) {
            return nanos.getAsLong() - attempt.startNanos;
        }
    }
}
