package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import io.rollcall.server.platform.network.IpLiteral;
import java.net.InetAddress;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** A network dialer for tests on loopback. */
final class DialerRig implements AutoCloseable {
    /** Timeout for targets that answer; long enough for a busy machine. */
    static final Duration PATIENT = Duration.ofSeconds(30);

    /** Timeout for targets that do not answer. */
    static final Duration BRIEF = Duration.ofMillis(800);

    private final ThreadLoop loop = new ThreadLoop("dialer");
    final NetworkDialer dialer;

    /** Number of reported results. */
    final AtomicInteger results = new AtomicInteger();

    DialerRig(SSLContext tls) {
        dialer = new NetworkDialer(
                loop,
                Executors.newCachedThreadPool(task -> {
                    Thread thread = new Thread(task, "dialer-io");
                    thread.setDaemon(true);
                    return thread;
                }),
                tls::getSocketFactory);
    }

    /** A dialer with the default trust store of the JVM. */
    static DialerRig withDefaultTrust() {
        try {
            return new DialerRig(SSLContext.getDefault());
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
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
        return new CheckTarget(kind, address, port, host, request, PATIENT);
    }

    /** The same target with the timeout {@link #BRIEF}. */
    static CheckTarget brief(CheckTarget target) {
        return new CheckTarget(target.kind(), target.address(), target.port(), target.host(), target.request(), BRIEF);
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
        try {
            return result.get(1, TimeUnit.MINUTES);
        } catch (InterruptedException | ExecutionException | TimeoutException never) {
            throw new AssertionError("no result was reported", never);
        }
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
        loop.close();
    }
}
