package io.rollcall.server.registry.health;

import io.rollcall.client.loop.Loop;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * Runs checks over the network. Each check opens a connection to exactly the permitted address, and closes it as soon
 * as the result is known. It resolves no names, follows no redirects, uses no proxy and reads no body.
 */
public final class NetworkDialer implements Dialer, AutoCloseable {
    private final Loop loop;
    private final ExecutorService threads;
    private final Supplier<SSLSocketFactory> tls;
    private final Set<Dial> running = ConcurrentHashMap.newKeySet();

    /** @param tls called for each HTTPS check, so that a node without one never reads the trusted certificates */
    public NetworkDialer(Loop loop, ExecutorService threads, Supplier<SSLSocketFactory> tls) {
        this.loop = loop;
        this.threads = threads;
        this.tls = tls;
    }

    @Override
    public void dial(CheckTarget target, Consumer<CheckResult> whenDone) {
        Dial dial = new Dial(target, loop, tls, whenDone);
        running.add(dial);
        dial.startTimeout();
        try {
            threads.execute(() -> {
                dial.run();
                running.remove(dial);
            });
        } catch (RejectedExecutionException closed) {
            stop(dial);
        }
    }

    private void stop(Dial dial) {
        dial.end(CheckResult.untried("this node is stopping"));
        running.remove(dial);
    }

    @Override
    public void close() {
        threads.shutdown();
        running.forEach(this::stop);
    }
}
