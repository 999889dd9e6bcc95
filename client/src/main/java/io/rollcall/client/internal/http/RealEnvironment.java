package io.rollcall.client.internal.http;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.json.PackageVersion;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.EventLoops;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.ClientTls;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.loop.ThreadLoop;
import java.net.ProxySelector;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the real clock, random numbers, threads and sockets. All threads are daemons. */
public final class RealEnvironment {
    /** The oldest jackson-core 2 that has the limits which the client sets for a document. */
    private static final int OLDEST_JACKSON_MINOR = 16;

    /** Longest wait for threads at the end. Only a listener, a name look-up or a disk can delay one. */
    private static final Duration THREADS_END = Duration.ofMillis(500);

    /** The pool needs many threads, because the callback of one look-up may block on another look-up. */
    private static final int BACKGROUND_THREADS = 32;

    private final Set<Thread> threads = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final ThreadLoop loop = new ThreadLoop(named(EventLoops.CLIENT_LOOP));
    private final ThreadLoop callbacks = new ThreadLoop(named("rollcall-client-callbacks"));

    /**
     * Gives each request, watch and DNS look-up its own thread, so that no slow server or large list delays a renewal.
     */
    private final ExecutorService requests = Executors.newCachedThreadPool(named("rollcall-client-request"));

    /** Reloads the trusted certificates. Tasks submitted after shutdown are discarded. */
    private final ExecutorService io = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("rollcall-client-io"),
            new ThreadPoolExecutor.DiscardPolicy());

    /** Idle threads of this pool time out. Tasks submitted after shutdown are discarded. */
    private final ThreadPoolExecutor background = new ThreadPoolExecutor(
            BACKGROUND_THREADS,
            BACKGROUND_THREADS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("rollcall-client-background"),
            new ThreadPoolExecutor.DiscardPolicy());

    private RealEnvironment() {
        background.allowCoreThreadTimeOut(true);
    }

    /**
     * Creates the environment of one client.
     *
     * @throws IllegalArgumentException if a file with a token, a key or certificates cannot be used
     * @throws IllegalStateException if jackson-core is too old
     */
    public static ClientEnvironment open(ClientSettings settings) {
        return open(settings, ClientAccess.open(settings));
    }

    /** Creates the environment from a token, a key and certificates that the caller has already loaded. */
    public static ClientEnvironment open(ClientSettings settings, ClientAccess access) {
        return open(settings, access, Map.of());
    }

    /** The same with further headers for the {@link HttpTransport}. */
    public static ClientEnvironment open(ClientSettings settings, ClientAccess access, Map<String, String> headers) {
        requireJackson();
        return new RealEnvironment().start(settings, access, headers);
    }

    private static void requireJackson() {
        Version found = PackageVersion.VERSION;
        if (found.getMinorVersion() < OLDEST_JACKSON_MINOR) {
            throw new IllegalStateException("Rollcall's client needs jackson-core 2." + OLDEST_JACKSON_MINOR
                    + " or later, but this application has " + found + "; raise the version in its build");
        }
    }

    private ClientEnvironment start(ClientSettings settings, ClientAccess access, Map<String, String> more) {
        CallSettings calls = settings.calls();
        access.trusted().ifPresent(file -> file.watch(loop, io));
        BlockingHttp http = new BlockingHttp(
                new BlockingHttp.Options(
                        calls.connectTimeout(),
                        calls.requestTimeout(),
                        ClientTls.of(access.trusted(), access.identity()),
                        ProxySelector.getDefault()),
                new KnownHosts(KnownHosts.Resolver.SYSTEM, requests, loop::nanos),
                loop);
        http.keepResolved(settings.servers().stream().map(ServerAddress::base).toList());
        String caller = settings.lookUp().scope().caller();
        Map<String, String> headers = new HashMap<>(more);
        if (!caller.isEmpty()) {
            headers.put(HttpTransport.APPLICATION_HEADER, HttpTransport.encode(caller));
        }
        return new ClientEnvironment(
                loop,
                InstantSource.system(),
                new SplittableRandom(),
                ThreadLocalRandom::current,
                new HttpTransport(
                        http,
                        requests,
                        loop,
                        calls,
                        settings.lookUp().maxBodyBytes(),
                        "",
                        headers,
                        access.authorization(),
                        FailureListener.NONE),
                background,
                callbacks::execute,
                () -> close(http));
    }

    private ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            threads.add(thread);
            return thread;
        };
    }

    private void close(BlockingHttp http) {
        long deadline = System.nanoTime() + THREADS_END.toNanos();
        loop.close();
        requests.shutdownNow();
        io.shutdown();
        background.shutdown();
        // After all pending callbacks.
        callbacks.execute(callbacks::close);
        http.close();
        try {
            for (Thread thread : List.copyOf(threads)) {
                if (thread != Thread.currentThread()) {
                    TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
