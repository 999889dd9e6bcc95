package io.rollcall.server.platform;

import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.platform.discovery.Dns;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.platform.network.SocketConnector;
import java.net.ProxySelector;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The real clocks, random numbers, threads and heap of this process. */
public class SystemEnvironment implements Environment {
    private static final int IDLE_THREAD_SECONDS = 60;

    private final SecureRandom random = new SecureRandom();
    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();
    private final KnownHosts hosts =
            new KnownHosts(KnownHosts.Resolver.SYSTEM, threadPerTask("host-lookup"), System::nanoTime);

    @Override
    public InstantSource wall() {
        return InstantSource.system();
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public long heapBytes() {
        return Runtime.getRuntime().maxMemory();
    }

    @Override
    public Loop loop(String name) {
        ThreadLoop loop = new ThreadLoop(name);
        endings.add(loop::close);
        return loop;
    }

    @Override
    public ExecutorService threads(String name, int count) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count, count, IDLE_THREAD_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons(name));
        threads.allowCoreThreadTimeOut(true);
        endings.add(threads::shutdown);
        return threads;
    }

    @Override
    public final ExecutorService threadPerTask(String name) {
        ExecutorService threads = Executors.newCachedThreadPool(daemons(name));
        endings.add(threads::shutdownNow);
        return threads;
    }

    private static ThreadFactory daemons(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public KnownHosts hosts() {
        return hosts;
    }

    @Override
    public BlockingHttp http(
            Loop loop,
            Duration connectTimeout,
            Duration requestTimeout,
            Optional<SSLContext> tls,
            @Nullable ProxySelector proxies) {
        BlockingHttp http = new BlockingHttp(
                new BlockingHttp.Options(realLimit(connectTimeout), realLimit(requestTimeout), () -> tls, proxies),
                hosts(),
                loop);
        endings.add(http::close);
        return http;
    }

    @Override
    public ProxySelector proxies() {
        return Objects.requireNonNullElseGet(ProxySelector.getDefault(), () -> ProxySelector.of(null));
    }

    @Override
    public Dns dns() {
        return new JdkDns();
    }

    @Override
    public PortConnector connector(Loop loop) {
        SocketConnector connector = new SocketConnector(loop);
        endings.add(connector::close);
        return connector;
    }

    @Override
    public HttpTuning httpTuning() {
        // A benchmark turns the fast lane off to measure its effect.
        return HttpTuning.DEFAULT.withFastLane(!"off".equals(System.getProperty("rollcall.lane")));
    }

    @Override
    public void close() {
        endings.forEach(Runnable::run);
    }
}
