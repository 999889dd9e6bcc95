package io.rollcall.client.internal.http;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's HTTP client, replaced when its selector thread has died. An OutOfMemoryError or an interrupt ends that
 * thread, and no request of that HTTP client gets an answer afterwards. Thread-safe.
 */
final class OwnHttpClient implements Supplier<HttpClient> {
    /** Java 21 has methods to end an HTTP client. Earlier releases offer only its thread. */
    private static final boolean HAS_LIFE_CYCLE = Runtime.version().feature() >= 21;

    private final HttpClient.Builder settings;
    /** Null after {@link #close}. */
    private @Nullable Started current;

    /** @param selector null if the JDK has methods instead, or names the thread differently */
    private record Started(HttpClient http, @Nullable Thread selector) {}

    private OwnHttpClient(HttpClient.Builder settings, Started first) {
        this.settings = settings;
        this.current = first;
    }

    static OwnHttpClient open(HttpClient.Builder settings) {
        return new OwnHttpClient(settings, start(settings));
    }

    private static Started start(HttpClient.Builder settings) {
        HttpClient http = settings.build();
        return new Started(http, HAS_LIFE_CYCLE ? null : selectorOf(http).orElse(null));
    }

    /** The text of an HTTP client ends with its number. Its thread is in the group of the thread that built it. */
    private static Optional<Thread> selectorOf(HttpClient http) {
        String name = http.toString().replaceFirst(".*\\((\\d+)\\)$", "HttpClient-$1-SelectorManager");
        Thread[] threads = new Thread[2 * Thread.activeCount() + 16];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .filter(thread -> thread.getName().equals(name))
                .findFirst();
    }

    /** Throws IllegalStateException after {@link #close}. */
    @Override
    public synchronized HttpClient get() {
        if (current == null) {
            throw new IllegalStateException("the client is closed");
        }
        if (hasDied(current)) {
            current = start(settings);
        }
        return current.http;
    }

    private static boolean hasDied(Started started) {
        return HAS_LIFE_CYCLE
                ? Boolean.TRUE.equals(invoke(started.http, "isTerminated"))
                : started.selector != null && !started.selector.isAlive();
    }

    /** Closes all connections, and waits at most {@code limit} for the end of the selector thread. */
    synchronized void close(Duration limit) throws InterruptedException {
        Started last = current;
        current = null;
        if (last != null && HAS_LIFE_CYCLE) {
            invoke(last.http, "shutdownNow");
            invoke(last.http, "awaitTermination", limit);
        } else if (last != null && last.selector != null) {
            last.selector.interrupt();
            last.selector.join(limit.toMillis());
        }
    }

    /** Returns null if the call fails, as in a native image without reflection. The JDK's own clean-up remains. */
    private static @Nullable Object invoke(HttpClient http, String method, Object... arguments) {
        Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        try {
            return HttpClient.class.getMethod(method, types).invoke(http, arguments);
        } catch (ReflectiveOperationException failed) {
            if (failed.getCause() instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return null;
        }
    }
}
