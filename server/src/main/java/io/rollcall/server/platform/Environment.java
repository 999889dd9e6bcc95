package io.rollcall.server.platform;

import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.replication.eureka.EurekaTransport;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.server.platform.discovery.Dns;
import io.rollcall.server.platform.network.PortConnector;
import java.net.ProxySelector;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * All that a node takes from the world around it: clocks, random numbers, threads, memory, a resolver, the way to its peers
 * and the store of its persistent entries. A test replaces it to run a whole node in virtual time. One node uses it, and
 * closes it. Thread-safe.
 */
public interface Environment extends AutoCloseable {
    /**
     * How an HTTP port treats its clients, beyond what the configuration says.
     *
     * @param firstByte time until a new connection must send its first byte of HTTP, after its TLS handshake
     * @param idle a connection without a request for this time, in whole seconds, is closed
     * @param stalledClient a client that reads nothing of its answer for this time, in whole seconds, is disconnected
     * @param threadWait time that a streamed answer waits for a thread, and a stopping node for the end of its watches
     * @param fastLane false to let the resources answer every request
     * @param preload false to set up Jersey only when a request needs it, which is most of a node's start in a test
     */
    record HttpTuning(
            Duration firstByte,
            Duration idle,
            Duration stalledClient,
            Duration threadWait,
            boolean fastLane,
            boolean preload) {
        /**
         * Load balancers and browsers open connections a little before they need them. Clients keep their connection
         * for the 30 s between two renewals. Below about 25 KB/s, the operating system sends to a client in steps that
         * are more than 15 s apart. Eureka's clients give up after 8 s.
         */
        public static final HttpTuning DEFAULT = new HttpTuning(
                Duration.ofSeconds(10),
                Duration.ofSeconds(75),
                Duration.ofSeconds(15),
                Duration.ofSeconds(5),
                true,
                true);

        public HttpTuning withFastLane(boolean isOn) {
            return new HttpTuning(firstByte, idle, stalledClient, threadWait, isOn, preload);
        }
    }

    InstantSource wall();

    /** Nanoseconds of the monotonic clock that all loops use. */
    long nanos();

    /** Blocks a thread of a pool for I/O. Never call it on a loop. */
    void sleep(Duration time) throws InterruptedException;

    /** A thread-safe generator of unpredictable numbers. */
    RandomGenerator random();

    /** The size to which the heap may grow. */
    long heapBytes();

    /** Creates a loop that ends with the node. Its thread starts with the first task. */
    Loop loop(String name);

    /** Creates a pool for I/O that ends with the node. Its queue has no limit. */
    ExecutorService threads(String name, int count);

    /**
     * Creates a pool that gives each task its own thread, so the caller must limit the number of tasks. The tasks are
     * interrupted when the node stops.
     */
    ExecutorService threadPerTask(String name);

    /** The addresses of the servers that this node calls. */
    KnownHosts hosts();

    /** Creates an HTTP client that ends with the node. See {@link BlockingHttp.Options} for the parameters. */
    BlockingHttp http(
            Loop loop,
            Duration connectTimeout,
            Duration requestTimeout,
            Optional<SSLContext> tls,
            @Nullable ProxySelector proxies);

    /** Creates an HTTP client that uses no proxy. */
    default BlockingHttp http(Loop loop, Duration connectTimeout, Duration requestTimeout, Optional<SSLContext> tls) {
        return http(loop, connectTimeout, requestTimeout, tls, null);
    }

    /** The proxies for servers outside the company's network. */
    ProxySelector proxies();

    /** The resolver for the host names that clients register. */
    Dns dns();

    /** Creates a connector to the ports of instances, which ends with the node. */
    PortConnector connector(Loop loop);

    HttpTuning httpTuning();

    /** Returns the limit of a wait in real time, which no loop can measure, given the usual one. */
    default Duration realLimit(Duration usual) {
        return usual;
    }

    /** Returns the shortest time between two rounds of changes for watchers, given the usual one. */
    default Duration watchInterval(Duration usual) {
        return usual;
    }

    /** Returns the transport to the other nodes, given the real one. */
    default PeerTransport peerTransport(PeerTransport http) {
        return http;
    }

    /** Returns the transport to Eureka servers, given the real one. */
    default EurekaTransport eurekaTransport(EurekaTransport http) {
        return http;
    }

    /** Returns the transport to a remote, given the real one. */
    default RegistryTransport remoteTransport(RegistryTransport http) {
        return http;
    }

    /** Opens the store of the persistent entries, given the way to open the real one. */
    default PersistentStore store(Supplier<PersistentStore> raft) {
        return raft.get();
    }

    /** Ends all loops and pools. */
    @Override
    void close();
}
