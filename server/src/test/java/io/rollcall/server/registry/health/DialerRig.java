package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.testkit.Eventually;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** A network dialer for tests on loopback. Its clock stands still, so no dial times out unless a test lets it. */
final class DialerRig implements Loop, AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMillis(800);

    private final AtomicLong nanos = new AtomicLong();
    /** The timeouts, and when they are due. */
    private final Map<Runnable, Long> timers = new ConcurrentHashMap<>();

    final ExecutorService threads = Executors.newCachedThreadPool();
    final NetworkDialer dialer;

    /** Number of reported results. */
    final AtomicInteger results = new AtomicInteger();

    /** Creates a dialer with the default trust store of the JVM. */
    DialerRig() {
        this(HttpsURLConnection::getDefaultSSLSocketFactory);
    }

    DialerRig(Supplier<SSLSocketFactory> tls) {
        dialer = new NetworkDialer(this, threads, tls);
    }

    @Override
    public long nanos() {
        return nanos.get();
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        timers.put(task, nanos() + delay.toNanos());
        return () -> timers.remove(task);
    }

    /** Moves the clock in one step, and then runs the timeouts that are due. */
    void pass(Duration time) {
        long now = nanos.addAndGet(time.toNanos());
        timers.forEach((task, due) -> {
            if (due <= now) {
                task.run();
            }
        });
    }

    /** Dials a server, and lets the timeout pass once the request has arrived there. */
    CheckResult timeOut(CheckSpec.Kind kind, OddServer server) {
        CompletableFuture<CheckResult> result = begin(target(kind, server.port(), HttpCheckRequest.DEFAULT));
        server.awaitRequests(1);
        pass(TIMEOUT.minusMillis(1));
        assertThat(result).as("before the timeout").isNotDone();
        pass(Duration.ofMillis(1));
        return await(result);
    }

    static CheckTarget tcp(int port) {
        return target(CheckSpec.Kind.TCP, port, HttpCheckRequest.DEFAULT);
    }

    static CheckTarget http(int port, String path) {
        return target(CheckSpec.Kind.HTTP, port, new HttpCheckRequest(path, Map.of(), ExpectedCodes.DEFAULT));
    }

    static CheckTarget target(CheckSpec.Kind kind, int port, HttpCheckRequest request) {
        return target(kind, loopback(), port, "db.example", request);
    }

    static CheckTarget target(
            CheckSpec.Kind kind, InetAddress address, int port, String host, HttpCheckRequest request) {
        return new CheckTarget(kind, address, port, host, request, TIMEOUT);
    }

    static InetAddress loopback() {
        return IpLiteral.read("127.0.0.1").orElseThrow();
    }

    CompletableFuture<CheckResult> begin(CheckTarget target) {
        CompletableFuture<CheckResult> result = new CompletableFuture<>();
        dialer.dial(target, came -> {
            results.incrementAndGet();
            result.complete(came);
        });
        return result;
    }

    static CheckResult await(CompletableFuture<CheckResult> result) {
        return result.orTimeout(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    CheckResult dial(CheckTarget target) {
        return await(begin(target));
    }

    static void assertBad(CheckResult result, String... words) {
        assertThat(result.kind()).as(result.words()).isEqualTo(CheckResult.Kind.BAD);
        assertThat(result.words()).contains(words);
    }

    @Override
    public void close() {
        dialer.close();
    }
}
